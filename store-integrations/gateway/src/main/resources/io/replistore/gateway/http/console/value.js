// Renders a value as text, pretty-printed JSON, or hex.

import "./diff.min.js";
import { el, size, textOf, visible } from "./text.js";

/** Anything beyond this is shown on request. */
const TEXT_MAX = 100_000;
const BYTES_MAX = 4096;

/** Limits for marking changes, because the page is frozen meanwhile. */
const EDITS_MAX = 1000;
const DIFF_MILLIS = 1000;

const { diffLines, diffWordsWithSpace } = globalThis.Diff;

const TOKENS = /"(?:[^"\\]|\\.)*"|[{}[\],:]|[^\s{}[\],:"]+/g;

/** Pretty-prints JSON; undefined if it is invalid. Numbers and names are kept verbatim. */
function laidOut(text) {
  if (!/^\s*[[{]/.test(text) || text.length > TEXT_MAX) {
    return undefined;
  }
  try {
    JSON.parse(text);
  } catch {
    return undefined;
  }
  let written = "";
  let indent = "\n";
  let before;
  for (const [token] of text.matchAll(TOKENS)) {
    if (token === "}" || token === "]") {
      indent = indent.slice(0, -2);
      written = before === "{" || before === "[" ? written.trimEnd() + token : written + indent + token;
    } else if (token === "{" || token === "[") {
      indent += "  ";
      written += token + indent;
    } else {
      written += token === "," ? token + indent : token === ":" ? ": " : token;
    }
    before = token;
  }
  return written;
}

/** A hex dump, 16 bytes per line. */
function dump(bytes) {
  const lines = [];
  for (let at = 0; at < bytes.length; at += 16) {
    const part = bytes.slice(at, at + 16);
    const numbers = Array.from(part, char => char.charCodeAt(0).toString(16).padStart(2, "0")).join(" ");
    lines.push(`${at.toString(16).padStart(6, "0")}  ${numbers.padEnd(47)}  ${part.replace(/[^ -~]/g, "·")}`);
  }
  return lines.join("\n");
}

/** The text of `bytes`; undefined if they are binary. */
function readable(bytes) {
  const text = textOf(bytes);
  return text === undefined || /[\u0000-\u0008\u000e-\u001f]/.test(text) ? undefined : text;
}

/** The comma after a JSON field only tells whether another one follows. */
const isSameField = (one, other) => one.replace(/,\n$/, "\n") === other.replace(/,\n$/, "\n");

/** `text` with what was removed from `older` and added to it; undefined if that is too much. */
function withChanges(older, text) {
  const deadline = Date.now() + DIFF_MILLIS;
  const limits = () => ({ maxEditLength: EDITS_MAX, timeout: deadline - Date.now() });
  const comparator = laidOut(older) && laidOut(text) ? isSameField : undefined;
  const lines = older.length - text.length > TEXT_MAX ? undefined : diffLines(older, text, { ...limits(), comparator });
  const isReplaced = index => lines[index]?.removed && lines[index + 1]?.added;
  const words = (old, now) => diffWordsWithSpace(old.value, now.value, limits()) ?? [old, now];
  return lines
    ?.flatMap((part, index) => (isReplaced(index) ? words(part, lines[index + 1]) : isReplaced(index - 1) ? [] : part))
    .map(part => (part.added || part.removed ? el(part.added ? "ins" : "del", {}, visible(part.value)) : visible(part.value)));
}

/** Shows `bytes`, and marks the changes if `older`, the previous version, is known. */
export function value(bytes, older) {
  const text = readable(bytes);
  const isText = text !== undefined;
  if (bytes === "") {
    return el("p", { class: "note" }, "The value is empty.");
  }
  const better = isText ? laidOut(text) : undefined;
  const box = el("pre", { tabindex: 0, "aria-label": "Value" });
  const unmarked = el("p", { class: "note", hidden: true }, "The changes are too large to mark.");
  const bar = el("p", { class: "actions" });
  let isStored = better === undefined || better === text;
  let isWhole = bytes.length <= (isText ? TEXT_MAX : BYTES_MAX);

  function write() {
    if (!isText) {
      box.textContent = dump(isWhole ? bytes : bytes.slice(0, BYTES_MAX));
      return;
    }
    const now = isStored ? text : better;
    const before = older === undefined || !isWhole ? undefined : readable(older);
    const parts = before === undefined ? undefined : withChanges(isStored ? before : (laidOut(before) ?? before), now);
    unmarked.hidden = before === undefined || parts !== undefined;
    box.replaceChildren();
    // There may be more parts than a call can have arguments.
    (parts ?? [visible(isWhole ? now : now.slice(0, TEXT_MAX))]).forEach(part => box.append(part));
  }

  function action(label, change) {
    const button = el("button", { type: "button", class: "quiet" }, label);
    button.addEventListener("click", () => {
      change(button);
      write();
    });
    bar.append(button);
  }

  if (!isStored) {
    action("Show raw", button => {
      isStored = !isStored;
      button.textContent = isStored ? "Show formatted" : "Show raw";
    });
  }
  if (!isWhole) {
    action(`Show all ${size(bytes.length)}`, button => {
      isWhole = true;
      button.remove();
    });
  }
  write();
  return el("div", { class: "value" }, box, unmarked, bar.hasChildNodes() && bar);
}
