// The jobs page: the last and the next run of each scheduled job.

import { page } from "./page.js";
import { el, link } from "./text.js";
import { label, note, recipeUrl, status, table, time, withQuery } from "./widgets.js";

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
  label: "Rerun",
  question: `Rerun “${label(name)}”?`,
  effect: `Its owner runs it for the due time ${due}. A failed run may already have done a part of that work.`,
  outcome: isDone => (isDone ? `Requested a rerun of “${label(name)}”.` : "Nothing has changed: that run is being repeated, or has been repaired."),
});

async function list(visit) {
  const rows = table(
    ["Job and ID", job => [label(job.name), scope(job)]],
    ["Last run", job => (job.lastRun ? run(job, job.lastRun) : note("none yet"))],
    ["Last success", job => time(job.lastSuccess), "wide"],
    ["Next run", job => (job.condition === "OVERDUE" ? [status("bad", "Overdue"), el("small", {}, "due ", time(job.nextRun))] : time(job.nextRun))],
    ["Last failure", job => (job.lastFailure ? run(job, job.lastFailure) : note("none"))],
    ["", job => job.lastFailure && visit.button(rerun(job)), "buttons"],
  );
  return visit.paged(await visit.read("jobs"), rows, "No jobs. The scheduled jobs of the Spring Boot starter are listed here.");
}

export const jobs = () => page({ view: "jobs", title: "Jobs", filter: "ID starts with …", list });
