// The application's part of the overview: its problems, and a tile for each kind of recipe.

import { admin } from "./api.js";
import { failedRuns } from "./jobs.js";
import { unowned } from "./partitions.js";
import { el, line, link, number, plural } from "./text.js";
import { label, recipeUrl, withQuery } from "./widgets.js";

const EVERY_MILLIS = 15_000;

const trouble = job => (job.condition === "OVERDUE" ? "is overdue" : `has ${failedRuns(job)}`);

/** `problem` returns the sentence and the URL for a recipe that needs attention. */
const TILES = [
  {
    view: "locks", title: "Locks", fine: "held", poor: "held long, with waiters",
    problem: lock => [`Lock “${label(lock.name)}” has been held for over a minute, and has ${plural(lock.waiterCount, "waiter")}`, recipeUrl("locks", lock)],
  },
  { view: "elections", title: "Elections", fine: "with a leader" },
  {
    view: "jobs", title: "Jobs", fine: "on schedule", poor: "failed or overdue",
    problem: job => [
      `Job “${label(job.name)}” ${trouble(job)}`,
      withQuery(link("jobs"), { filter: job.id }),
    ],
  },
  {
    view: "partitions", title: "Partition groups", fine: "fully owned", poor: "not fully owned",
    problem: group => [
      `Group “${label(group.name)}” has ${plural(unowned(group).length, "unowned partition")}`,
      withQuery(link("partitions"), { filter: group.name }),
    ],
  },
  {
    view: "queues", title: "Queues", fine: "no dead letters", poor: "with dead letters or old items",
    problem: queue => [`Queue “${label(queue.name)}” has ${queue.deadLetters > 0 ? plural(queue.deadLetters, "dead letter") : "an item that is over a minute old"}`, recipeUrl("queues", queue)],
  },
  {
    view: "configurations", title: "Configurations", fine: "none rejected here", poor: "with a problem",
    problem: ({ prefix, rejection, unread }) => [
      `Configuration “${line(atob(prefix), 200)}” ${rejection ? "is rejected" : `has ${plural(unread.length, "key")} that nothing reads`}`,
      link("configurations", atob(prefix)),
    ],
  },
];

let latest;
let readAt = -Infinity;

/** Resolves with `{ result }` or `{ failure }`. It costs more than the cluster status, so it is read less often. */
export function application() {
  if (performance.now() - readAt >= EVERY_MILLIS) {
    readAt = performance.now();
    latest = admin("application").catch(failure => ({ failure }));
  }
  return latest;
}

/** Makes the next call of `application` read again. */
export function expireApplication() {
  readAt = -Infinity;
}

/** At most one sentence for each kind of recipe. */
export function applicationProblems({ result, failure }) {
  if (failure) {
    return [`Cannot check the application: ${failure.message}`];
  }
  return TILES.filter(({ view }) => result[view].first).map(({ view, problem }) => {
    const { first, troubled } = result[view];
    const [text, href] = problem(first);
    const others = troubled > 1 && el("a", { href: link(view) }, ` (and ${plural(troubled - 1, "other")})`);
    return el("span", {}, el("a", { href }, text), others);
  });
}

/** Says which lists were too long to check, since they may hide a problem. Many locks are normal, so only their tile says it. */
export const unchecked = ({ result }) =>
  TILES.filter(({ view, problem }) => problem && view !== "locks" && result?.[view].isPartial)
    .map(({ view, title }) => `Only the first ${number(result[view].count)} ${title.toLowerCase()} were checked`);

function tile({ view, title, fine, poor }, { count, isPartial, troubled }) {
  const calm = count === 0 ? "none" : isPartial && poor ? "not all checked" : fine;
  const remark = troubled > 0 ? el("small", { class: "poor" }, `${number(troubled)} ${poor}`) : el("small", {}, calm);
  return el("div", {}, el("dt", {}, el("a", { href: link(view) }, title)), el("dd", {}, number(count), isPartial && "+", remark));
}

/** Hidden for a store without recipes, such as one that only serves etcd clients. */
export function tiles({ result }) {
  const isUsed = TILES.some(({ view }) => result?.[view].count > 0);
  return el(
    "section",
    { class: "application", hidden: !isUsed },
    el("h2", {}, "Application"),
    isUsed && el("dl", { class: "facts" }, TILES.map(each => tile(each, result[each.view]))),
  );
}
