// The leases page: remaining TTLs and attached keys.

import { call } from "./api.js";
import { leaseId } from "./entry.js";
import { duration, el, line, link, number, plural } from "./text.js";

const AT_ONCE = 50;
const KEYS_SHOWN = 5;
const EVERY_MILLIS = 5_000;

/** More leases than this, or more keys of one lease, are listed once, without polling. */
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

/** The decimal form of a hexadecimal lease ID; undefined if `text` is not one. */
const parseId = text => (/^[0-9a-f]{1,16}$/i.test(text) ? String(BigInt.asIntN(64, BigInt(`0x${text}`))) : undefined);

const explain = failure =>
  failure.isDenied ? "Permission denied: you cannot read all keys attached to leases." : failure.message;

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
  const lookup = el("input", {
    type: "search",
    hidden: true,
    placeholder: "Lease ID (hexadecimal)",
    "aria-label": "Lease ID",
    onchange: () => (location.hash = link("leases", lookup.value.trim())),
  });
  const element = el("div", { class: "leases" }, title, note, lookup, table, more);
  let limit = AT_ONCE;
  let chosen;
  let ids; // Those of all leases.
  let timer;
  const manyKeys = new Map(); // By lease ID.

  function showMore() {
    limit += AT_ONCE;
    read();
  }

  /** Updates the list, or shows why there is none. */
  async function list() {
    try {
      if (!ids || ids.length <= LISTED_AGAIN_MAX) {
        ids = ((await call("lease/leases")).leases ?? []).map(lease => lease.ID);
      }
      title.textContent = ids.length === 0 ? "No leases" : plural(ids.length, "lease");
      note.textContent = ids.length === 0 ? "Keys attached to a lease are deleted when it expires." : "";
    } catch (failure) {
      ids = undefined;
      title.textContent = "Leases";
      note.textContent = explain(failure);
    }
    lookup.hidden = ids !== undefined;
    more.hidden = !ids || ids.length <= limit;
  }

  async function detail(ID) {
    const listed = manyKeys.get(ID);
    const lease = await call("lease/timetolive", { ID, keys: !listed });
    if (lease.keys?.length > LISTED_AGAIN_MAX) {
      manyKeys.set(ID, lease.keys);
    }
    return listed ? { ...lease, keys: listed } : lease;
  }

  async function read() {
    await list();
    try {
      // The linked lease comes first.
      const others = (ids ?? []).slice(0, limit).filter(id => id !== chosen);
      const shown = chosen ? [chosen, ...others] : others;
      const details = await Promise.all(shown.map(detail));
      // Some may have expired meanwhile.
      const alive = details.filter(lease => lease.TTL !== "-1");
      body.replaceChildren(...alive.map(lease => row(lease, lease.ID === chosen)));
      table.hidden = alive.length === 0;
      if (!ids && chosen && table.hidden) {
        note.textContent += ` (lease ${leaseId(chosen)} does not exist)`;
      }
    } catch (failure) {
      table.hidden ||= failure.isDenied;
      note.textContent = explain(failure);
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
      chosen = parseId(key);
      ids = undefined;
      manyKeys.clear();
      timer = true;
      follow();
    },
  };
}
