// The usage page: what fills the quota, by prefix. It reads many keys, so it is not polled.

import { page } from "./page.js";
import { bytesOf, el, keyText, link, number, plural, size } from "./text.js";
import { empty, label, note, table } from "./widgets.js";

/** The gateways' own keys, which no client can read. */
const RESERVED = "\xff".repeat(32);

const bytes = part => part.currentBytes + part.historyBytes;

function folders(prefix) {
  const names = prefix.match(/.[^/]*\/?/gs) ?? [];
  const step = (name, index) => el("a", { href: link("usage", names.slice(0, index + 1).join("")) }, keyText(name));
  return el("p", { class: "folders" }, el("a", { href: link("usage") }, "All keys"), names.map(step));
}

function name(key, parent) {
  if (key.startsWith(RESERVED)) {
    return note("Gateway users and metadata");
  }
  return el("a", { href: link(key.endsWith("/") && key !== parent ? "usage" : "keys", key) }, label(keyText(key)));
}

async function list(visit) {
  const prefix = visit.query.filter ? bytesOf(visit.query.filter) : visit.key;
  const { total, parts, isExact } = await visit.read("usage", { prefix: btoa(prefix) });
  const share = part => bytes(part) / Math.max(1, bytes(total));
  const rows = table(
    ["Prefix", part => name(atob(part.prefix), prefix)],
    ["Share", part => [el("meter", { value: share(part), "aria-label": "Share" }), el("span", {}, `${Math.round(100 * share(part)) || "< 1"} %`)], "left"],
    ["Keys", part => number(part.keys), "number wide"],
    ["Current", part => size(part.currentBytes), "number"],
    ["History", part => size(part.historyBytes), "number"],
  );
  const summary = `${size(total.currentBytes)} in ${plural(total.keys, "key")}, and ${size(total.historyBytes)} of history that a compaction frees.`;
  return [
    prefix !== "" && folders(prefix),
    bytes(total) > 0 ? el("p", {}, summary, !isExact && note(" These numbers are estimates.")) : empty("Nothing is stored here."),
    parts.length > 0 && rows(parts),
  ];
}

export const usage = () => page({ view: "usage", title: "Usage", filter: "Key starts with …", list, isPolled: false });
