// The overview page: problems first, then the members, this member's metrics, the store's totals, and the recipes.

import { notes, tiles, warnings } from "./application.js";
import { chart } from "./charts.js";
import { duration, el, number, plural, short, size } from "./text.js";

const CONDITIONS = {
  healthy: "Healthy",
  lagging: "Lagging",
  stalled: "Stalled",
  stopped: "Stopped",
  unreachable: "Unreachable",
};

const isListed = (state, code) => state.application.problems.some(problem => problem.code === code);

function headline(state) {
  const [worst, ...others] = warnings(state.application);
  const count = state.members.length;
  const healthy = state.members.filter(member => member.condition === "healthy").length;
  const summary = `${number(healthy)} of ${plural(count, "member")} healthy`;
  const isDown = !state.leader || isListed(state, "MEMBER_STOPPED");
  const level = worst && isDown ? "bad" : worst || isDown || healthy < count ? "poor" : "good";
  const remarks = [...notes(state.application), ...(worst && !isDown ? [summary] : [])];
  return el(
    "section",
    { class: `headline ${level}` },
    el("h1", {}, worst ?? summary),
    el("ul", {}, others.map(text => el("li", {}, text)), remarks.map(text => el("li", { class: "note" }, text))),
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
    return [newest ? ago(newest) : "Unknown", note, !state.leader || isListed(state, "NO_BACKUP")];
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
        isListed(state, "QUOTA_FILLING"),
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
      top.replaceChildren(headline(state), members(state));
      grid.hidden = false;
      const minutes = Math.max(2, Math.ceil((state.figures.length * state.everySeconds) / 60));
      title.textContent = `Last ${minutes} minutes` + (state.members.length > 1 ? ` on ${state.self}` : "");
      for (const each of charts) {
        each.update(state.figures.map(each.value), state.everySeconds);
      }
      newest = newestBackup(newest, state);
      bottom.replaceChildren(facts(state, newest), tiles(state.application));
    },
  };
}
