// The configurations page, and the history of one configuration.

import { page } from "./page.js";
import { el, line, link, number, textOf, visible } from "./text.js";
import { empty, heading, instance, label, note, status, table, time, value } from "./widgets.js";

function state({ rejection, inEffect }) {
  if (rejection !== undefined) {
    return [status("bad", "Rejected"), el("small", {}, `Reason: ${visible(rejection)}`)];
  }
  return inEffect ? status("good", "Accepted") : note("Not used by this member");
}

const STATUS = [
  ["State", state],
  ["Keys that nothing reads", ({ unread, inEffect }) =>
    unread.length > 0 ? el("code", { class: "poor" }, unread.map(label).join(", ")) : note(inEffect ? "none" : "–")],
  ["Stored revision", config => number(config.revision), "number"],
  ["Revision in effect", config => (config.inEffect ? number(config.inEffect) : note("–")), "number"],
];

async function list(visit) {
  const name = ({ prefix }) => el("a", { href: link("configurations", atob(prefix)) }, line(atob(prefix)));
  const nothing = "No configurations. They are listed once the application has opened them.";
  return visit.paged(await visit.read("configurations"), table(["Prefix", name], ...STATUS), nothing);
}

function edit({ name, before, after }) {
  const side = (bytes, absent) => (bytes === undefined ? note(absent) : value(bytes));
  return el("div", {}, el("code", {}, el("b", {}, label(name))), ": ", side(before, "unset"), " → ", side(after, "deleted"));
}

const revert = (prefix, { revision }) => ({
  name: "revert",
  parameters: { prefix: btoa(prefix), revision },
  label: "Revert to this",
  question: `Revert “${line(prefix)}” to revision ${number(revision)}?`,
  effect: "This member validates the values of that version, and stores them as a new change. All later changes are undone on every instance.",
  outcome: stored => `Revision ${number(stored)} has the values of revision ${number(revision)}.`,
});

async function detail(visit) {
  const prefix = btoa(visit.key);
  const [history, all] = await Promise.all([visit.read("history", { prefix }), visit.read("configurations", { filter: textOf(visit.key) })]);
  const config = all.items.find(each => each.prefix === prefix);
  const rows = table(
    ["Revision", ({ revision }) => [number(revision), revision === config?.inEffect && el("span", { class: "badge leader" }, "in effect")]],
    ["Changes", change => (change.edits.length > 0 ? change.edits.map(edit) : note(change === history.at(-1) ? "oldest known version" : "none"))],
    ["Time", change => time(change.time)],
    ["Changed by", change => [instance(change.instance), change.user && el("small", {}, `user ${label(change.user)}`)]],
    ["", change => change.revision !== config?.revision && visit.button(revert(visit.key, change)), "buttons"],
  );
  return [
    heading("h1", line(visit.key), visit.revealButton()),
    config && table(...STATUS)([config]),
    heading("h2", "History"),
    history.length > 0 ? rows(history) : empty("No version has been recorded."),
  ];
}

export const configurations = () =>
  page({ view: "configurations", title: "Configurations", filter: "Prefix starts with …", list, detail });
