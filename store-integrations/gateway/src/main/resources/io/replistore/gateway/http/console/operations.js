// Confirms an operation, and runs it.

import { admin } from "./api.js";
import { el } from "./text.js";

const ABORTED = 10;
const UNAVAILABLE = 14;
const STALE = "the configuration has changed since these values were read. Nothing was written. Cancel, and start again from the current values";

/** Resolves with `outcome(result)`, or with undefined if the user cancels. */
export function operate({ name, parameters, body, label, question, effect, details, outcome }, common) {
  return new Promise(resolve => {
    const problem = el("p", { class: "problem", role: "alert" });
    const cancel = el("button", { type: "button", autofocus: true, onclick: () => dialog.close() }, "Cancel");
    const confirm = el("button", { type: "button", class: "danger", onclick: run }, label);
    const dialog = el(
      "dialog",
      // A request that was sent cannot be cancelled.
      { class: details ? "confirm large" : "confirm", "aria-label": question, oncancel: event => cancel.disabled && event.preventDefault(), onclose: () => end() },
      el("h1", {}, question),
      el("p", {}, effect),
      details,
      problem,
      el("div", { class: "actions" }, cancel, confirm),
    );

    function end(text) {
      dialog.remove();
      resolve(text);
    }

    async function run() {
      cancel.disabled = confirm.disabled = true;
      try {
        const { result, warnings = [] } = await admin(name, { ...common, ...parameters }, "POST", body);
        end([outcome(result), ...warnings.map(text => `Warning: ${text}.`)].join("\n"));
        dispatchEvent(new Event("operation"));
      } catch (failure) {
        const isStale = failure.code === ABORTED && parameters.seen !== undefined;
        problem.textContent = failure.code === UNAVAILABLE
          ? `The outcome is unknown: ${failure.message}. It is safe to retry.`
          : `Failed: ${isStale ? STALE : failure.message}.`;
        cancel.disabled = false;
        confirm.disabled = isStale;
      }
    }

    document.body.append(dialog);
    dialog.showModal();
  });
}
