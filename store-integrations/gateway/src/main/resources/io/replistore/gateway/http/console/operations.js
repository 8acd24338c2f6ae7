// Confirms an operation, and runs it.

import { admin } from "./api.js";
import { el } from "./text.js";

const UNAVAILABLE = 14;

/** Resolves with `outcome(result)`, or with undefined if the user cancels. */
export function operate({ name, parameters, label, question, effect, outcome }, common) {
  return new Promise(resolve => {
    const problem = el("p", { class: "problem", role: "alert" });
    const cancel = el("button", { type: "button", autofocus: true, onclick: () => dialog.close() }, "Cancel");
    const confirm = el("button", { type: "button", class: "danger", onclick: run }, label);
    const dialog = el(
      "dialog",
      // A request that was sent cannot be cancelled.
      { class: "confirm", "aria-label": question, oncancel: event => cancel.disabled && event.preventDefault(), onclose: () => end() },
      el("h1", {}, question),
      el("p", {}, effect),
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
        end(outcome((await admin(name, { ...common, ...parameters }, "POST")).result));
        dispatchEvent(new Event("operation"));
      } catch (failure) {
        problem.textContent = failure.code === UNAVAILABLE
          ? `The outcome is unknown: ${failure.message}. It is safe to retry.`
          : `Failed: ${failure.message}.`;
        cancel.disabled = confirm.disabled = false;
      }
    }

    document.body.append(dialog);
    dialog.showModal();
  });
}
