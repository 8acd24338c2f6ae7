// The keys page: the tree on one side, the selected key on the other.

import { keys as nodesBelow, poller, revisionOf, session } from "./api.js";
import { entry } from "./entry.js";
import { el, keyOf, keyText, link } from "./text.js";
import { tree } from "./tree.js";

/** `key` with a final slash if it names only a folder. */
async function completed(key) {
  if (key === "" || key.endsWith("/") || (await revisionOf(key).catch(() => undefined))) {
    return key;
  }
  const isFolder = await nodesBelow(`${key}/`, "").then(page => page.nodes.length > 0, () => false);
  return isFolder ? `${key}/` : key;
}

export function keys() {
  const problem = el("p", { class: "problem", role: "alert" });
  const nodes = tree(fail);
  const chosen = entry();
  const path = el("input", {
    type: "search",
    placeholder: "Go to a key or folder",
    "aria-label": "Go to a key or folder",
    autocapitalize: "off",
    autocomplete: "off",
    spellcheck: "false",
  });
  const element = el(
    "div",
    { class: "keys", onclick: click },
    el(
      "section",
      { class: "side" },
      el(
        "form",
        { class: "bar", onsubmit: go },
        path,
        el("button", { type: "button", class: "quiet", title: "Reload the keys", onclick: reload }, "Reload"),
      ),
      problem,
      nodes.element,
    ),
    chosen.element,
  );
  const polling = poller(refresh, fail);
  let shown;
  let loaded;

  function fail(failure) {
    problem.textContent = failure.isDenied ? "Your roles grant no read access to these keys." : failure.message;
  }

  async function go(event) {
    event.preventDefault();
    const key = await completed(keyOf(path.value));
    if (element.isConnected) {
      location.hash = link("keys", key);
      chosen.refresh();
    }
  }

  /** A link to the current URL causes no navigation. */
  function click(event) {
    if (event.target.closest("a")?.href === location.href) {
      chosen.refresh();
    }
  }

  function load() {
    loaded ??= nodes.load().then(noteIfEmpty, failure => {
      loaded = undefined;
      throw failure;
    });
    return loaded;
  }

  function noteIfEmpty() {
    const nothing = session.user ? "There are no keys that your roles can read." : "There are no keys yet.";
    problem.textContent = nodes.isEmpty() ? nothing : "";
  }

  async function refresh(signal) {
    try {
      await (loaded ? loaded.then(() => nodes.refresh(signal)).then(noteIfEmpty) : load());
    } finally {
      if (!signal.aborted) {
        await chosen.refresh();
      }
    }
  }

  function reload() {
    loaded = undefined;
    show(...shown);
  }

  async function show(key, revision) {
    shown = [key, revision];
    const isFolder = key === "" || key.endsWith("/");
    element.classList.toggle("chosen", !isFolder);
    path.value = keyText(key);
    chosen.show(key, revision);
    polling.start();
    try {
      await load();
      if (key !== "" && shown[0] === key) {
        await nodes.show(key);
      }
    } catch (failure) {
      fail(failure);
    }
  }

  addEventListener("keydown", event => {
    if (event.key === "/" && element.isConnected && !event.target.closest("input")) {
      event.preventDefault();
      path.select();
    }
  });

  return { element, show, hide: polling.stop };
}
