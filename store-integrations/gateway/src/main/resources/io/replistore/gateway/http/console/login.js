// Asks for a name and a password.

import { el } from "./text.js";

/** Resolves when `authenticate(name, password)` has succeeded. */
export function login(authenticate) {
  return new Promise(resolve => {
    const name = el("input", { name: "name", autocomplete: "username", autocapitalize: "off", spellcheck: "false", required: true });
    const password = el("input", { name: "password", type: "password", autocomplete: "current-password", required: true });
    const problem = el("p", { class: "problem", role: "alert" });
    const button = el("button", {}, "Log in");
    const form = el(
      "form",
      { onsubmit: submit },
      el("h1", {}, "Log in"),
      el("p", { class: "note" }, "Authentication is enabled. Use the same credentials as for etcdctl."),
      el("label", {}, "User name", name),
      el("label", {}, "Password", password),
      problem,
      button,
    );
    // Nothing is visible without a login, so the dialog cannot be dismissed.
    const dialog = el("dialog", { class: "login", onclose: () => dialog.isConnected && dialog.showModal() }, form);

    async function submit(event) {
      event.preventDefault();
      button.disabled = true;
      problem.textContent = "";
      try {
        await authenticate(name.value, password.value);
        dialog.remove();
        resolve();
      } catch (failure) {
        problem.textContent = failure.message;
        button.disabled = false;
        password.select();
      }
    }

    document.body.append(dialog);
    dialog.showModal();
    name.focus();
  });
}
