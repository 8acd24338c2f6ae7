// The queues page, and the dead letters and claims of one queue.

import { page } from "./page.js";
import { duration, el, number, plural, size, visible } from "./text.js";
import { heading, instance, label, lease, note, recipeName, recipeUrl, status, table, time, value } from "./widgets.js";

const KINDS = { FIFO: "FIFO", PRIORITY: "Priority", DELAY: "Delay" };

const OPERATIONS = [
  { name: "redrive", verb: "Redrive", done: "Redrove", effect: "Each returns to the queue as a new item, and is delivered again." },
  { name: "discard", verb: "Discard", done: "Discarded", effect: "Each is deleted permanently, without being processed." },
];

const queueRows = table(
  ["Queue", queue => el("a", { href: recipeUrl("queues", queue) }, label(queue.name))],
  ["Depth", queue => number(queue.depth), "number"],
  ["Oldest item", queue => (queue.depth > 0 ? duration(queue.oldestAge) : note("–")), "number"],
  ["Claims", queue => number(queue.claims), "number wide"],
  ["Waiting consumers", queue => number(queue.waitingConsumers), "number wide"],
  ["Dead letters", queue => (queue.deadLetters > 0 ? status("bad", number(queue.deadLetters)) : "0"), "number"],
);

const id = item => el("small", {}, el("code", {}, label(item.id)));

const claimRows = table(
  ["Consumer and item", claim => [instance(claim.instance), id(claim)]],
  ["Session's lease", claim => lease(claim.lease), "wide"],
  ["Claimed for", claim => duration(claim.age), "number"],
  ["Deliveries", claim => number(claim.deliveries), "number"],
);

const list = async visit =>
  visit.paged(await visit.read("queues"), queueRows, "No queues of this kind. They are listed while they have items, dead letters or waiting consumers.");

function buttons(visit, queue, items) {
  const count = plural(items.length, "dead letter");
  const isOne = items.length === 1;
  return OPERATIONS.map(({ name, verb, done, effect }) =>
    visit.button({
      name,
      parameters: { name: queue, id: items.map(item => item.id) },
      label: isOne ? verb : `${verb} these ${items.length}`,
      question: `${verb} ${isOne ? `dead letter ${label(items[0].id)}` : count} of “${label(queue)}”?`,
      effect,
      outcome: moved => (moved === items.length ? `${done} ${count}.` : `${done} ${moved} of ${count}; the rest are gone or claimed.`),
    }),
  );
}

async function detail(visit) {
  const name = recipeName(visit.key);
  const [dead, claims] = await Promise.all([visit.read("dead-letters", { name }), visit.read("claims", { name, after: visit.query.claims })]);
  const deadRows = table(
    ["Error and item", item => [item.reason?.error ? visible(item.reason.error) : note("No error was recorded"), id(item)]],
    ["Value", item => [value(item.valueStart), el("small", {}, size(item.valueBytes))]],
    ["Deliveries", item => (item.reason ? number(item.reason.deliveries) : note("–")), "number wide"],
    ["Failed", item => time(item.reason?.time), "number wide"],
    ["", item => buttons(visit, name, [item]), "buttons"],
  );
  const forAll = dead.items.length > 1 ? buttons(visit, name, dead.items) : [];
  return [
    heading("h1", [label(name), el("span", { class: "badge" }, KINDS[visit.kind])]),
    heading("h2", "Dead letters", dead.items.length > 0 && visit.revealButton(), ...forAll),
    visit.paged(dead, deadRows, "No dead letters."),
    heading("h2", "Claims"),
    visit.paged(claims, claimRows, "No consumer is working on an item.", "claims"),
  ];
}

export const queues = () => page({ view: "queues", title: "Queues", kinds: KINDS, list, detail });
