// The keys page: the tree on one side, the selected key on the other.

import { call, session } from "./api.js";
import { entry } from "./entry.js";
import { bytesOf, el, line, link, textOf } from "./text.js";
import { tree } from "./tree.js";

/** Increments the last byte, which gives the end of the prefix range. */
const isPrefix = (key, end) =>
  end === key.slice(0, -1) + String.fromCharCode(key.charCodeAt(key.length - 1) + 1);

/** The ranges that the user's roles can read, as the root rows of the tree. */
async function permitted() {
  const { roles = [] } = await call("auth/user/get", { name: session.user });
  const answers = await Promise.all(roles.map(role => call("auth/role/get", { role })));
  return answers
    .flatMap(answer => answer.perm ?? [])
    .filter(({ permType }) => permType !== "WRITE")
    .map(({ key, range_end: end }) => ({ key: atob(key ?? ""), end: atob(end ?? "") }))
    .map(({ key, end }) => ({ key, isFolder: end !== "" && isPrefix(key, end), isRange: end !== "" }))
    .filter(({ isFolder, isRange }) => isFolder || !isRange)
    .sort((a, b) => (a.key < b.key ? -1 : 1));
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
    { class: "keys" },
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
  let shown;
  let loaded;

  function fail(failure) {
    problem.textContent = failure.message;
  }

  function go(event) {
    event.preventDefault();
    location.hash = link("keys", bytesOf(path.value));
  }

  async function load() {
    problem.textContent = "";
    try {
      const count = await nodes.load();
      problem.textContent = count === 0 ? "There are no keys yet." : "";
    } catch (failure) {
      if (!failure.isDenied || !session.user) {
        throw failure;
      }
      const count = await nodes.load(await permitted());
      problem.textContent = count === 0 ? "Your roles grant no read access." : "";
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
    path.value = textOf(key) ?? line(key);
    chosen.show(key, revision);
    try {
      loaded ??= load();
      await loaded;
      if (key !== "" && shown[0] === key) {
        await nodes.show(key);
      }
    } catch (failure) {
      loaded = undefined;
      fail(failure);
    }
  }

  addEventListener("keydown", event => {
    if (event.key === "/" && element.isConnected && !event.target.closest("input")) {
      event.preventDefault();
      path.select();
    }
  });

  return { element, show };
}
