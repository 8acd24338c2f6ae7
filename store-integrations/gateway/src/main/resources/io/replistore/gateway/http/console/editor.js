// Edits the values of a configuration, and shows the difference. Values are in Base64, or masked.

import { bytesOf, el, line, textOf, visible } from "./text.js";
import { MASK, label, note, table } from "./widgets.js";

/** A whole value with its white space, because the difference may be anywhere in it. */
function side(value, absent) {
  if (!value) {
    return note(value === undefined ? absent : "empty");
  }
  return el("code", {}, value === MASK ? MASK : visible(textOf(atob(value)) ?? line(atob(value))));
}

export const settingName = name => el("code", {}, label(name));

const EDITS = table(
  ["Name", ({ name }) => settingName(name)],
  ["Now", ({ before }) => side(before, "unset")],
  ["Afterwards", ({ after }) => side(after, "deleted")],
);

export const difference = edits => (edits.length > 0 ? EDITS(edits) : note("No value differs from the current ones."));

/** What an empty field stands for. */
function placeholderOf({ name, value, defaultValue }, text) {
  if (name && value === undefined) {
    return defaultValue === undefined ? "not set" : `default: ${defaultValue === MASK ? MASK : line(atob(defaultValue), 200) || "empty"}`;
  }
  return text === undefined && `${value === MASK ? MASK : "binary"} (unchanged)`;
}

/** The controls for a name that is stored or read, or without one for a new value. */
function row(setting = {}) {
  const { name, type, value } = setting;
  const typed = { autocapitalize: "off", autocomplete: "off", spellcheck: "false" };
  const text = value === MASK ? undefined : textOf(atob(value ?? ""));
  const placeholder = placeholderOf(setting, text);
  const title = name ? el("div", {}, settingName(name), type && el("small", {}, label(type))) : el("input", { ...typed, placeholder: "Name", "aria-label": "Name" });
  const field = el("textarea", { ...typed, rows: 1, placeholder, "aria-label": name ?? "Value" }, text);
  const remove = el("input", { type: "checkbox", disabled: Boolean(name) && value === undefined, "aria-label": `Delete ${name ?? "this value"}`, onchange: () => (field.disabled = remove.checked) });
  const initial = field.value; // The browser has normalized its line breaks.
  return {
    element: el("div", { class: "setting" }, title, field, el("label", {}, remove, "Delete")),
    /** No edit, or one as `[name, text]`, with null for a delete. */
    edits() {
      if (remove.checked) {
        return name ? [[name, null]] : [];
      }
      return field.value !== initial || title.value ? [[name ?? title.value.trim(), field.value]] : [];
    },
  };
}

/** Resolves with the outcome of `confirm`, or with undefined if the user cancels. A failure keeps the edits. */
export function editValues(title, values, confirm) {
  return new Promise(resolve => {
    const stored = new Map(values.map(({ name, value }) => [name, value]));
    const rows = values.map(row);
    const list = el("div", { class: "scroll" }, rows.map(each => each.element));
    const hint = values.some(({ value }) => value === MASK) && el("small", {}, "To empty a masked value, close this dialog and select “Reveal values” first.");
    const problem = el("p", { class: "problem", role: "alert" });
    const button = (text, onclick) => el("button", { type: "button", onclick }, text);
    const actions = el("div", { class: "actions" }, button("Add value", add), button("Close", () => end()), button("Review", review));
    const dialog = el("dialog", { class: "confirm large", "aria-label": title, onclose: () => end() }, el("h1", {}, title), list, hint, problem, actions);

    function end(outcome) {
      dialog.remove();
      resolve(outcome);
    }

    function add() {
      rows.push(row());
      list.appendChild(rows.at(-1).element).firstChild.focus();
    }

    async function review() {
      const edits = rows.flatMap(each => each.edits());
      const names = new Set(edits.map(([name]) => name).filter(Boolean));
      problem.textContent = edits.length === 0 ? "No value was edited." : names.size < edits.length ? "Each value needs a name of its own." : "";
      if (problem.textContent) {
        return;
      }
      const details = difference(edits.map(([name, text]) => ({ name, before: stored.get(name), after: text === null ? undefined : btoa(bytesOf(text)) })));
      const outcome = await confirm({ body: JSON.stringify(Object.fromEntries(edits)), details });
      if (outcome) {
        end(outcome);
      }
    }

    document.body.append(dialog);
    dialog.showModal();
  });
}
