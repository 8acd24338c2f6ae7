// Display helpers. Keys and values are strings with one character per byte, as from atob;
// they compare in the store's order.

const DECODER = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

// Invisible characters and bidirectional controls.
const UNSEEN = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200b-\u200f\u2028-\u202e\u2060-\u2069\ufeff]/g;

// White space other than a single space between two words.
const BLANK = /[^\S ]|(?<!\S) | (?!\S)/g;

// How a key's text writes a byte or a character.
const ESCAPE = /\\x([0-9a-f]{2})|\\u\{([0-9a-f]{1,4})\}/gi;

/** Creates an element; string children always become text nodes. */
export function el(tag, properties = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(properties)) {
    if (name.startsWith("on")) {
      element.addEventListener(name.slice(2), value);
    } else if (value !== undefined && value !== null && value !== false) {
      element.setAttribute(name, value === true ? "" : value);
    }
  }
  element.append(...children.flat().filter(child => child !== false && child != null));
  return element;
}

/** The bytes of user input. */
export function bytesOf(text) {
  return Array.from(new TextEncoder().encode(text), byte => String.fromCharCode(byte)).join("");
}

/** Decodes UTF-8; undefined if the bytes are not valid UTF-8. */
export function textOf(bytes) {
  try {
    return DECODER.decode(Uint8Array.from(bytes, char => char.charCodeAt(0)));
  } catch {
    return undefined;
  }
}

/** Text with invisible characters escaped. */
export function visible(text) {
  return text.replace(UNSEEN, char => `\\u{${char.charCodeAt(0).toString(16)}}`);
}

const escapeByte = char => `\\x${char.charCodeAt(0).toString(16).padStart(2, "0")}`;
const escapeChar = char => (char < "\x80" ? escapeByte(char) : `\\u{${char.charCodeAt(0).toString(16)}}`);

/** A name whose white space can be seen and counted. */
export const blanksEscaped = text => text.replace(BLANK, escapeChar);

/** A key on one line. No two keys have the same text, and `keyOf` reverses it. */
export function keyText(key) {
  const literal = key.replace(ESCAPE, found => escapeByte("\\") + found.slice(1));
  return blanksEscaped(visible(textOf(literal) ?? literal.replace(/[^ -~]/g, escapeByte)));
}

/** The key that a user has entered. */
export const keyOf = text =>
  bytesOf(text).replace(ESCAPE, (all, byte, char) =>
    byte ? String.fromCharCode(parseInt(byte, 16)) : bytesOf(String.fromCharCode(parseInt(char, 16))));

/** A value, or its beginning, on one line. */
export function line(bytes, lengthMax = Infinity) {
  const cut = bytes.length > lengthMax;
  // The cut may have split a character, which has up to four bytes.
  const part = cut ? bytes.slice(0, lengthMax) : bytes;
  const text =
    textOf(part) ??
    (cut ? [1, 2, 3].map(less => textOf(part.slice(0, -less))).find(Boolean) : undefined) ??
    part.replace(/[^ -~]/g, escapeByte);
  return visible(text).replace(/\s+/g, " ") + (cut ? "…" : "");
}

/** The URL of a view; bytes other than letters are escaped. */
export function link(view, key = "", revision) {
  const path = key.replace(
    /[^\w.~:@/-]/g,
    char => `%${char.charCodeAt(0).toString(16).toUpperCase().padStart(2, "0")}`,
  );
  return `#/${view}/${path}${revision ? `?revision=${revision}` : ""}`;
}

/** Parses such a URL. */
export function parseLink(hash) {
  const [, view, path, revision] = /^#\/(?:(\w+)(?:\/([^?]*))?(?:\?revision=(\d+))?)?/.exec(hash) ?? [];
  const key = (path ?? "").replace(/%([0-9a-f]{2})/gi, (all, hex) => String.fromCharCode(parseInt(hex, 16)));
  const query = Object.fromEntries(new URLSearchParams(/\?.*/.exec(hash)?.[0]));
  return { view: view || "overview", key, revision, query };
}

const NUMBER = new Intl.NumberFormat("en");
const SHORT = new Intl.NumberFormat("en", { maximumSignificantDigits: 2 });

export const number = value => NUMBER.format(value);
export const short = value => (value >= 100 ? NUMBER.format(Math.round(value)) : SHORT.format(value));

export function plural(count, one, many = `${one}s`) {
  return `${number(count)} ${Number(count) === 1 ? one : many}`;
}

export function size(bytes) {
  const units = ["bytes", "KiB", "MiB", "GiB", "TiB"];
  let value = Number(bytes);
  while (value >= 1024 && units.length > 1) {
    value /= 1024;
    units.shift();
  }
  return value === 1 && units[0] === "bytes" ? "1 byte" : `${short(value)} ${units[0]}`;
}

/** A duration in its largest unit, such as "3 min". */
export function duration(seconds) {
  for (const [unit, length] of [["days", 86400], ["h", 3600], ["min", 60]]) {
    if (seconds >= 2 * length) {
      return `${Math.floor(seconds / length)} ${unit}`;
    }
  }
  return `${Math.max(0, Math.floor(seconds))} s`;
}
