// Small charts of the last minutes. A value that is null leaves a gap.

import { el } from "./text.js";

const WIDTH = 240;
const HEIGHT = 56;

/** A member that just started has few samples; they do not fill the width. */
const SAMPLES_MIN = 24;

const TIME = new Intl.DateTimeFormat([], { timeStyle: "medium" });

function svg(tag, attributes) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) {
    element.setAttribute(name, value);
  }
  return element;
}

/** A chart whose values are formatted by `format`. */
export function chart(title, format) {
  const line = svg("path", { class: "line" });
  const area = svg("path", { class: "area" });
  const marker = svg("path", { class: "marker" });
  const picture = svg("svg", { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: "none", role: "img" });
  picture.append(area, line, marker);
  const value = el("strong");
  const note = el("small");
  const element = el("figure", { class: "chart" }, el("figcaption", {}, title), value, note, picture);

  let values = [];
  let seconds = 5;
  let pointed; // The pointer position, as a fraction of the width.

  const span = () => Math.max(SAMPLES_MIN, values.length);
  const x = index => ((index + span() - values.length) / (span() - 1)) * WIDTH;
  const shown = at => (at === null || at === undefined ? "–" : format(at));

  function describe() {
    const index = pointed === undefined ? -1 : Math.round(pointed * (span() - 1)) - span() + values.length;
    const isPointed = index >= 0 && index < values.length;
    const peak = Math.max(0, ...values);
    value.textContent = shown(isPointed ? values[index] : values.at(-1));
    note.textContent = isPointed
      ? `at ${TIME.format(Date.now() - (values.length - 1 - index) * seconds * 1000)}`
      : values.length === 0 ? "no data yet"
      : peak > values.at(-1) ? `peak ${format(peak)}` : "";
    marker.setAttribute("d", isPointed ? `M${x(index)} 0V${HEIGHT}` : "");
    picture.setAttribute("aria-label", `${title}: now ${shown(values.at(-1))}, peak ${format(peak)}`);
  }

  picture.addEventListener("pointermove", event => {
    const box = picture.getBoundingClientRect();
    pointed = (event.clientX - box.left) / box.width;
    describe();
  });
  picture.addEventListener("pointerleave", () => {
    pointed = undefined;
    describe();
  });

  function update(next, everySeconds) {
    values = next;
    seconds = everySeconds;
    const scale = (HEIGHT - 4) / (Math.max(...values, 0) || 1);
    const y = at => HEIGHT - 1 - at * scale;
    let path = "";
    let fill = "";
    values.forEach((at, index) => {
      if (at === null) {
        return;
      }
      const isFirst = index === 0 || values[index - 1] === null;
      const isLast = index === values.length - 1 || values[index + 1] === null;
      const point = `${x(index).toFixed(1)} ${y(at).toFixed(1)}`;
      // A line of no length is a dot.
      path += isFirst ? `M${point}h0` : `L${point}`;
      fill += (isFirst ? `M${x(index).toFixed(1)} ${HEIGHT}` : "") + `L${point}`;
      fill += isLast ? `V${HEIGHT}Z` : "";
    });
    line.setAttribute("d", path);
    area.setAttribute("d", fill);
    describe();
  }

  return { element, update };
}
