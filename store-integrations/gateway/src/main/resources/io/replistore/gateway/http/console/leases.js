// The leases page: remaining TTLs and attached keys.

import { call, get, poller } from "./api.js";
import { leaseId } from "./entry.js";
import { duration, el, keyOf, keyText, link, number, plural } from "./text.js";

const AT_ONCE = 50;
const KEYS_SHOWN = 5;
const KEYS_AT_ONCE = 200;

/** Each time this many leases and keys were read, the pause before the next poll grows by one. */
const ITEMS_PER_PAUSE = 5_000;

function remaining({ TTL: left = 0, grantedTTL: granted }) {
  return [
    el("meter", { min: 0, max: granted, value: left, "aria-label": "Remaining TTL" }),
    el("span", {}, `${duration(left)} of ${duration(granted)}`),
  ];
}

/** The decimal form of a hexadecimal lease ID; undefined if `text` is not one. */
const parseId = text => (/^[0-9a-f]{1,16}$/i.test(text) ? String(BigInt.asIntN(64, BigInt(`0x${text}`))) : undefined);

const explain = failure =>
  failure.isDenied ? "Permission denied: you cannot read all keys attached to leases." : failure.message;

/** Asks for one lease first: without a leader, many waiting requests would take all connections. */
async function details(ids, signal) {
  const detail = ID => call("lease/timetolive", { ID, keys: true }, signal);
  return ids.length === 0 ? [] : [await detail(ids[0]), ...(await Promise.all(ids.slice(1).map(detail)))];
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
  const hint = "Go to a lease by its ID or one of its keys";
  const lookup = el("input", { type: "search", placeholder: hint, "aria-label": hint, autocapitalize: "off", spellcheck: "false" });
  const element = el("div", { class: "leases" }, title, el("form", { class: "bar", onsubmit: go }, lookup), note, table, more);
  let limit = AT_ONCE;
  let keysLimit; // For the chosen lease.
  let wanted; // The text in the URL.
  let chosen;
  const polling = poller(read, fail);

  async function go(event) {
    event.preventDefault();
    const key = keyOf(lookup.value.trim());
    const found = key && (await get(key).catch(() => undefined));
    if (element.isConnected) {
      location.hash = link("leases", found?.lease ? leaseId(found.lease) : key);
    }
  }

  function showMore() {
    limit += AT_ONCE;
    polling.restart();
  }

  function showMoreKeys() {
    keysLimit += KEYS_AT_ONCE;
    polling.restart();
  }

  function attached({ ID: id, keys = [] }) {
    const shown = keys.slice(0, id === chosen ? keysLimit : KEYS_SHOWN).map(atob);
    const rest = `and ${number(keys.length - shown.length)} more`;
    return [
      keys.length === 0 && el("span", { class: "note" }, "no keys"),
      ...shown.map(key => el("a", { class: "key", href: link("keys", key) }, keyText(key))),
      keys.length > shown.length &&
        (id === chosen
          ? el("button", { type: "button", class: "quiet", onclick: showMoreKeys }, rest)
          : el("a", { href: link("leases", leaseId(id)) }, rest)),
    ];
  }

  function row(lease) {
    const unknown = () => el("span", { class: "note" }, "unknown");
    return el(
      "tr",
      { class: lease.ID === chosen ? "chosen" : undefined },
      el("th", { scope: "row" }, el("code", {}, leaseId(lease.ID))),
      el("td", { class: "left" }, lease.isUnknown ? unknown() : remaining(lease)),
      el("td", {}, lease.isUnknown ? unknown() : attached(lease)),
    );
  }

  /** Draws the title and the rows together, so that they agree. Returns the number of pauses. */
  async function read(signal) {
    const notes = [];
    const orNote = otherwise => failure => {
      notes.push(explain(failure));
      return otherwise;
    };
    const ids = await call("lease/leases", {}, signal).then(({ leases = [] }) => leases.map(lease => lease.ID), orNote(undefined));
    // The linked lease comes first.
    const shown = [...new Set([chosen, ...(ids ?? []).slice(0, limit)].filter(Boolean))];
    const all = await details(shown, signal).catch(orNote(shown.map(ID => ({ ID, isUnknown: true }))));
    signal.throwIfAborted();
    // Some may have expired meanwhile.
    const alive = all.filter(lease => lease.TTL !== "-1");
    if (wanted && !alive.some(lease => lease.ID === chosen)) {
      notes.push(`No lease has the ID or the key ${keyText(wanted)}.`);
    } else if (ids?.length === 0) {
      notes.push("Keys attached to a lease are deleted when it expires.");
    }
    title.textContent = !ids ? "Leases" : ids.length === 0 ? "No leases" : plural(ids.length, "lease");
    note.replaceChildren(...[...new Set(notes)].flatMap((text, index) => (index ? [el("br"), text] : text)));
    body.replaceChildren(...alive.map(row));
    table.hidden = alive.length === 0;
    more.hidden = !ids || ids.length <= limit;
    return Math.ceil(alive.reduce((sum, lease) => sum + (lease.keys?.length ?? 0), ids?.length ?? 0) / ITEMS_PER_PAUSE);
  }

  function fail(failure) {
    title.textContent = "Leases";
    note.textContent = `Cannot load this page: ${failure.message}.`;
    table.hidden = true;
    more.hidden = true;
  }

  return {
    element,
    hide: polling.stop,
    show(key) {
      wanted = key;
      chosen = parseId(key);
      keysLimit = KEYS_AT_ONCE;
      polling.restart();
    },
  };
}
