// The jobs page: the last and the next run of each scheduled job, and its series of failures.

import { page } from "./page.js";
import { el, link, number, plural } from "./text.js";
import { heading, label, note, recipeUrl, status, table, time, withQuery } from "./widgets.js";

/** For each job. Each partition can have series of its own. */
const SERIES_MAX = 10;

const OUTCOMES = {
  MISSED: ["bad", "Missed"],
  TIMED_OUT: ["bad", "Timed out"],
  FAILED: ["bad", "Failed"],
  INTERRUPTED: ["poor", "Interrupted"],
  RUNNING: ["note", "Running"],
  SUCCEEDED: ["good", "Succeeded"],
};

function scope({ id, scope: name, isPartitioned }) {
  const href = isPartitioned ? withQuery(link("partitions"), { filter: name }) : recipeUrl("elections", { name });
  return el("small", {}, el("a", { href }, label(id)));
}

function run(job, { outcome, due, start, instance, partition }) {
  const details = [start && `, instance ${label(instance)}`, job.isPartitioned && `, partition ${partition}`];
  return [status(...OUTCOMES[outcome]), el("small", {}, "due ", time(due), details)];
}

const rerun = ({ id, name, lastFailure: { due } }) => ({
  name: "rerun",
  parameters: { job: id, due },
  label: "Rerun last",
  question: `Rerun “${label(name)}”?`,
  effect: `Its owner runs it for the due time ${due}. A failed run may already have done a part of that work.`,
  outcome: isDone => (isDone ? `Requested a rerun of “${label(name)}”.` : "Nothing has changed: that run is being repeated, or has been repaired."),
});

/** The runs of all series of a job, such as "9 missed runs". */
export function failedRuns({ failures }) {
  const missed = failures.filter(series => series.outcome === "MISSED").length;
  const kind = missed === 0 ? "failed" : missed === failures.length ? "missed" : "missed or failed";
  return plural(failures.reduce((sum, series) => sum + series.count, 0), `${kind} run`);
}

const runs = ({ count, outcome }) => plural(count, `${OUTCOMES[outcome][1].toLowerCase()} run`);
const dueTimes = ({ first, last }) => (first === last ? `at ${first}` : `from ${first} to ${last}`);

const rerunSeries = ({ job, ...series }) => ({
  name: "rerun",
  parameters: { job: job.id, first: series.first, last: series.last },
  label: series.count > 1 ? `Rerun these ${number(series.count)}` : "Rerun",
  question: `Rerun ${runs(series)} of “${label(job.name)}”, due ${dueTimes(series)}?`,
  effect: "Its owner repeats each missed or failed run of that time, oldest first, up to 1,000. A failed run may already have done a part of its work.",
  outcome: count => (count > 0 ? `Requested ${plural(count, "rerun")} of “${label(job.name)}”.` : "Nothing has changed: those runs are being repeated, or have been repaired."),
});

const dismiss = ({ job, ...series }) => ({
  name: "dismiss",
  parameters: { job: job.id, first: series.first, last: series.last },
  label: "Dismiss",
  question: `Dismiss ${runs(series)} of “${label(job.name)}”, due ${dueTimes(series)}?`,
  effect: "Each missed or failed run of that time disappears from this page and from alerts, and can no longer be rerun.",
  outcome: isDone => (isDone ? `Dismissed ${runs(series)} of “${label(job.name)}”.` : "Nothing has changed: those runs have been repaired or dismissed."),
});

const dismissJob = ({ id, name }) => ({
  name: "dismiss-job",
  parameters: { job: id },
  label: "Dismiss job",
  question: `Dismiss the job “${label(name)}”?`,
  effect: "Only for a job that was removed or renamed. Its records are deleted, so its missed and failed runs can no longer be rerun.",
  outcome: isDone => (isDone ? `Dismissed the job “${label(name)}”.` : "Nothing has changed: a running instance has that job, or it has been dismissed."),
});

function failures(visit, jobs) {
  const shown = jobs.flatMap(job => job.failures.slice(0, SERIES_MAX).map(series => ({ job, ...series })));
  const rows = table(
    ["Job", ({ job }) => label(job.name)],
    ["Runs", series => status(OUTCOMES[series.outcome][0], runs(series))],
    ["Due", ({ first, last }) => (first === last ? time(first) : ["from ", time(first), " to ", time(last)])],
    ["", series => [visit.button(rerunSeries(series)), " ", visit.button(dismiss(series))], "buttons"],
  );
  const omitted = jobs.some(job => job.failures.length > SERIES_MAX) ? [el("small", {}, `Only the oldest ${SERIES_MAX} series of each job are listed.`)] : [];
  return shown.length > 0 ? [heading("h2", "Missed and failed runs"), rows(shown), ...omitted] : [];
}

/** The record of a frequent job lags behind its runs, so a past time does not mean that the job is late. */
const nextRun = job => (Date.parse(job.nextRun) <= Date.now() ? el("time", { datetime: job.nextRun, title: job.nextRun }, "due now") : time(job.nextRun));

async function list(visit) {
  const rows = table(
    ["Job and ID", job => [label(job.name), scope(job)]],
    ["Last run", job => (job.lastRun ? run(job, job.lastRun) : note("none yet"))],
    ["Last success", job => time(job.lastSuccess), "wide"],
    ["Next run", job => (job.condition === "OVERDUE" ? [status("bad", "Overdue"), el("small", {}, "due ", time(job.nextRun))] : nextRun(job))],
    ["Last failure", job => (job.lastFailure ? run(job, job.lastFailure) : note("none"))],
    ["", job => [job.lastFailure && visit.button(rerun(job)), " ", job.condition === "OVERDUE" && visit.button(dismissJob(job))], "buttons"],
  );
  const found = await visit.read("jobs");
  return [...visit.paged(found, rows, "No jobs. The application's scheduled jobs are listed here."), ...failures(visit, found.items)];
}

export const jobs = () => page({ view: "jobs", title: "Jobs", filter: "ID starts with …", list });
