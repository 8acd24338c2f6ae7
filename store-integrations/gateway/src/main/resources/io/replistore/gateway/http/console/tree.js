// Keys as a tree. A folder is loaded in pages when it is opened. Each unloaded gap is a row
// of its own, which represents the keys from `from` up to `until`.

import { keys } from "./api.js";
import { el, keyText, link } from "./text.js";

/** A refresh that finds more new rows than this leaves a gap for the rest. */
const NEW_ROWS_MAX = 100;

/** Each refresh reads all rows, so beyond this number the new keys of a folder go into a gap. */
const GROWING_ROWS_MAX = 1000;

/** The key, or the folder below `prefix` that holds it; a name has at least one byte. */
function nodeOf(key, prefix) {
  const slash = key.indexOf("/", prefix.length + 1);
  return slash < 0 ? key : key.slice(0, slash + 1);
}

/** The children of a prefix. */
class Branch {
  constructor(prefix, level) {
    this.prefix = prefix;
    this.level = level;
    this.element = el("ul", { role: "group" }, this.gap("", undefined));
  }

  rows() {
    return [...this.element.children];
  }

  gap(from, until) {
    const button = el("button", { type: "button", class: "quiet", tabindex: -1 }, "Show more");
    const row = el("li", { role: "none" }, button);
    button.addEventListener("click", async () => {
      const index = this.rows().indexOf(row);
      try {
        await this.read(row);
        this.rows()[index]?.anchor?.focus();
      } catch (failure) {
        button.textContent = failure.message;
      }
    });
    return Object.assign(row, { isGap: true, from, until });
  }

  row(node) {
    const isFolder = node.length > this.prefix.length + 1 && node.endsWith("/");
    const name = keyText(node.slice(this.prefix.length));
    const anchor = el(
      "a",
      {
        role: "treeitem",
        href: link("keys", node),
        tabindex: -1,
        "aria-level": this.level,
        "aria-expanded": isFolder ? "false" : undefined,
      },
      name || el("i", {}, "no name"),
    );
    return Object.assign(el("li", { role: "none" }, anchor), { node, isFolder, anchor, level: this.level });
  }

  /** Replaces a gap, starting at `from`, with the loaded nodes. */
  async read(gap, from = gap.from) {
    const { nodes, next } = await keys(this.prefix, from);
    const isInGap = key => gap.until === undefined || key < gap.until;
    gap.replaceWith(
      ...(from === gap.from ? [] : [this.gap(gap.from, from)]),
      ...nodes.filter(isInGap).map(node => this.row(node)),
      ...(next !== undefined && isInGap(next) ? [this.gap(next, gap.until)] : []),
    );
  }

  /** Reads the rows between the gaps again, and those of the open folders. */
  async refresh(signal) {
    const gaps = this.rows().filter(row => row.isGap);
    const starts = ["", ...gaps.map(gap => gap.until)];
    for (const [index, from] of starts.entries()) {
      const until = gaps[index]?.from;
      if (from !== undefined && from !== until) {
        await this.update(from, until, signal);
      }
    }
    for (const row of this.rows()) {
      await row.branch?.refresh(signal);
    }
  }

  /** Adds and removes rows from `from` up to `until`. The others stay, with the focus. */
  async update(from, until, signal) {
    const isInside = key => key !== undefined && key >= from && (until === undefined || key < until);
    const inside = () => this.rows().filter(row => isInside(row.node));
    const countMax = inside().length + (inside().length < GROWING_ROWS_MAX ? NEW_ROWS_MAX : 0);
    const missing = new Set();
    let next = from;
    while (isInside(next) && missing.size < countMax) {
      const page = await keys(this.prefix, next, signal);
      page.nodes.filter(isInside).forEach(node => missing.add(node));
      ({ next } = page);
    }
    inside().filter(row => !missing.delete(row.node)).forEach(row => row.remove());
    const start = row => row.node ?? row.from;
    for (const added of [...[...missing].map(node => this.row(node)), ...(isInside(next) ? [this.gap(next, until)] : [])]) {
      this.element.insertBefore(added, this.rows().find(row => start(row) > start(added)) ?? null);
    }
  }

