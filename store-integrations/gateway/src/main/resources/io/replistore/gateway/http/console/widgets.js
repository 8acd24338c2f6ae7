// What the application's pages are built from.

import { queryOf, session } from "./api.js";
import { blanksEscaped, bytesOf, duration, el, line, link, parseLink, visible } from "./text.js";

export const MASK = "******";
const NAME_LENGTH_MAX = 200;
const VALUE_BYTES_MAX = 1024;

/** A name on one line, with invisible characters escaped. */
export const label = text =>
  blanksEscaped(visible(text.slice(0, NAME_LENGTH_MAX)).replaceAll("\n", "\\n")) + (text.length > NAME_LENGTH_MAX ? "…" : "");

/** A link stays in the namespace of the current page, unless `parameters` has another. */
export const withQuery = (url, parameters) =>
  `${url}?${queryOf({ namespace: parseLink(location.hash).query.namespace, ...parameters })}`.replace(/\?$/, "");

/** The URL of a lock or a queue. */
export const recipeUrl = (view, { name, kind }) => withQuery(link(view, bytesOf(name)), { kind });

/** The name in such a URL. A leading byte order mark is a part of it. */
export const recipeName = key => new TextDecoder("utf-8", { ignoreBOM: true }).decode(Uint8Array.from(key, char => char.charCodeAt(0)));

export const note = text => el("span", { class: "note" }, text);
export const status = (level, text) => el("span", { class: `state ${level}` }, text);
export const instance = name => (name ? label(name) : note("unknown"));
export const lease = id => el("a", { href: link("leases", id) }, el("code", {}, id.padStart(16, "0")));

/** A value in Base64, or its mask. */
export const value = text => el("code", {}, text === MASK ? MASK : line(atob(text), VALUE_BYTES_MAX) || note("empty"));

/** A time relative to now; the tooltip has the exact one. */
export function time(instant) {
  if (!instant) {
    return note("–");
  }
  const seconds = (Date.now() - Date.parse(instant)) / 1000;
  return el("time", { datetime: instant, title: instant }, seconds < 0 ? `in ${duration(-seconds)}` : `${duration(seconds)} ago`);
}

export const empty = (text, { mayBeHidden } = {}) =>
  el("p", { class: "empty" }, text, mayBeHidden && session.user && el("small", {}, "Only what your roles may read is listed."));

export const heading = (tag, text, ...buttons) => el("div", { class: "heading" }, el(tag, {}, text), el("div", { class: "actions" }, buttons));

/** Renders items as a table. A column is `[title, item => content, class]`; the first names the row. */
export const table = (...columns) => items => {
  const row = item =>
    el("tr", {}, columns.map(([title, cell, type], index) =>
      el(index ? "td" : "th", { class: type, scope: !index && "row", "data-title": title }, cell(item))));
  const titles = columns.map(([title, , type]) => el("th", { scope: "col", class: type }, title));
  return el("div", { class: "scroll" }, el("table", {}, el("thead", {}, el("tr", {}, titles)), el("tbody", {}, items.map(row))));
};
