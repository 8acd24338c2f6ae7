// The watch page: live events.

import { Failure, stream } from "./api.js";
import { el, keyOf, keyText, line, link, number } from "./text.js";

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

const after = revision => String(BigInt(revision) + 1n);

function kind({ type, kv }) {
  return type === "DELETE" ? "deleted" : kv.version === "1" ? "created" : "changed";
}

function row(event) {
  if (event.gapUntil) {
    return el("li", { class: "gap" }, `Changes up to revision ${number(event.gapUntil)} were compacted, and may be missing here.`);
  }
  const key = atob(event.kv.key);
  const value = atob(event.kv.value ?? "");
  // Links a deleted key to its last version.
  const revision = event.type === "DELETE" ? String(BigInt(event.kv.mod_revision) - 1n) : event.kv.mod_revision;
  return el(
    "li",
    {},
    el("time", {}, TIME.format(event.seen)),
    el("span", { class: `kind ${kind(event)}` }, kind(event)),
    el("a", { href: link("keys", key, revision) }, keyText(key)),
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
  const pause = el("button", { type: "button", class: "quiet", onclick: toggle }, "Pause");
  const note = el("p", { class: "note", role: "status" });
  const list = el("ol", { class: "events" });
  const element = el("div", { class: "watch" }, el("form", { class: "bar", onsubmit: go }, path, pause), note, list);
  let prefix = "";
  let ending; // Aborts the current stream.
  let next; // The first revision that has not been received.
  let count = 0;
  let waiting = []; // Events that are not rendered yet.
  let isPaused = false;
  let isDrawing = false;

  function go(event) {
    event.preventDefault();
    location.hash = link("watch", keyOf(path.value));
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
    count += events.filter(event => !event.gapUntil).length;
    waiting = [...waiting, ...events.map(event => ({ ...event, seen }))].slice(-EVENTS_MAX);
    if (!isDrawing && events.length > 0) {
      isDrawing = true;
      requestAnimationFrame(draw);
    }
  }

  /** Delivers all changes from `next` on, or marks those that are lost. */
  async function follow(signal) {
    while (!signal.aborted) {
      try {
        const request = { key: btoa(prefix || "\0"), range_end: btoa(endOf(prefix)), start_revision: next };
        for await (const answer of stream("watch", { create_request: request }, signal)) {
          if (answer.compact_revision) {
            next = answer.compact_revision;
            take([{ gapUntil: next }]);
            break;
          }
          if (answer.canceled) {
            throw new Failure(answer.cancel_reason);
          }
          if (answer.created) {
            next ??= after(answer.header.revision);
            draw();
          } else if (answer.events) {
            // The header is ahead of the events while the watch catches up.
            next = after(answer.events.at(-1).kv.mod_revision);
            take(answer.events);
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

  function disconnect() {
    ending?.abort();
    ending = undefined;
  }

  /** Only a page that is being viewed takes one of the browser's few connections. */
  function connectIfVisible() {
    if (document.hidden || !element.isConnected) {
      disconnect();
    } else if (!ending) {
      note.textContent = "Connecting …";
      ending = new AbortController();
      follow(ending.signal);
    }
  }

  function show(key) {
    if (key !== prefix) {
      disconnect();
      list.replaceChildren();
      next = undefined;
      count = 0;
      waiting = [];
      isPaused = false;
    }
    prefix = key;
    path.value = keyText(key);
    connectIfVisible();
  }

  document.addEventListener("visibilitychange", connectIfVisible);
  return { element, show, hide: disconnect };
}