  /** The row that is `key` or holds it; undefined if there is none. */
  async find(key) {
    const found = () => this.rows().find(row => row.node === key || (row.isFolder && key.startsWith(row.node)));
    if (this.rows()[0]?.from === "") {
      await this.read(this.rows()[0]);
    }
    const gap = this.rows().find(row => row.isGap && row.from <= key && (row.until === undefined || key < row.until));
    if (!found() && gap) {
      await this.read(gap, nodeOf(key, this.prefix));
    }
    return found();
  }
}

async function expand(row) {
  if (!row.branch) {
    const branch = new Branch(row.node, row.level + 1);
    row.branch = branch;
    row.anchor.setAttribute("aria-busy", "true");
    try {
      await branch.read(branch.rows()[0]);
      row.append(branch.element);
      row.anchor.setAttribute("aria-expanded", "true");
    } catch (failure) {
      row.branch = undefined;
      throw failure;
    } finally {
      row.anchor.removeAttribute("aria-busy");
    }
  }
  return row.branch;
}

/** A reopened folder is reloaded. */
function collapse(row) {
  row.branch.element.remove();
  row.branch = undefined;
  row.anchor.setAttribute("aria-expanded", "false");
}

/** A tree that reports failures to `onFailure`. */
export function tree(onFailure) {
  let root;
  let selected;
  const element = el("div", { class: "tree", role: "tree", "aria-label": "Keys", onclick: click, onkeydown: press });

  /** Starts again with closed folders. */
  async function load() {
    const next = new Branch("", 1);
    await next.read(next.rows()[0]);
    root = next;
    selected = undefined;
    element.replaceChildren(root.element);
    focusable(root.rows()[0]?.anchor);
  }

  async function refresh(signal) {
    await root.refresh(signal);
    focusable(element.querySelector('[role="treeitem"][tabindex="0"]') ?? root.rows()[0]?.anchor);
  }

  /** Opens all folders that lead to `key`, and selects it. */
  async function show(key) {
    const asked = root;
    let branch = root;
    let row;
    while (branch) {
      const next = await branch.find(key);
      if (root !== asked || !next) {
        break;
      }
      row = next;
      branch = row.isFolder ? await expand(row) : undefined;
      if (row.node === key) {
        break;
      }
    }
    selected?.anchor.removeAttribute("aria-selected");
    selected = row?.node === key ? row : undefined;
    if (selected) {
      selected.anchor.setAttribute("aria-selected", "true");
      selected.anchor.scrollIntoView({ block: "nearest" });
      focusable(selected.anchor);
    } else if (branch && root === asked) {
      showFirst(branch.rows().find(each => each.node > key)?.anchor);
    }
  }

  /** A partial name shows the names that follow it. */
  function showFirst(anchor) {
    if (anchor) {
      element.scrollTop += anchor.getBoundingClientRect().top - element.getBoundingClientRect().top;
      focusable(anchor);
    }
  }

  /** One row can be reached by Tab, the others by arrows. */
  function focusable(anchor) {
    element.querySelector('[role="treeitem"][tabindex="0"]')?.setAttribute("tabindex", "-1");
    anchor?.setAttribute("tabindex", "0");
  }

  function click(event) {
    const row = event.target.closest("[role=treeitem]")?.parentElement;
    // The URL does not change in this case, so no other handler runs.
    if (row?.isFolder && row === selected && !event.ctrlKey && !event.metaKey) {
      toggle(row);
    }
  }

  function toggle(row) {
    if (row.branch) {
      collapse(row);
    } else {
      expand(row).catch(onFailure);
    }
  }

  function press(event) {
    const items = [...element.querySelectorAll('[role="treeitem"], button')];
    const index = items.indexOf(document.activeElement);
    const row = document.activeElement.parentElement;
    const isOpen = Boolean(row.branch);
    let next;
    switch (event.key) {
      case "ArrowDown":
        next = items[index + 1];
        break;
      case "ArrowUp":
        next = items[index - 1];
        break;
      case "Home":
        [next] = items;
        break;
      case "End":
        next = items.at(-1);
        break;
      case "ArrowRight":
        if (row.isFolder && !isOpen) {
          toggle(row);
        } else if (isOpen) {
          next = items[index + 1];
        }
        break;
      case "ArrowLeft":
        if (isOpen) {
          toggle(row);
        } else {
          next = row.parentElement.closest("li")?.anchor;
        }
        break;
      default:
        return;
    }
    event.preventDefault();
    if (next) {
      focusable(next);
      next.focus();
    }
  }

  return { element, load, refresh, show, isEmpty: () => root.rows().length === 0 };
}
