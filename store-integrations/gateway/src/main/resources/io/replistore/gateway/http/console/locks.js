// The locks page and the elections page: holders and waiters.

import { page } from "./page.js";
import { duration, el, line, number } from "./text.js";
import { empty, heading, instance, label, lease, note, recipeName, recipeUrl, table } from "./widgets.js";

const LOCKS = {
  view: "locks",
  title: "Locks",
  kinds: { LOCK: "Exclusive", READ_WRITE_LOCK: "Read-write", SEMAPHORE: "Semaphores" },
  holder: "Holder",
  waiters: "Waiters",
  nothing: "None is held. Locks and semaphores are listed while an instance holds them.",
  free: "It is not held.",
  effect: "The holder is notified, and keeps its session and its other locks. Its guarded writes fail from now on, but unguarded work may continue.",
};

const ELECTIONS = {
  view: "elections",
  title: "Elections",
  kinds: { ELECTION: "Elections" },
  holder: "Leader",
  waiters: "Other candidates",
  nothing: "No elections. They are listed while they have a candidate.",
  free: "It has no candidates.",
  effect: "The next candidate takes over, and the former leader rejoins as the last candidate. Its unguarded work may continue.",
};

const release = (words, { name }, { instance: holder, token }) => ({
  name: "release",
  parameters: { name, token },
  label: "Release",
  question: `Release “${label(name)}” from ${label(holder) || "its holder"} (token ${token})?`,
  effect: words.effect,
  outcome: isDone => (isDone ? `Released “${label(name)}”.` : `Nothing has changed: token ${token} no longer holds “${label(name)}”.`),
});

const more = count => count > 0 && note(` and ${number(count)} more`);

async function list(words, visit) {
  const rows = table(
    ["Name", lock => el("a", { href: recipeUrl(words.view, lock) }, label(lock.name))],
    [words.holder, lock => [instance(lock.holders[0].instance), more(lock.holderCount - 1)]],
    [words.waiters, lock => (lock.waiters.length > 0 ? [instance(lock.waiters[0].instance), more(lock.waiterCount - 1)] : note("none"))],
    ["Held for", lock => duration(lock.heldFor), "number"],
    ["Token", lock => lock.holders[0].token, "number wide"],
    ["", lock => lock.holderCount === 1 && visit.button(release(words, lock, lock.holders[0])), "buttons"],
  );
  return visit.paged(await visit.read("locks"), rows, words.nothing);
}

async function detail(words, visit) {
  const lock = await visit.read("lock", { name: recipeName(visit.key) });
  if (!lock) {
    return [heading("h1", line(visit.key)), empty(words.free)];
  }
  const holds = each => lock.holders.includes(each);
  const rows = table(
    ["Instance", each => instance(each.instance)],
    ["Role", each => (holds(each) ? words.holder : note(`Waiting, position ${lock.waiters.indexOf(each) + 1}`))],
    ["Session's lease", each => lease(each.lease), "wide"],
    ["Requested", each => `${duration(each.age)} ago`, "number"],
    ["Token", each => each.token, "number"],
    ["", each => holds(each) && visit.button(release(words, lock, each)), "buttons"],
  );
  const shown = [...lock.holders, ...lock.waiters];
  return [
    heading("h1", label(lock.name)),
    note(`Held for ${duration(lock.heldFor)}, with ${number(lock.waiterCount)} waiting.`),
    rows(shown),
    more(lock.holderCount + lock.waiterCount - shown.length),
  ];
}

const contended = words => page({ ...words, list: visit => list(words, visit), detail: visit => detail(words, visit) });

export const locks = () => contended(LOCKS);
export const elections = () => contended(ELECTIONS);
