// The overview page: problems first, then the members, this member's metrics, and the store's totals.

import { applicationNotes, applicationProblems, tiles } from "./application.js";
import { chart } from "./charts.js";
import { duration, el, number, plural, short, size } from "./text.js";

const ALARMS = {
  NO_SPACE: "Quota exceeded or disk full: puts are rejected until space is freed",
  NO_BACKUP: "The last backup failed or is overdue",
  CERTIFICATE_EXPIRING: "A TLS certificate expires soon",
  CERTIFICATE_EXPIRED: "A TLS certificate has expired: new connections fail",
  CORRUPT: "Members hold different data, and no majority agrees",
  PEERS_MISSING: "Configured peers are not members of this cluster",
  TOO_MANY_LEASES: "Leases and keys with a TTL are filling the heap",
  LOW_DISK_SPACE: "The data volume is running out of space",
  DUPLICATE_NAME: "Two instances have the same member name",
  SLOW_DISK: "The disk is slow",
  SLOW_NETWORK: "Other members respond late, as with packet loss",
  DUTY_OVERDUE: "Background work, such as a compaction, is overdue",
  RECIPE_BLOCKED: "A recipe of the application cannot work",
  CONFIG_REJECTED: "The application rejects a stored configuration",
  CLUSTER_ID_MISMATCH: "Another cluster with this name is running",
  DATA_UNVERIFIED: "The corruption check of a member is overdue",
  DATA_SET_ASIDE: "A member keeps replaced data that the cluster may lack, or has found backups of an earlier cluster",
};

const CONDITIONS = {
  healthy: "Healthy",
  lagging: "Lagging",
  stalled: "Stalled",
  stopped: "Stopped",
  unreachable: "Unreachable",
};

/** Ignores the alarms of unreachable members, which may be stale. */
const alarms = state =>
  new Set(state.members.filter(member => member.condition !== "unreachable").flatMap(member => member.alarms));

/** One sentence per problem, most severe first. */
export const problems = state => [...clusterProblems(state), ...applicationProblems(state.application)];

function clusterProblems(state) {
  const found = [];
  if (!state.leader) {
    found.push("No leader: writes are unavailable", state.absence ?? "Cause unknown");
  }
  for (const member of state.members) {
    if (member.condition !== "healthy") {
      found.push(`${member.name} ${predicate(member, state)}`);
    }
  }
  return [...found, ...[...alarms(state)].map(alarm => describe(alarm, state))];
}

/** Each member has certificates of its own, so those alarms name the members. */
function describe(alarm, state) {
  const text = ALARMS[alarm] ?? alarm;
  const names = state.members.filter(member => member.alarms.includes(alarm)).map(member => member.name);
  return alarm.startsWith("CERTIFICATE") ? `${text} (${names.join(", ")})` : text;
}

function predicate(member, state) {
  switch (member.condition) {
    case "unreachable":
      if (member.name === state.self) {
        return `is disconnected: ${member.error}`;
      }
      return member.silentMillis === undefined
        ? "is unreachable"
        : `has been unreachable for ${duration(member.silentMillis / 1000)}`;
    case "stopped":
      return `has stopped${member.error ? `: ${member.error}` : ""}`;
    case "stalled":
      return `is stalled, ${plural(member.lag, "log entry", "log entries")} behind`;
    default:
      return member.lag > 0 ? `is ${plural(member.lag, "log entry", "log entries")} behind` : "is catching up";
  }
}

function headline(state) {
  const [worst, ...others] = problems(state);
  const isCritical = !state.leader || state.members.some(member => member.condition === "stopped");
  const level = !worst ? "good" : isCritical ? "bad" : "poor";
  const count = state.members.length;
  const healthy = `${number(count)} of ${plural(count, "member")} healthy`;
  const notes = [...applicationNotes(state.application), ...(worst && clusterProblems(state).length === 0 ? [healthy] : [])];
  return el(
    "section",
    { class: `headline ${level}` },
    el("h1", {}, worst ?? healthy),
    el("ul", {}, others.map(text => el("li", {}, text)), notes.map(text => el("li", { class: "note" }, text))),
  );
}

