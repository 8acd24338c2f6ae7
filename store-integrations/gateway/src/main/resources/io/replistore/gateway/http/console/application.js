// The list of problems for the overview, and a tile for each kind of recipe.

import { admin } from "./api.js";
import { bytesOf, el, link, number, plural } from "./text.js";
import { withQuery } from "./widgets.js";

const EVERY_MILLIS = 15_000;

const TILES = [
  { view: "locks", title: "Locks", fine: "held", poor: "held for over a minute" },
  { view: "elections", title: "Elections", fine: "with a leader" },
  { view: "jobs", title: "Jobs", fine: "on schedule", poor: "failed or overdue" },
  { view: "partitions", title: "Partition groups", fine: "fully owned", poor: "not fully owned" },
  { view: "queues", title: "Queues", fine: "no dead letters", poor: "with dead letters or old items" },
  { view: "configurations", title: "Configurations", fine: "none rejected here", poor: "with a problem" },
];

/** The page that has the details of each kind of problem. */
const VIEWS = {
  QUOTA_FILLING: "usage",
  LOCK_STUCK: "locks",
  JOB_OVERDUE: "jobs",
  JOB_FAILED: "jobs",
  PARTITIONS_UNOWNED: "partitions",
  DEAD_LETTERS: "queues",
  QUEUE_STALLED: "queues",
  CONFIG_REJECTED: "configurations",
  CONFIG_UNREAD: "configurations",
  CONFIG_CHANGED: "configurations",
};

/** For each kind, so that many problems of one kind do not hide the others. */
const SENTENCES_MAX = 3;

let latest;
let readAt = -Infinity;
let readFor;

/**
 * Resolves with `{ problems }`, and `result` or `failure`. It costs more than the `cluster` status, so it is read less often,
 * unless that has changed.
 */
export function application(cluster) {
  const health = JSON.stringify([cluster.leader, cluster.absence, cluster.members.map(member => [member.condition, member.alarms])]);
  if (performance.now() - readAt >= EVERY_MILLIS || health !== readFor) {
    readAt = performance.now();
    readFor = health;
    latest = admin("application").then(({ result }) => ({ result, problems: result.problems }), onlyProblems);
  }
  return latest;
}

/** A member that has stopped cannot count recipes, but lists why it has stopped. */
const onlyProblems = failure =>
  admin("problems").then(({ result }) => ({ failure, problems: result.items }), () => ({ failure, problems: [] }));

/** Makes the next call of `application` read again. */
export function expireApplication() {
  readAt = -Infinity;
}

function sentence({ kind, code, namespace, name, recipeKind, description, runbook }, omitted) {
  const view = VIEWS[kind];
  const text = description[0].toUpperCase() + description.slice(1);
  const more = omitted > 0 && ` (and ${plural(omitted, "other")})`;
  if (code !== kind) {
    // No page has the details of a health problem, and they are too long for a headline.
    const [summary, ...details] = text.split("; ");
    return el("span", {}, summary, more, el("small", {}, [...details, `see ${runbook}`].join("; ")));
  }
  const href = ["jobs", "partitions"].includes(view)
    ? withQuery(link(view), { namespace, filter: name })
    : withQuery(link(view, bytesOf(name)), { namespace, kind: recipeKind });
  return el("span", {}, view ? el("a", { href }, text) : text, more);
}

function sentences({ problems }, severity) {
  return [...new Set(problems.map(problem => problem.code))].flatMap(code => {
    const all = problems.filter(problem => problem.code === code && problem.severity === severity);
    return all.slice(0, SENTENCES_MAX).map((problem, index) => sentence(problem, index === SENTENCES_MAX - 1 ? all.length - SENTENCES_MAX : 0));
  });
}

/** One sentence per warning, in the order of the list. */
export const warnings = application => [
  ...sentences(application, "WARNING"),
  ...(application.failure ? [`Cannot check the application: ${application.failure.message}`] : []),
];

export const notes = application => sentences(application, "INFO");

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
    el("h2", {}, result?.problems.some(problem => problem.namespace) ? "Application, outside namespaces" : "Application"),
    isUsed && el("dl", { class: "facts" }, TILES.map(each => tile(each, result[each.view]))),
  );
}
