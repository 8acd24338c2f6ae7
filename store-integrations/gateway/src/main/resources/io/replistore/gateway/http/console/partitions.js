// The partitions page: which instance owns which partitions.

import { page } from "./page.js";
import { el, number } from "./text.js";
import { instance, label, status, table } from "./widgets.js";

/** The partitions of a group that have no owner. */
export function unowned({ count, shares }) {
  const owned = new Set(shares.flatMap(share => share.partitions));
  return [...Array(count).keys()].filter(partition => !owned.has(partition));
}

/** Ascending numbers, such as "0–3, 7". */
function ranges(numbers) {
  const starts = numbers.filter((each, index) => numbers[index - 1] !== each - 1);
  const ends = numbers.filter((each, index) => numbers[index + 1] !== each + 1);
  return starts.map((start, index) => (start === ends[index] ? start : `${start}–${ends[index]}`)).join(", ");
}

function state(group) {
  const missing = unowned(group);
  return missing.length === 0
    ? status("good", "All owned")
    : [status("bad", `${number(missing.length)} unowned`), el("small", {}, ranges(missing))];
}

const rows = table(
  ["Group", group => label(group.name)],
  ["State", state],
  ["Owners", group => group.shares.map(share => el("div", {}, instance(share.instance), ": ", el("code", {}, ranges(share.partitions))))],
  ["Partitions", group => number(group.count), "number"],
  ["Participants", group => number(group.participants), "number wide"],
);

const list = async visit =>
  visit.paged(await visit.read("partitions"), rows, "No partition groups. They are listed while they have a participant.");

export const partitions = () => page({ view: "partitions", title: "Partitions", list });
