"use strict";
/** What all pages are made of. */
const blocks = (() => {
  const SVG = "http://www.w3.org/2000/svg";
  const root = document.documentElement;

  // Recorded values reach the page only as text through these two functions, never as markup.
  function el(tag, attributes, ...children) {
    return fill(document.createElement(tag), attributes, children);
  }
  function svg(tag, attributes, ...children) {
    return fill(document.createElementNS(SVG, tag), attributes, children);
  }
  function fill(node, attributes, children) {
    for (const [name, value] of Object.entries(attributes || {})) {
      if (value !== null && value !== undefined && value !== false) node.setAttribute(name, value === true ? "" : value);
    }
    for (const child of children.flat(Infinity)) {
      if (child !== null && child !== undefined) node.append(child);
    }
    return node;
  }
  const byId = (id) => document.getElementById(id);
  const color = (name) => getComputedStyle(root).getPropertyValue("--" + name).trim();
  const count = (n) => n.toLocaleString("en-US");
  const plural = (n, one, many) => count(n) + " " + (n === 1 ? one : many || one + "s");
  /** Never cuts a surrogate pair in half. */
  const clip = (text, length) => (text.length <= length ? text : text.slice(0, Math.max(1, length - 1)).replace(/[\uD800-\uDBFF]$/, "") + "…");
  function span(nanos) {
    if (nanos >= 600e9) return Math.floor(nanos / 60e9) + " min " + Math.round(nanos % 60e9 / 1e9) + " s";
    const [name, size] = nanos >= 1e9 ? ["s", 1e9] : nanos >= 1e6 ? ["ms", 1e6] : nanos >= 1e3 ? ["µs", 1e3] : ["ns", 1];
    const value = nanos / size;
    return (value >= 100 || size === 1 ? value.toFixed(0) : value >= 10 ? value.toFixed(1) : value.toFixed(2)) + " " + name;
  }

  // ---------------------------------------------------------------- tooltip
  const tip = /** @type {HTMLElement} */ (document.querySelector("body > #tip"));
  function showTip(event, lines) {
    tip.replaceChildren(el("b", {}, lines[0]), ...lines.slice(1).filter(Boolean).map((line) => el("div", {}, line)));
    tip.hidden = false;
    const box = tip.getBoundingClientRect();
    tip.style.left = Math.max(4, Math.min(innerWidth - box.width - 8, event.clientX + 14)) + "px";
    tip.style.top = (event.clientY + 18 + box.height > innerHeight ? event.clientY - box.height - 12 : event.clientY + 18) + "px";
  }
  function hideTip() { tip.hidden = true; }
  /** Calls `show` while the mouse is over a node, and when a finger taps it. The tooltip of a tap stays until the next touch. */
  function onHover(node, show) {
    node.addEventListener("pointermove", (event) => { if (event.pointerType !== "touch") show(event); });
    node.addEventListener("pointerup", (event) => { if (event.pointerType === "touch") show(event); });
    node.addEventListener("pointerleave", (event) => { if (event.pointerType !== "touch") hideTip(); });
    return node;
  }
  addEventListener("pointerdown", hideTip);
  const withTip = (node, lines) => onHover(node, (event) => showTip(event, lines));

  // ---------------------------------------------------------------- tables and badges
  const BADGES = { valid: "✓ valid", violated: "✕ violated", undecided: "? undecided" };
  function badge(state) {
    return el("span", { class: "badge " + state }, BADGES[state] || state);
  }
  function pairs(entries) {
    return el("dl", { class: "pairs" }, entries.flatMap(([name, value]) => [el("dt", {}, name), el("dd", {}, value)]));
  }
  /** On a narrow screen, a wide table stacks the cells of each row, each with its heading. */
  function table(caption, head, rows, classes = []) {
    return el("div", { class: rows.length > 16 ? "scroll tall" : "scroll", tabindex: rows.length > 16 ? 0 : null }, el("table", { class: head.length > 3 && "stacks" }, caption && el("caption", {}, caption),
      el("thead", {}, el("tr", {}, head.map((h, i) => el("th", { scope: "col", class: classes[i] }, h)))),
      el("tbody", {}, rows.map((row) => el("tr", {}, row.map((cell, i) => el("td", { class: classes[i], "data-head": head[i] }, cell)))))));
  }

  // ---------------------------------------------------------------- commands and files
  /** The parts of a command line. A browser would break a line after the hyphens of an option, so each option and its value are one box. */
  const commandParts = (text) => text.split(/(--[\w-]+(?: [^-\s]\S*)?)/).map((part, i) => (i % 2 ? el("span", { class: "option" }, part) : part));
  function command(text) {
    const line = el("pre", {}, commandParts(text)), copy = el("button", { type: "button" }, "Copy");
    copy.addEventListener("click", () => {
      // Where a page may not write to the clipboard, the selection remains.
      getSelection().selectAllChildren(line);
      navigator.clipboard?.writeText(text).then(() => { copy.textContent = "Copied"; }, () => {});
    });
    return el("div", { class: "command" }, line, copy);
  }
  /** The commands that a reader may run next; see NextStep.java. */
  function nextSteps(steps) {
    return el("dl", { class: "next", hidden: !steps.length }, steps.flatMap((step) => [el("dt", {}, step.purpose), el("dd", {}, command(step.command))]));
  }
  /** Shows `fallback`, until it turns out that the raw files in `directory` are there; see RawFiles.java. */
  function ifRawFiles(directory, links, fallback = "") {
    const place = document.createTextNode(fallback);
    Object.assign(new Image(), { onload: () => place.replaceWith(links), src: directory + "present.svg" });
    return place;
  }

  // ---------------------------------------------------------------- line charts
  /** The powers of ten between two values, and values between them if there is room. */
  function decades(least, most) {
    const found = [];
    const factors = most / least > 300 ? [1] : most / least > 30 ? [1, 3] : [1, 2, 5];
    for (let e = Math.floor(Math.log10(least)); e <= Math.ceil(Math.log10(most)); e++) {
      for (const f of factors) if (f * 10 ** e >= least && f * 10 ** e <= most) found.push(f * 10 ** e);
    }
    return found;
  }
  /**
   * A line chart that fills its stage. Each set has a label, an ink, a width, a dash (null: only points) and a value, or null, at each of the `xs`.
   * `ticks(from, to, width)` gives pairs of a position and its text, `at(x)` the heading of the tooltip, and `under(plot)` draws behind the lines.
   */
  function chart(stage, title, xs, sets, { log = false, format, ticks, at, gutter, right = 14, under = () => {} }) {
    const none = () => null;
    const size = () => ({ width: Math.max(120, stage.clientWidth), height: Math.max(100, stage.clientHeight) });
    const axis = { stroke: () => color("muted"), grid: { stroke: () => color("grid"), width: 1 }, ticks: { show: false }, border: { show: true, stroke: () => color("line"), width: 1 } };
    let shown = [];
    const plot = new globalThis.uPlot({
      ...size(), padding: [6, right, 0, 0], legend: { show: false },
      cursor: { y: false, drag: { x: false, y: false }, bind: { mousedown: none, mouseup: none, click: none, dblclick: none } },
      scales: {
        x: { time: false, range: (u, from, to) => [from, to > from ? to : from + 1] },
        y: log ? { distr: 3, range: (u, least, most) => (least ? [least * 0.8, most * 1.25] : [1, 10]) } : { range: (u, least, most) => [0, (most || 1) * 1.06] },
      },
      axes: [
        { ...axis, size: 26, splits: (u, i, from, to) => { shown = ticks(from, to, u.bbox.width / devicePixelRatio); return shown.map(([x]) => x); }, values: () => shown.map(([, text]) => text) },
        { ...axis, size: gutter, space: 34, values: (u, splits) => splits.map(format), ...(log ? { splits: (u, i, least, most) => decades(least, most), filter: (u, splits) => splits } : {}) },
      ],
      series: [{}, ...sets.map((set) => ({
        stroke: () => color(set.ink), width: set.width, dash: set.dash || [], ...(set.dash === null ? { paths: none } : {}),
        points: { show: set.dash === null || Boolean(set.dots), size: 5, width: 1.5, stroke: () => color(set.ink), fill: () => color("surface") },
      }))],
      hooks: { drawClear: [under] },
    }, [xs, ...sets.map((set) => set.values.map((y) => (log && !(y > 0) ? null : y)))], stage);
    plot.root.setAttribute("role", "img");
    plot.root.setAttribute("aria-label", title);
    onHover(plot.over, (event) => {
      const i = plot.posToIdx(event.clientX - plot.over.getBoundingClientRect().left);
      const values = sets.filter((set) => set.values[i] !== null && set.values[i] !== undefined).map((set) => set.label + ": " + format(set.values[i]));
      if (values.length) showTip(event, [at(xs[i], i), ...values]); else hideTip();
    });
    return {
      show(from, to) {
        plot.setSize(size());
        plot.setScale("x", { min: from, max: to });
      },
    };
  }
  /** The marks that a legend shows: pairs of a function that draws into a picture, or null, and a text. */
  function legend(parts) {
    return el("div", { class: "legend" }, parts.filter(Boolean).map(([draw, text]) => el("span", {}, draw && sample(draw), text)));
  }
  function sample(draw) {
    const picture = svg("svg", { width: 26, height: 12, "aria-hidden": "true" });
    draw(picture);
    return picture;
  }
  const legendOf = (set) => [(picture) => picture.append(set.dash === null
    ? svg("circle", { cx: 13, cy: 6, r: 3, fill: "none", stroke: color(set.ink), "stroke-width": 1.5 })
    : svg("line", { x1: 1, x2: 25, y1: 6, y2: 6, stroke: color(set.ink), "stroke-width": 2, "stroke-dasharray": set.dash.join(" ") || null })), set.label];

  // ---------------------------------------------------------------- dark or light
  /** A browser may refuse its storage to a page that was opened from disk. The choice then lasts for one page. */
  function withStorage(use) {
    try { use(localStorage); } catch (refused) { if (!(refused instanceof DOMException)) throw refused; }
  }
  const THEME = "ordeal-theme";
  withStorage((storage) => { if (storage.getItem(THEME)) root.dataset.theme = storage.getItem(THEME); });
  /** Shows the button that changes between dark and light; pictures must be drawn again after that. */
  function theme(redraw) {
    const button = byId("theme");
    button.hidden = false;
    button.addEventListener("click", () => {
      const dark = root.dataset.theme ? root.dataset.theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
      root.dataset.theme = dark ? "light" : "dark";
      withStorage((storage) => storage.setItem(THEME, root.dataset.theme));
      redraw();
    });
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", redraw);
  }

  return { root, el, svg, byId, color, count, plural, clip, span, showTip, hideTip, onHover, withTip, badge, pairs, table, command, nextSteps, commandParts, ifRawFiles, chart, legend, legendOf, sample, theme };
})();
