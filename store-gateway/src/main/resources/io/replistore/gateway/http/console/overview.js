// How the cluster is: first what is wrong, then the members, what this one did, and what it has.

import { chart } from "./charts.js";
import { duration, el, number, plural, short, size } from "./text.js";

const ALARMS = {
  NO_SPACE: "The store is full: puts are refused until there is room",
  NO_BACKUP: "The last backup has failed, or is late",
};

const CONDITIONS = {
  healthy: "Well",
  lagging: "Behind",
  stalled: "Stuck",
  stopped: "Stopped",
  unreachable: "No answer",
};

/** What a member said before it fell silent may be over. */
const alarms = state =>
  new Set(state.members.filter(member => member.condition !== "unreachable").flatMap(member => member.alarms));

/** What somebody should look at, in a sentence each; the worst comes first. */
export function problems(state) {
  const found = [];
  if (!state.leader) {
    found.push("No leader, so nothing can be changed", state.absence ?? "The reason is not known");
  }
  for (const member of state.members) {
    if (member.condition !== "healthy") {
      found.push(`${member.name} ${predicate(member)}`);
    }
  }
  return [...found, ...[...alarms(state)].map(alarm => ALARMS[alarm] ?? alarm)];
}

function predicate(member) {
  switch (member.condition) {
    case "unreachable":
      return member.silentMillis === undefined
        ? "does not answer"
        : `has not answered for ${duration(member.silentMillis / 1000)}`;
    case "stopped":
      return `has stopped itself${member.error ? `: ${member.error}` : ""}`;
    case "stalled":
      return `does not catch up: it is ${plural(member.lag, "change")} behind`;
    default:
      return `is ${plural(member.lag, "change")} behind`;
  }
}

function headline(state) {
  const [worst, ...others] = problems(state);
  const isCritical = !state.leader || state.members.some(member => member.condition === "stopped");
  const level = !worst ? "good" : isCritical ? "bad" : "poor";
  const count = state.members.length;
  const title = worst ?? (count === 1 ? "All is well" : `All ${number(count)} members are well`);
  return el(
    "section",
    { class: `headline ${level}` },
    el("h1", {}, title),
    el("ul", {}, others.map(text => el("li", {}, text))),
  );
}

function row(member, state) {
  const isLeader = member.name === state.leader;
  const role = isLeader ? "leader" : member.voter ? undefined : "learner";
  const isWell = member.condition === "healthy";
  const level = isWell ? "good" : ["lagging", "stalled"].includes(member.condition) ? "poor" : "bad";
  // What a silent member last told this one may be from the day on which both were opened.
  const { diskBytes, revision } = member.condition === "unreachable" ? {} : member;
  return el(
    "tr",
    {},
    el(
      "th",
      { scope: "row" },
      member.name,
      role && el("span", { class: `badge ${role}` }, role),
      member.name === state.self && el("span", { class: "badge" }, "this one"),
    ),
    el("td", { class: `state ${level}` }, CONDITIONS[member.condition] ?? member.condition),
    el("td", { class: "number" }, diskBytes === undefined ? "–" : size(diskBytes)),
    el("td", { class: "number wide" }, revision === undefined ? "–" : number(revision)),
    el("td", { class: "address wide", title: member.address }, el("code", {}, member.address || "in this process")),
  );
}

function members(state) {
  return el(
    "section",
    {},
    el("h2", {}, "Members"),
    el(
      "table",
      {},
      el("thead", {}, el("tr", {}, [
        el("th", { scope: "col" }, "Name"),
        el("th", { scope: "col" }, "State"),
        el("th", { scope: "col", class: "number" }, "On disk"),
        el("th", { scope: "col", class: "number wide" }, "Revision"),
        el("th", { scope: "col", class: "wide" }, "Address"),
      ])),
      el("tbody", {}, state.members.map(member => row(member, state))),
    ),
  );
}

const ago = time => `${duration((Date.now() - Date.parse(time)) / 1000)} ago`;

/** The later of `known` and what `state` tells; the leader that told may be gone by the next look. */
function newestBackup(known, state) {
  const times = [known, state.backupAtLeader, state.backups[0]?.newest].filter(Boolean);
  return times.sort((a, b) => Date.parse(b) - Date.parse(a))[0];
}

function backup(state, newest) {
  const [status] = state.backups;
  if (status?.isInCharge) {
    const note = status.lastFailure ? `Failed since: ${status.lastFailure}` : `${number(status.made)} made by this member`;
    return [status.newest ? ago(status.newest) : "None yet", note, status.isLate || status.lastFailure];
  }
  if (status || newest) {
    const note = state.leader ? `${state.leader} makes them, as it leads` : "none is made without a leader";
    return [newest ? ago(newest) : "Not known", note, !state.leader || alarms(state).has("NO_BACKUP")];
  }
  return state.lastSnapshot
    ? [ago(state.lastSnapshot), "fetched by a client, from this member"]
    : ["None", "neither scheduled, nor fetched by a client from this member"];
}

function facts({ store, ...state }, newest) {
  const share = (store.bytes / store.quotaBytes) * 100;
  const fact = (name, value, note, isPoor) =>
    el("div", {}, el("dt", {}, name), el("dd", { class: isPoor ? "poor" : undefined }, value, note && el("small", {}, note)));
  return el(
    "section",
    {},
    el("h2", {}, "Store"),
    el(
      "dl",
      { class: "facts" },
      fact("Last backup", ...backup(state, newest)),
      fact(
        "Quota",
        store.quotaBytes === 0 ? "None" : size(store.quotaBytes),
        store.quotaBytes > 0 && `${share < 1 ? "less than 1" : number(Math.round(share))} % is used`,
        share > 80,
      ),
      fact("Revision", number(store.revision), `history goes back to ${number(store.oldestRevision ?? 1)}`),
      fact("Leases", number(store.leases)),
      fact("Watches", number(store.watchers), "at this member"),
      fact("Log", size(store.logBytes), "on disk, at this member"),
    ),
  );
}

export function overview() {
  const millis = value => `${short(value)} ms`;
  const charts = [
    ["Reads a second", short, sample => sample.reads],
    ["99 % of reads within", millis, sample => sample.readMillis || null],
    ["Data", size, sample => sample.bytes],
    ["Changes a second", short, sample => sample.changes],
    ["99 % of changes within", millis, sample => sample.changeMillis || null],
    ["99 % of log syncs within", millis, sample => sample.syncMillis || null],
  ].map(([title, format, value]) => ({ ...chart(title, format), value }));
  const top = el("div", { class: "top" }, el("p", { class: "empty" }, "Asking the members …"));
  const title = el("h2");
  const grid = el("section", { hidden: true }, title, el("div", { class: "charts" }, charts.map(each => each.element)));
  const bottom = el("div");
  let newest;

  return {
    element: el("div", { class: "overview" }, top, grid, bottom),
    update(state) {
      top.replaceChildren(headline(state), members(state));
      grid.hidden = false;
      const minutes = Math.max(2, Math.ceil((state.figures.length * state.everySeconds) / 60));
      title.textContent = `Last ${minutes} minutes` + (state.members.length > 1 ? ` at ${state.self}` : "");
      for (const each of charts) {
        each.update(state.figures.map(each.value), state.everySeconds);
      }
      newest = newestBackup(newest, state);
      bottom.replaceChildren(facts(state, newest));
    },
  };
}