function row(member, state) {
  const isLeader = member.name === state.leader;
  const role = isLeader ? "leader" : member.voter ? undefined : "learner";
  const isHealthy = member.condition === "healthy";
  const level = isHealthy ? "good" : ["lagging", "stalled"].includes(member.condition) ? "poor" : "bad";
  // The last report of an unreachable member may be arbitrarily old.
  const { diskBytes, revision } = member.condition === "unreachable" ? {} : member;
  return el(
    "tr",
    {},
    el(
      "th",
      { scope: "row" },
      member.name,
      role && el("span", { class: `badge ${role}` }, role),
      member.name === state.self && el("span", { class: "badge" }, "this member"),
    ),
    el("td", { class: `state ${level}` }, CONDITIONS[member.condition] ?? member.condition),
    el("td", { class: "number" }, diskBytes === undefined ? "–" : size(diskBytes)),
    el("td", { class: "number wide" }, revision === undefined ? "–" : number(revision)),
    el("td", { class: "address wide", title: member.address }, el("code", {}, member.address || "in-process")),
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

/** The latest backup time seen so far; the leader that reported it may be gone by the next poll. */
function newestBackup(known, state) {
  const times = [known, state.backupAtLeader, state.backups[0]?.newest].filter(Boolean);
  return times.sort((a, b) => Date.parse(b) - Date.parse(a))[0];
}

function backup(state, newest) {
  const [status] = state.backups;
  if (status?.isInCharge) {
    const note = status.lastFailure ? `Last attempt failed: ${status.lastFailure}` : `${number(status.made)} made by this member`;
    return [status.newest ? ago(status.newest) : "None yet", note, status.isLate || status.lastFailure];
  }
  if (status || newest) {
    const note = state.leader ? `made by the leader, ${state.leader}` : "paused until there is a leader";
    return [newest ? ago(newest) : "Unknown", note, !state.leader || alarms(state).has("NO_BACKUP")];
  }
  return state.lastSnapshot
    ? [ago(state.lastSnapshot), "snapshot downloaded from this member"]
    : ["None", "no schedule, and no snapshot downloaded from this member"];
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
        store.quotaBytes > 0 && `${share < 1 ? "< 1" : number(Math.round(share))} % used`,
        state.application.result?.problems.some(problem => problem.kind === "QUOTA_FILLING"),
      ),
      fact("Revision", number(store.revision), `history from revision ${number(store.oldestRevision ?? 1)}`),
      fact("Leases", number(store.leases)),
      fact("Watches", number(store.watchers), "on this member"),
      fact("Raft log", size(store.logBytes), "on this member's disk"),
    ),
  );
}

export function overview() {
  const millis = value => `${short(value)} ms`;
  const charts = [
    ["Reads/s", short, sample => sample.reads],
    ["Read latency, p99", millis, sample => sample.readMillis || null],
    ["Data size", size, sample => sample.bytes],
    ["Writes/s", short, sample => sample.changes],
    ["Write latency, p99", millis, sample => sample.changeMillis || null],
    ["Log fsync latency, p99", millis, sample => sample.syncMillis || null],
  ].map(([title, format, value]) => ({ ...chart(title, format), value }));
  const top = el("div", { class: "top" }, el("p", { class: "empty" }, "Loading …"));
  const title = el("h2");
  const grid = el("section", { hidden: true }, title, el("div", { class: "charts" }, charts.map(each => each.element)));
  const bottom = el("div");
  let newest;

  return {
    element: el("div", { class: "overview" }, top, grid, bottom),
    update(state) {
      top.replaceChildren(headline(state), tiles(state.application), members(state));
      grid.hidden = false;
      const minutes = Math.max(2, Math.ceil((state.figures.length * state.everySeconds) / 60));
      title.textContent = `Last ${minutes} minutes` + (state.members.length > 1 ? ` on ${state.self}` : "");
      for (const each of charts) {
        each.update(state.figures.map(each.value), state.everySeconds);
      }
      newest = newestBackup(newest, state);
      bottom.replaceChildren(facts(state, newest));
    },
  };
}
