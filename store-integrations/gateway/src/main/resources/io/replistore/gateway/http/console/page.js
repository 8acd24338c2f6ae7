// The frame of the application's pages: title, filter, polling, paging and errors. All their
// state is in the URL, except for whether values are revealed.

import { admin, poller } from "./api.js";
import { operate } from "./operations.js";
import { el, link } from "./text.js";
import { empty, label, withQuery } from "./widgets.js";

const DESTRUCTIVE = ["discard", "dismiss", "dismiss-job", "erase-history"];
const OFF = "Operations are off. Enable them with --console-operations, replistore.gateway.console-operations or consoleOperations().";

/**
 * A page. `list(visit)` renders it, and `detail(visit)` does if the URL names one recipe.
 * `kinds` maps the kinds of the admin API to their tabs.
 */
export function page(options) {
  const element = el("div", { class: "recipes" });
  let visit;
  return {
    element,
    hide: () => visit.end(),
    show(key, revision, query) {
      const wasTyping = element.querySelector("input:focus");
      visit?.end();
      visit = new Visit(options, key, query);
      element.replaceChildren(...visit.parts());
      scrollTo(0, 0);
      if (wasTyping) {
        element.querySelector("input")?.select();
      }
      visit.refresh();
    },
  };
}

/** One URL of a page, for as long as it is shown. */
class Visit {
  hasConfigChanges = false;
  #options;
  #polling = poller(signal => this.#load(signal), failure => this.#show([], `Cannot load this page: ${failure.message}.`));
  #isOver = false;
  #hasOperations = false;
  #reveal = false;
  #outcome = el("p", { class: "outcome", role: "status" });
  #problem = el("p", { class: "problem", role: "alert" });
  #content = el("div", { class: "content" }, empty("Loading …"));
  #off = el("small", { hidden: true }, OFF);

  constructor(options, key, query) {
    this.#options = options;
    this.key = key;
    this.query = query;
    this.kind = query.kind ?? Object.keys(options.kinds ?? {})[0];
  }

  parts() {
    const { view, title, detail, filter = "Name starts with …" } = this.#options;
    const heading =
      this.key && detail
        ? el("a", { href: withQuery(link(view), { kind: this.kind }) }, `‹ ${title}`)
        : el("div", { class: "heading" }, el("h1", {}, title), this.#tabs(), filter && this.#filter(filter));
    const scope = this.query.namespace ? [el("p", { class: "note" }, "Namespace ", el("code", {}, label(this.query.namespace)))] : [];
    return [heading, ...scope, this.#outcome, this.#problem, this.#content, this.#off];
  }

  #tabs() {
    const kinds = Object.entries(this.#options.kinds ?? {});
    const tab = ([kind, name]) => el("a", { href: this.url({ kind, after: "" }), "aria-current": kind === this.kind && "true" }, name);
    return kinds.length > 1 && el("nav", { "aria-label": "Kinds" }, kinds.map(tab));
  }

  #filter(placeholder) {
    const input = el("input", { type: "search", value: this.query.filter, placeholder, "aria-label": placeholder, autocapitalize: "off", spellcheck: "false" });
    const onsubmit = event => {
      event.preventDefault();
      location.hash = this.url({ filter: input.value, after: "" });
    };
    return el("form", { class: "bar", onsubmit }, input, el("button", {}, "Filter"));
  }

  /** This URL with other parameters. */
  url(changes) {
    return withQuery(link(this.#options.view, this.key), { ...this.query, ...changes });
  }

  /** A view of the admin API, by default for the kind, the filter and the page in the URL. */
  async read(name, parameters) {
    const { filter, after, namespace } = this.query;
    const response = await admin(name, { kind: this.kind, namespace, filter, after, reveal: this.#reveal, ...parameters });
    this.#hasOperations = response.hasOperations;
    this.hasConfigChanges = response.hasConfigChanges;
    return response.result;
  }

  /** A page of a list with its links, or why it is empty. `cursor` is its parameter in the URL. */
  paged({ items, next }, render, nothing, cursor = "after") {
    const { filter, [cursor]: after } = this.query;
    const reason = after ? "There are no more entries." : filter ? `Nothing starts with “${filter}”.` : nothing;
    const go = (text, to) => el("a", { class: "button", href: this.url({ [cursor]: to }) }, text);
    return [
      items.length > 0 ? render(items) : empty(reason, { mayBeHidden: !this.key }),
      el("div", { class: "actions" }, Boolean(after) && go("First page", ""), next && go("Next page", next)),
    ];
  }

  /**
   * The button for an operation, if they are enabled. Its `start(confirm)` may add to the operation
   * before the confirmation.
   */
  button(operation, isEnabled = false) {
    isEnabled ||= this.#hasOperations;
    this.#off.hidden = isEnabled;
    const confirm = more => operate({ ...operation, ...more }, { namespace: this.query.namespace, kind: this.kind, reveal: this.#reveal });
    const onclick = async () => {
      const outcome = await (operation.start?.(confirm) ?? confirm()).catch(failure => `Failed: ${failure.message}.`);
      this.#outcome.textContent = outcome ?? "";
      this.refresh();
    };
    return isEnabled && el("button", { type: "button", class: DESTRUCTIVE.includes(operation.name) ? "quiet destructive" : "quiet", title: operation.question, onclick }, operation.label);
  }

  revealButton() {
    const onclick = () => {
      this.#reveal = !this.#reveal;
      this.refresh();
    };
    return el("button", { type: "button", class: "quiet", title: "Values may be secret", onclick }, this.#reveal ? "Mask values" : "Reveal values");
  }

  refresh() {
    // An operation may complete after the user has left.
    if (!this.#isOver) {
      this.#polling.restart();
    }
  }

  async #load(signal) {
    const { list, detail = list } = this.#options;
    const parts = await (this.key ? detail : list)(this);
    signal.throwIfAborted();
    this.#show(parts, "");
  }

  #show(parts, problem) {
    this.#problem.textContent = problem;
    this.#draw(el("div", { class: "content" }, parts.flat()));
    if (this.#options.isPolled === false) {
      this.#polling.stop();
    }
  }

  /** Keeps the keyboard focus, and the selection if nothing has changed. */
  #draw(content) {
    if (!content.isEqualNode(this.#content)) {
      const identity = control => control?.href ?? control?.title;
      const focused = identity(this.#content.querySelector(":focus"));
      this.#content.replaceWith(content);
      this.#content = content;
      [...content.querySelectorAll("a, button")].find(control => identity(control) === focused)?.focus({ preventScroll: true });
    }
  }

  end() {
    this.#isOver = true;
    this.#polling.stop();
  }
}
