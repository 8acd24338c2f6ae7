// Renders a value as text, pretty-printed JSON, or hex.

import { el, size, textOf, visible } from "./text.js";

/** Anything beyond this is shown on request. */
const TEXT_MAX = 100_000;
const BYTES_MAX = 4096;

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

/** The changed span from `older` to `text`: its start, and its end in `text`. */
function difference(older, text) {
  const shorter = Math.min(older.length, text.length);
  let start = 0;
  while (start < shorter && older[start] === text[start]) {
    start++;
  }
  let same = 0;
  while (same < shorter - start && older.at(-1 - same) === text.at(-1 - same)) {
    same++;
  }
  // Do not split a surrogate pair.
  const isSecond = at => /[\udc00-\udfff]/.test(text[at] ?? "");
  const end = text.length - same;
  return [isSecond(start) ? start - 1 : start, isSecond(end) ? end + 1 : end];
}

/** Shows `bytes`, and highlights the change if `older`, the previous version, is known. */
export function value(bytes, older) {
  const text = textOf(bytes);
  const isText = text !== undefined && !/[\u0000-\u0008\u000e-\u001f]/.test(text);
  if (bytes === "") {
    return el("p", { class: "note" }, "The value is empty.");
  }
  const better = isText ? laidOut(text) : undefined;
  const box = el("pre", { tabindex: 0, "aria-label": "Value" });
  const bar = el("p", { class: "actions" });
  let isStored = better === undefined || better === text;
  let isWhole = bytes.length <= (isText ? TEXT_MAX : BYTES_MAX);

  function write() {
    if (!isText) {
      box.textContent = dump(isWhole ? bytes : bytes.slice(0, BYTES_MAX));
      return;
    }
    const now = isStored ? text : better;
    const before = older === undefined ? undefined : textOf(older);
    const [start, end] =
      before === undefined || !isWhole ? [0, 0] : difference(isStored ? before : (laidOut(before) ?? before), now);
    const shown = isWhole ? now : now.slice(0, TEXT_MAX);
    box.replaceChildren(
      visible(shown.slice(0, start)),
      // If everything changed, a highlight is useless.
      end - start < shown.length && end > start ? el("mark", {}, visible(shown.slice(start, end))) : visible(shown.slice(start, end)),
      visible(shown.slice(end)),
    );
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
  return el("div", { class: "value" }, box, bar.hasChildNodes() && bar);
}
