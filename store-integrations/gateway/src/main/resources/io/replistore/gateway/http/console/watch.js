// The watch page: live events.

import { Failure, stream } from "./api.js";
import { bytesOf, el, line, link, number, textOf } from "./text.js";

/** Older events are dropped, so that the page can stay open for days. */
const EVENTS_MAX = 200;
const PREVIEW_BYTES = 200;
const RETRY_MILLIS = 2_000;

const TIME = new Intl.DateTimeFormat([], { timeStyle: "medium" });

/** The end of the range of all keys that begin with `prefix`; a zero byte stands for no end. */
function endOf(prefix) {
  const kept = prefix.replace(/\xff+$/, "");
  return kept === "" ? "\0" : kept.slice(0, -1) + String.fromCharCode(kept.charCodeAt(kept.length - 1) + 1);
}

function kind({ type, kv }) {
  return type === "DELETE" ? "deleted" : kv.version === "1" ? "created" : "changed";
}

function row(event) {
  const key = atob(event.kv.key);
  const value = atob(event.kv.value ?? "");
  // Links a deleted key to its last version.
  const revision = event.type === "DELETE" ? String(BigInt(event.kv.mod_revision) - 1n) : event.kv.mod_revision;
  return el(
    "li",
    {},
    el("time", {}, TIME.format(event.seen)),
    el("span", { class: `kind ${kind(event)}` }, kind(event)),
    el("a", { href: link("keys", key, revision) }, line(key)),
    el("code", {}, line(value, PREVIEW_BYTES)),
  );
}

export function watch() {
  const path = el("input", {
    type: "search",
    placeholder: "All keys",
    "aria-label": "Key prefix to watch",
    autocapitalize: "off",
    autocomplete: "off",
    spellcheck: "false",
  });
  const pause = el("button", { type: "button", class: "quiet", onclick: toggle });
  const note = el("p", { class: "note", role: "status" });
  const list = el("ol", { class: "events" });
  const element = el("div", { class: "watch" }, el("form", { class: "bar", onsubmit: go }, path, pause), note, list);
  let prefix = "";
  let ending; // Aborts the current stream.
  let count = 0;
  let waiting = []; // Events that are not rendered yet.
  let isPaused = false;
  let isDrawing = false;

  function go(event) {
    event.preventDefault();
    location.hash = link("watch", bytesOf(path.value));
  }

  function toggle() {
    isPaused = !isPaused;
    draw();
  }

  /** Renders all events that arrived since the last call. */
  function draw() {
    isDrawing = false;
    pause.textContent = isPaused ? "Resume" : "Pause";
    if (isPaused) {
      note.textContent = `Paused. ${number(waiting.length)}${waiting.length === EVENTS_MAX ? " or more" : ""} new changes.`;
      return;
    }
    list.prepend(...waiting.reverse().map(row));
    waiting = [];
    while (list.children.length > EVENTS_MAX) {
      list.lastChild.remove();
    }
    note.textContent =
      count === 0 ? "Waiting for a change …"
      : count > EVENTS_MAX ? `${number(count)} changes; showing the last ${EVENTS_MAX}.`
      : `${number(count)} ${count === 1 ? "change" : "changes"} since the watch started.`;
  }

  function take(events) {
    const seen = new Date();
    count += events.length;
    waiting = [...waiting, ...events.map(event => ({ ...event, seen }))].slice(-EVENTS_MAX);
    if (!isDrawing && events.length > 0) {
      isDrawing = true;
      requestAnimationFrame(draw);
    }
  }

  /** Resumes from the last event after a disconnect. */
  async function follow(signal) {
    let next;
    while (!signal.aborted) {
      try {
        const request = { key: btoa(prefix || "\0"), range_end: btoa(endOf(prefix)), start_revision: next };
        for await (const answer of stream("watch", { create_request: request }, signal)) {
          if (answer.canceled) {
            const isCompacted = answer.compact_revision !== undefined;
            next = isCompacted ? answer.compact_revision : next;
            throw new Failure(isCompacted ? "some changes were compacted and are missing" : answer.cancel_reason);
          }
          const following = String(BigInt(answer.header.revision) + 1n);
          // Missed events are still delivered after the watch is recreated.
          next = answer.created ? (next ?? following) : following;
          take(answer.events ?? []);
          if (answer.created) {
            draw();
          }
        }
      } catch (failure) {
        if (failure.isDenied) {
          note.textContent = "Permission denied. Watch a prefix that your roles can read.";
          return;
        }
        if (!signal.aborted) {
          note.textContent = `Interrupted: ${failure.message}. Retrying.`;
        }
      }
      await new Promise(resolve => setTimeout(resolve, RETRY_MILLIS));
    }
  }

  function hide() {
    ending?.abort();
    ending = undefined;
  }

  function show(key) {
    if (ending && key === prefix) {
      return;
    }
    hide();
    if (key !== prefix) {
      list.replaceChildren();
      count = 0;
      waiting = [];
    }
    prefix = key;
    path.value = textOf(key) ?? line(key);
    isPaused = false;
    note.textContent = "Connecting …";
    pause.textContent = "Pause";
    ending = new AbortController();
    follow(ending.signal);
  }

  return { element, show, hide };
}
