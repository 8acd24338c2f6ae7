// The page frame: routes between views, and polls the cluster status while the page is
// viewed.

import { poller, session, state } from "./api.js";
import { application, expireApplication, warnings } from "./application.js";
import { configurations } from "./configurations.js";
import { jobs } from "./jobs.js";
import { keys } from "./keys.js";
import { leases } from "./leases.js";
import { elections, locks } from "./locks.js";
import { overview } from "./overview.js";
import { partitions } from "./partitions.js";
import { queues } from "./queues.js";
import { parseLink } from "./text.js";
import { usage } from "./usage.js";
import { watch } from "./watch.js";

const views = {
  overview: overview(),
  keys: keys(),
  watch: watch(),
  leases: leases(),
  usage: usage(),
  locks: locks(),
  elections: elections(),
  jobs: jobs(),
  partitions: partitions(),
  queues: queues(),
  configurations: configurations(),
};
const main = document.querySelector("main");
const offline = document.querySelector("#offline");
const outdated = document.querySelector("#outdated");
const user = document.querySelector("#user");

let open;
let lastSeen;

function route() {
  const { view, key, revision, query } = parseLink(location.hash);
  const next = Object.hasOwn(views, view) ? views[view] : views.overview;
  if (open !== next) {
    open?.hide?.();
    open = next;
    main.replaceChildren(open.element);
  }
  for (const tab of document.querySelectorAll("header nav a")) {
    tab.ariaCurrent = views[tab.dataset.view] === open ? "page" : null;
  }
  open.show?.(key, revision, query);
}

/** Why this member may lack changes; undefined if it is up to date. */
function whyOutdated({ leader, absence, members, self }) {
  const { condition = "healthy" } = members.find(member => member.name === self) ?? {};
  return absence ?? (!leader ? "There is no leader" : condition === "healthy" ? undefined : `This member is ${condition}`);
}

async function look(signal) {
  const cluster = await state();
  signal.throwIfAborted();
  const reason = whyOutdated(cluster);
  outdated.hidden = !reason;
  outdated.textContent = reason ? `${reason}. The data on this page may be outdated.` : "";
  const now = { ...cluster, application: await application(cluster) };
  signal.throwIfAborted();
  lastSeen = new Date();
  offline.hidden = true;
  document.querySelector("#cluster").textContent = now.cluster;
  const count = warnings(now.application).length;
  document.title = `${count > 0 ? `(${count}) ` : ""}${now.cluster} – Replistore`;
  views.overview.update(now);
}

function showOffline(failure) {
  expireApplication();
  offline.hidden = false;
  offline.textContent = lastSeen
    ? `Last updated at ${lastSeen.toLocaleTimeString()}: ${failure.message}. Retrying.`
    : `Cannot load the cluster state: ${failure.message}. Retrying.`;
}

const polling = poller(look, showOffline);
let known = session.user;

function showUser() {
  if (lastSeen && session.user !== known) {
    // Data that another user could see does not stay on the page.
    location.reload();
  }
  known = session.user;
  user.hidden = !session.user;
  user.querySelector("span").textContent = session.user ?? "";
}

user.querySelector("button").addEventListener("click", () => session.end());
addEventListener("session", showUser);
addEventListener("operation", () => {
  expireApplication();
  polling.restart();
});
addEventListener("hashchange", route);
document.addEventListener("visibilitychange", polling.restart);
showUser();
route();
polling.start();
