// The configurations page, and the values and the history of one configuration.

import { difference, editValues, settingName } from "./editor.js";
import { page } from "./page.js";
import { el, keyText, link, number, textOf, visible } from "./text.js";
import { empty, heading, instance, label, note, status, table, time, value, withQuery } from "./widgets.js";

const OFF = "Editing is off. Enable it with replistore.gateway.console-config-changes or consoleConfigChanges().";
const NO_VIEW = "To edit or revert the values, use the console of a member that reads this configuration, because it validates them.";

const unreadName = name => (name ? label(name) : "(the key that equals the prefix)");

function state({ rejection, inEffect }) {
  if (rejection !== undefined) {
    return [status("bad", "Rejected"), el("small", {}, `Reason: ${visible(rejection)}`)];
  }
  return inEffect ? status("good", "Accepted") : note("Not used by this member");
}

const STATUS = [
  ["State", state],
  ["Keys that nothing reads", ({ unread, inEffect }) =>
    unread.length > 0 ? el("code", { class: "poor" }, unread.map(unreadName).join(", ")) : note(inEffect ? "none" : "–")],
  ["Stored revision", config => number(config.revision), "number"],
  ["Revision in effect", config => (config.inEffect ? number(config.inEffect) : note("–")), "number"],
];

async function list(visit) {
  const name = ({ prefix }) => el("a", { href: withQuery(link("configurations", atob(prefix))) }, keyText(atob(prefix)));
  const nothing = "No configurations. They are listed once the application has opened them.";
  return visit.paged(await visit.read("configurations"), table(["Prefix", name], ...STATUS), nothing);
}

function edit({ name, before, after }) {
  const side = (bytes, absent) => (bytes === undefined ? note(absent) : value(bytes));
  return el("div", {}, el("code", {}, el("b", {}, label(name))), ": ", side(before, "unset"), " → ", side(after, "deleted"));
}

const revert = (visit, prefix, { revision }) => ({
  name: "revert",
  async start(confirm) {
    const parameters = { prefix: btoa(prefix), revision };
    const { edits, revision: seen } = await visit.read("values", parameters);
    return confirm({ parameters: { ...parameters, seen }, details: difference(edits) });
  },
  label: "Revert to this",
  question: `Revert “${keyText(prefix)}” to revision ${number(revision)}?`,
  effect: "This member validates the values of that version, and stores them as a new change. All later changes are undone on every instance. Values that had a TTL are not restored.",
  outcome: stored => `Revision ${number(stored)} has the values of revision ${number(revision)}.`,
});

const changeValues = (prefix, settings, { revision }) => ({
  name: "change",
  start: confirm => editValues(`Edit “${keyText(prefix)}”`, settings, more => confirm({ ...more, label: "Apply" })),
  parameters: { prefix: btoa(prefix), seen: revision },
  label: "Edit values",
  question: `Change “${keyText(prefix)}”?`,
  effect: "This member validates the result, and stores all edits as one change for every instance.",
  outcome: stored => `Revision ${number(stored)} has the new values.`,
});

const erase = (prefix, { revision }) => ({
  name: "erase-history",
  parameters: { prefix: btoa(prefix), seen: revision },
  label: "Erase history",
  question: `Erase the history of “${keyText(prefix)}”?`,
  effect: "The old versions are deleted permanently, and the current values stay. To remove a secret, also compact the store and replace its backups.",
  outcome: () => "Erased the old versions.",
});

const USE = {
  IN_EFFECT: ["good", "In effect"],
  DEFAULT: ["good", "Default"],
  UNKNOWN: ["note", "Not known"],
  UNREAD: ["poor", "Not read"],
  PENDING: ["poor", "Not applied"],
  OVERRIDDEN: ["poor", "Overridden"],
  READ_EARLY: ["poor", "Read too early"],
  STALE: ["poor", "Needs a restart"],
  FALLBACK: ["bad", "Fallen back"],
};

const valueOrDash = bytes => (bytes === undefined ? note("–") : value(bytes));
const NAME = ["Name", ({ name }) => settingName(name)];

const VALUES = table(NAME, ["Value", each => value(each.value)]);

const SETTINGS = table(
  NAME,
  ["Type", ({ type }) => (type ? label(type) : note("–"))],
  ["Default", each => valueOrDash(each.defaultValue)],
  ["Stored", each => valueOrDash(each.value)],
  ["In effect", each => valueOrDash(each.effectiveValue)],
  ["State", each => [each.state && status(...USE[each.state]), each.note && el("small", {}, each.note)]],
);

/** The names that this member reads or the store has, each with its stored `value`, if any. */
function merged({ values, settings }) {
  const all = new Map(settings.map(each => [each.name, each]));
  values.forEach(each => all.set(each.name, { ...all.get(each.name), ...each }));
  return [...all.values()];
}

/** Whether this member reads the configuration, and so can validate a change. */
const hasView = config => Boolean(config?.inEffect) || config?.rejection !== undefined;

function currentValues(visit, config, current) {
  const obstacle = hasView(config) ? !visit.hasConfigChanges && OFF : NO_VIEW;
  const settings = merged(current);
  const rows = current.settings.length > 0 ? SETTINGS : VALUES;
  return [
    heading("h2", "Values", !obstacle && visit.button(changeValues(visit.key, settings, current), true)),
    settings.length > 0 ? rows(settings) : empty("No values are stored."),
    obstacle && el("small", {}, obstacle),
  ];
}

async function detail(visit) {
  const prefix = btoa(visit.key);
  const [history, all] = await Promise.all([visit.read("history", { prefix }), visit.read("configurations", { filter: textOf(visit.key) })]);
  const config = all.items.find(each => each.prefix === prefix);
  // Read last: masked values that are older than the status would never be redrawn.
  const current = config && (await visit.read("values", { prefix }));
  const rows = table(
    ["Revision", ({ revision }) => [number(revision), revision === config?.inEffect && el("span", { class: "badge leader" }, "in effect")]],
    ["Changes", change => (change.edits.length > 0 ? change.edits.map(edit) : note(change === history.at(-1) ? "oldest known version" : "none"))],
    ["Time", change => time(change.time)],
    ["Changed by", change => [instance(change.instance), change.user && el("small", {}, `user ${label(change.user)}`)]],
    ["", change => hasView(config) && change.revision !== config.revision && visit.button(revert(visit, visit.key, change), visit.hasConfigChanges), "buttons"],
  );
  return [
    heading("h1", keyText(visit.key), visit.revealButton()),
    config && table(...STATUS)([config]),
    config && currentValues(visit, config, current),
    heading("h2", "History", config && visit.hasConfigChanges && visit.button(erase(visit.key, current), true)),
    history.length > 0 ? rows(history) : empty("No version has been recorded."),
  ];
}

export const configurations = () =>
  page({ view: "configurations", title: "Configurations", filter: "Prefix starts with …", list, detail });
