// One key: its current or historical value, and its earlier versions.

import { get, revisionOf } from "./api.js";
import { el, keyText, line, link, number, plural, size } from "./text.js";
import { value } from "./value.js";

const VERSIONS_AT_ONCE = 5;
const PREVIEW_BYTES = 100;
const NONE = "0"; // The revision of a key that does not exist.

/** The folders above a key, each one a link, and its name in the last one. */
function path(key) {
  const folders = [el("a", { href: link("keys") }, "All keys")];
  let start = 0;
  for (let slash = key.indexOf("/", 1); slash >= 0 && slash < key.length - 1; slash = key.indexOf("/", slash + 2)) {
    folders.push(el("a", { href: link("keys", key.slice(0, slash + 1)) }, keyText(key.slice(start, slash + 1))));
    start = slash + 1;
  }
  const watch = el("a", { class: "button", href: link("watch", key) }, "Watch");
  return [
    el("nav", { class: "folders", "aria-label": "Folders" }, folders),
    el("div", { class: "title" }, el("h1", {}, keyText(key.slice(start))), watch),
  ];
}

const before = version => String(BigInt(version.mod_revision) - 1n);

const isOld = ({ found, newest }) => found !== undefined && found.mod_revision !== newest?.mod_revision;

const isCompacted = failure => /compacted/.test(failure.message);

function facts(found) {
  const fact = (name, content) => el("div", {}, el("dt", {}, name), el("dd", {}, content));
  return el(
    "dl",
    { class: "line" },
    fact("Size", size(found.value.length)),
    fact("Mod revision", number(found.mod_revision)),
    fact("Create revision", number(found.create_revision)),
    found.lease && fact("Lease", el("a", { href: link("leases", leaseId(found.lease)) }, leaseId(found.lease))),
  );
}

/** Formatted as in etcdctl. */
export const leaseId = id => BigInt.asUintN(64, BigInt(id)).toString(16).padStart(16, "0");

/** The versions of a key from `newest` on, which may have been deleted; older ones are read on demand. */
function versions(key, newest, isThere, chosen) {
  const list = el("ol", { class: "versions" });
  const more = el("button", { type: "button", class: "quiet", onclick: read }, "Show older versions");
  const note = el("p", { class: "note" });
  let last = newest;

  function add(version) {
    const isChosen = version.mod_revision === chosen.mod_revision;
    list.append(
      el(
        "li",
        {},
        el(
          "a",
          {
            href: link("keys", key, version === newest && isThere ? undefined : version.mod_revision),
            "aria-current": isChosen ? "true" : undefined,
          },
          el("span", {}, `Revision ${number(version.mod_revision)}`),
          el("code", {}, line(version.value, PREVIEW_BYTES) || "empty"),
        ),
      ),
    );
    last = version;
  }

  async function read() {
    more.disabled = true;
    try {
      for (let i = 0; i < VERSIONS_AT_ONCE && last.version !== "1"; i++) {
        add(await get(key, before(last)));
      }
      more.hidden = last.version === "1";
      note.textContent = more.hidden && newest !== last ? "This is the first version." : "";
    } catch (failure) {
      more.hidden = isCompacted(failure);
      note.textContent = more.hidden ? "Older versions were compacted." : failure.message;
    }
    more.disabled = false;
  }

  add(newest);
  read();
  return el("section", {}, el("h2", {}, plural(newest.version, "version")), list, note, more);
}

export function entry() {
  const element = el("section", { class: "entry" });
  let asked; // What is shown, and the revision of the key at that time.

  async function read(key, revision) {
    const newest = await get(key);
    // A compaction keeps the current version, however old it is.
    const isCurrent = failure => isCompacted(failure) && newest && BigInt(newest.mod_revision) <= BigInt(revision);
    const found = revision ? await get(key, revision).catch(failure => (isCurrent(failure) ? newest : Promise.reject(failure))) : newest;
    const older = found && found.version !== "1" ? await get(key, before(found)).catch(() => undefined) : undefined;
    return { newest, found, older };
  }

  function content(key, revision, { newest, found, older }) {
    const isFolder = key.endsWith("/");
    if (!found) {
      return [
        ...path(key),
        el("p", { class: "note" }, isFolder ? "A folder: all keys with this prefix." : "Key not found."),
      ];
    }
    // The versions of a recreated key do not lead back to those before its deletion.
    const isAlive = found.create_revision === newest?.create_revision;
    return [
      ...path(key),
      isOld({ found, newest }) &&
        el(
          "p",
          { class: "old" },
          `Showing the value at revision ${number(revision)}. `,
          newest ? el("a", { href: link("keys", key) }, "Show the current value") : "The key has since been deleted.",
        ),
      facts(found),
      value(found.value, older?.value),
      versions(key, isAlive ? newest : found, isAlive, found),
    ];
  }

  async function show(key, revision) {
    const question = { key, revision, isReading: true };
    asked = question;
    if (key === "") {
      element.replaceChildren(
        el("p", { class: "empty" }, "Select a key. Use the arrow keys to navigate, or press / to jump to a name."),
      );
      return;
    }
    let parts;
    try {
      const result = await read(key, revision);
      question.seen = result.newest?.mod_revision ?? NONE;
      parts = content(key, revision, result);
      question.isOld = isOld(result);
    } catch (failure) {
      // Only other failures may end without a change of the key.
      if (failure.isDenied || isCompacted(failure)) {
        question.seen = (await revisionOf(key).catch(() => NONE)) ?? NONE;
      }
      // A role may cover keys in a folder, but not the key that has the folder's name.
      const isFolder = failure.isDenied && key.endsWith("/");
      parts = isFolder ? content(key, revision, {}) : [...path(key), el("p", { class: "problem" }, failure.message)];
    }
    question.isReading = false;
    if (asked === question) {
      element.replaceChildren(...parts.filter(Boolean));
    }
  }

  /** Redraws only after a change, which keeps the selection and the scroll position. */
  async function refresh() {
    const question = asked;
    if (question.isReading || question.key === "") {
      return;
    }
    // The page's frame reports a member that does not respond.
    const now = (await revisionOf(question.key).catch(failure => (failure.isDenied ? NONE : question.seen))) ?? NONE;
    // An old version cannot change, but its pane says whether the key still exists.
    const hasChanged = question.isOld ? (now === NONE) !== (question.seen === NONE) : now !== question.seen;
    if (asked === question && hasChanged) {
      await show(question.key, question.revision);
    }
  }

  return { element, show, refresh };
}
