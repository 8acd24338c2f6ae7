// The leases page: remaining TTLs and attached keys.

import { call } from "./api.js";
import { leaseId } from "./entry.js";
import { duration, el, line, link, number, plural } from "./text.js";

const AT_ONCE = 50;
const KEYS_SHOWN = 5;
const EVERY_MILLIS = 5_000;

/** More leases than this are listed once, without polling. */
const LISTED_AGAIN_MAX = 1000;

function row({ ID: id, TTL: left = 0, grantedTTL: granted, keys = [] }, isChosen) {
  const shown = keys.slice(0, KEYS_SHOWN).map(atob);
  return el(
    "tr",
    { class: isChosen ? "chosen" : undefined },
    el("th", { scope: "row" }, el("code", {}, leaseId(id))),
    el(
      "td",
      { class: "left" },
      el("meter", { min: 0, max: granted, value: left, "aria-label": "Remaining TTL" }),
      el("span", {}, `${duration(left)} of ${duration(granted)}`),
    ),
    el(
      "td",
      {},
      keys.length === 0 && el("span", { class: "note" }, "no keys"),
      shown.map(key => el("a", { class: "key", href: link("keys", key) }, line(key))),
      keys.length > KEYS_SHOWN && el("span", { class: "note" }, `and ${number(keys.length - KEYS_SHOWN)} more`),
    ),
  );
}

export function leases() {
  const title = el("h1", {}, "Leases");
  const note = el("p", { class: "note", role: "status" });
  const body = el("tbody");
  const table = el(
    "table",
    { hidden: true },
    el("thead", {}, el("tr", {}, ["Lease", "Remaining TTL", "Keys"].map(name => el("th", { scope: "col" }, name)))),
    body,
  );
  const more = el("button", { type: "button", class: "quiet", hidden: true, onclick: showMore }, "Show more");
  const element = el("div", { class: "leases" }, title, note, table, more);
  let limit = AT_ONCE;
  let chosen = "";
  let ids; // Those of all leases.
  let timer;

  function showMore() {
    limit += AT_ONCE;
    read();
  }

  async function read() {
    try {
      if (!ids || ids.length <= LISTED_AGAIN_MAX) {
        ids = ((await call("lease/leases")).leases ?? []).map(lease => lease.ID);
      }
      // The linked lease comes first.
      ids.sort((a, b) => (leaseId(b) === chosen) - (leaseId(a) === chosen));
      const shown = ids.slice(0, limit);
      const details = await Promise.all(shown.map(ID => call("lease/timetolive", { ID, keys: true })));
      // Some may have expired meanwhile.
      const alive = details.filter(lease => lease.TTL !== "-1");
      body.replaceChildren(...alive.map(lease => row(lease, leaseId(lease.ID) === chosen)));
      table.hidden = alive.length === 0;
      more.hidden = ids.length <= limit;
      title.textContent = ids.length === 0 ? "No leases" : plural(ids.length, "lease");
      note.textContent = ids.length === 0 ? "Keys attached to a lease are deleted when it expires." : "";
    } catch (failure) {
      table.hidden ||= failure.isDenied;
      note.textContent = failure.isDenied ? "Permission denied: you cannot read all keys attached to leases." : failure.message;
    }
  }

  async function follow() {
    await read();
    timer = timer && setTimeout(follow, EVERY_MILLIS);
  }

  function hide() {
    clearTimeout(timer);
    timer = undefined;
  }

  return {
    element,
    hide,
    show(key) {
      hide();
      chosen = key;
      ids = undefined;
      timer = true;
      follow();
    },
  };
}
