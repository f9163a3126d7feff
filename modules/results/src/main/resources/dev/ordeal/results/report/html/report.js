/// <reference path="../../page/blocks.js" />
/// <reference path="view-address.js" />
"use strict";
/** What the sections of a report share: the run, building blocks, and the time that is shown. */
const page = (() => {
  const run = JSON.parse(document.querySelector("body > #data").textContent);
  const { root, el, svg, byId, color, count, plural, clip, showTip, hideTip, withTip, badge, pairs, table, sample } = blocks;
  const template = (id) => /** @type {HTMLTemplateElement} */ (byId(id));

  // ---------------------------------------------------------------- the width of texts
  const pen = document.createElement("canvas").getContext("2d"), { fontFamily } = getComputedStyle(document.body);
  function widthOf(text, size, weight = 400) {
    pen.font = weight + " " + size + "px " + fontFamily;
    return pen.measureText(text).width;
  }
  /** As much of a text as fits. */
  function fit(text, width, size, weight) {
    if (widthOf(text, size, weight) <= width) return text;
    let low = 1, high = text.length;
    while (low < high) { const mid = (low + high + 1) >> 1; if (widthOf(text.slice(0, mid) + "…", size, weight) <= width) low = mid; else high = mid - 1; }
    return clip(text, Math.min(low + 1, text.length - 1));
  }

  // ---------------------------------------------------------------- time
  const end = Math.max(1, run.endNanos);
  /** Charts leave out the start of the nodes, unless the reader zooms out. */
  const begin = Math.min(run.beginNanos, end - 1);
  /** @type {[string, number]} its name, and its size in nanoseconds */
  const unit = !run.timed ? ["", 1] : end >= 1e9 ? ["s", 1e9] : end >= 1e6 ? ["ms", 1e6] : end >= 1e3 ? ["µs", 1e3] : ["ns", 1];
  function at(nanos, digits = unit[1] === 1 ? 0 : 3) {
    return run.timed ? (nanos / unit[1]).toFixed(digits) + " " + unit[0] : "event " + nanos.toFixed(0);
  }
  const span = (nanos) => (run.timed ? blocks.span(nanos) : plural(Math.round(nanos), "event"));
  /** Round times for an axis of this width in pixels, each with its text. There are at least two. */
  function ticks(from, to, width) {
    const rough = (to - from) / Math.max(5, width / 90);
    const power = 10 ** Math.floor(Math.log10(rough));
    const step = [1, 2, 5, 10].map((m) => m * power).find((s) => s >= rough);
    const digits = Math.max(0, -Math.floor(Math.log10(step / unit[1]) + 1e-9));
    const found = [];
    for (let i = Math.ceil(from / step); i * step <= to; i++) found.push([i * step, (i * step / unit[1]).toFixed(digits)]);
    return found;
  }

  // ---------------------------------------------------------------- operations
  const OK = 0, FAILED = 1, UNKNOWN = 2;
  const { OUTCOMES } = RowFilter;
  const OUTCOME_WORDS = ["ok", "failed: certainly had no effect", "unknown: may have happened, or may yet"];
  const store = new OperationStore(run, run.totals.operations, () => template("all-operations").content.textContent);
  const operations = store.initial;
  const byIndex = new Map(operations.map((o) => [o.index, o]));
  /** For each lane, the name of its client. The lanes of a history without a run are shared by unrelated processes, and have none. */
  const clients = run.lanes.map((label) => /^client \d+/.exec(label)?.[0]);
  /** Returns `process 36 (client 21)`, so that a reader finds the lane of an operation. */
  const describeCaller = (o) => o.process + (clients[o.lane] && clients[o.lane] !== o.process ? ` (${clients[o.lane]})` : "");
  const filter = new RowFilter(store, (o) => [o.what, describeRoute(o), o.error].join(" "));

  const evidence = [];
  for (const finding of run.findings) {
    for (const one of finding.evidence) {
      one.finding = finding;
      one.core = one.operations.map((index) => byIndex.get(index)).filter(Boolean);
      const times = one.core.flatMap((o) => (o.ended === null ? [o.invoked] : [o.invoked, o.ended])).concat(one.times || []);
      one.from = times.length ? Math.min(...times) : null;
      one.to = times.length ? Math.max(...times) : null;
      evidence.push(one);
    }
  }
  const violated = evidence.filter((one) => one.finding.state === "violated");
  violated.concat(evidence.filter((one) => one.finding.state !== "violated")).forEach((one, i) => { one.number = i + 1; });
  const incidents = run.disturbances.filter((disturbance) => disturbance.kind === "incident");
  const core = new Set(evidence.flatMap((e) => e.core));

  // ---------------------------------------------------------------- tooltip
  function describeRoute(o) {
    return describeCaller(o) + (o.node ? ", through " + o.node : "") + (o.answerer ? ", answered by " + o.answerer : "");
  }
  function describe(o) {
    return [
      o.what,
      describeRoute(o),
      "called " + at(o.invoked) + (o.completed === null ? ", and the record has no end of it" : `, ${o.outcome === UNKNOWN ? "ended" : "answered"} ${at(o.completed)} (${span(o.completed - o.invoked)})`),
      OUTCOME_WORDS[o.outcome] + (o.error ? ": " + o.error : ""),
      o.place ? "in the order of its key it is number " + count(o.place) + "; the state after it: " + o.state : null,
      "operation " + OperationStore.nameOf(o) + (o.line ? ", called in line " + o.line + " of the history" : ""),
    ];
  }

  // ---------------------------------------------------------------- patterns, for readers who do not see the colours
  let made = 0;
  /** An id that the page does not have yet. */
  const fresh = (prefix) => prefix + made++;
  function hatch(target, ink, angle = 45, gap = 6) {
    const id = fresh("hatch");
    target.append(svg("defs", {}, svg("pattern", { id, width: gap, height: gap, patternUnits: "userSpaceOnUse", patternTransform: "rotate(" + angle + ")" },
      svg("line", { x1: 0, y1: 0, x2: 0, y2: gap, stroke: ink, "stroke-width": 2 }))));
    return "url(#" + id + ")";
  }
  function fade(target, ink) {
    const id = fresh("fade");
    target.append(svg("defs", {}, svg("linearGradient", { id },
      svg("stop", { offset: 0, "stop-color": ink, "stop-opacity": 0.95 }), svg("stop", { offset: 1, "stop-color": ink, "stop-opacity": 0.05 }))));
    return "url(#" + id + ")";
  }
  const sampleBar = (kind) => sample((s) => outcomeBar(s, kind, 1, 2, 24, 8));
  function outcomeBar(target, outcome, x, y, width, height) {
    const ink = color(OUTCOMES[outcome]);
    const paint = outcome === OK ? ink : outcome === FAILED ? hatch(target, ink) : fade(target, ink);
    const bar = svg("rect", { x, y, width, height, rx: Math.min(3, height / 3), fill: paint, stroke: outcome === UNKNOWN ? "none" : ink });
    target.append(bar);
    if (outcome === UNKNOWN) target.append(svg("line", { x1: x, x2: x, y1: y, y2: y + height, stroke: ink, "stroke-width": 2 }));
    return bar;
  }

  // ---------------------------------------------------------------- header
  /** Breadcrumbs lead up from `runs/NAME`. The link `latest` is one level higher, and a run that was copied elsewhere has nothing above it. */
  function correctBreadcrumbs() {
    if (/\/runs\/[^/]+\/[^/]*$/.test(location.pathname)) return;
    if (!/\/latest\/[^/]*$/.test(location.pathname)) document.querySelector(".crumbs")?.remove();
    for (const link of document.querySelectorAll(".crumbs a")) link.setAttribute("href", link.getAttribute("href").replace("../", ""));
  }
  (() => {
    if (filter.hasTransactions) byId("find")?.setAttribute("placeholder", "Search: T12, key 3, failed");
    byId("sentence").classList.toggle("long", byId("sentence").textContent.length > 160);
    const t = run.totals;
    const tiles = [
      ["Operations", count(t.operations), null],
      ["ok", count(t.ok), share(t.ok)], ["failed", count(t.failed), share(t.failed)], ["unknown", count(t.unknown), share(t.unknown)],
      ["Length", span(run.endNanos), null],
    ];
    if (run.strikes.length) {
      tiles.push(["Faults that took effect", t.effective + " of " + t.strikes, t.forProbes ? `(${t.forProbes} added by Ordeal)` : null]);
    }
    if (t.p50Nanos !== null) tiles.push(["Latency p50 · p99 (ok)", span(t.p50Nanos) + " · " + span(t.p99Nanos), null]);
    function share(n) { return t.operations && n ? (100 * n / t.operations).toFixed(n === t.operations ? 0 : 1) + " %" : null; }
    byId("tiles").append(...tiles.map(([name, value, more]) => el("div", {}, el("dt", {}, name), el("dd", {}, value, more && el("small", {}, " " + more)))));
    blocks.theme(() => drawAll());
    byId("raw")?.after(blocks.ifRawFiles("nodes/", template("raw").content));
    document.querySelector(".banner").after(blocks.nextSteps(run.nextSteps));
    correctBreadcrumbs();
    if (!byId("evidence")) document.querySelector(".skip").remove();
    // The first screen belongs to the cause and the evidence.
    if (byId("cause")) (byId("node-lines") || byId("evidence")).after(byId("tiles"));
    const notes = run.notes.map((note) => el("p", { class: byId("cause") ? "hint" : "notice" }, note));
    (document.querySelector("#requests .body") || document.querySelector("#cause .body") || byId("tiles")).after(...notes);
  })();

  // ---------------------------------------------------------------- one view of time, shared by all panels
  const pictures = [];
  const view = { from: begin, to: end };
  const redraws = [];
  const choice = { operation: null };
  /** The view that the page opens with. */
  const opening = { from: begin, to: end, onlyEvidence: false };
  function showOpeningView() {
    choice.operation = null;
    view.from = opening.from;
    view.to = opening.to;
    filter.onlyEvidence = opening.onlyEvidence;
    drawView();
  }
  /** Whether a time overlaps the view. The whole run includes the start of the nodes, which the charts leave out. */
  const overlapsView = (from, to) => (to >= view.from || view.from === begin) && (from <= view.to || view.to === end);
  /** Shows the time of an operation, and what belongs to it. */
  function choose(operation) {
    const pad = (operation.until - operation.invoked) * 0.05;
    filter.onlyEvidence = false;
    showTime(operation.invoked - pad, operation.until + pad, operation);
  }
  /** Shows about this time, with round ends that make a short address. */
  function setView(from, to) {
    const step = 10 ** Math.max(0, Math.floor(Math.log10((to - from) / 1000)));
    filter.onlyEvidence = false;
    showTime(from === begin ? from : Math.round(from / step) * step, to === end ? to : Math.round(to / step) * step);
  }
  /** The same for a time that the reader has pointed at, from which Back leads to the view before. */
  function zoomTo(from, to) {
    address.remember();
    setView(from, to);
  }
  function zoomToEvidence(one) {
    const pad = Math.max((one.to - one.from) * 0.3, end * 0.001);
    zoomTo(one.from - pad, one.to + pad);
  }
  function showTime(from, to, operation = null) {
    choice.operation = operation;
    const least = Math.min(end, Math.max(unit[1] === 1 ? 4 : 1000, end / 5e6));
    if (to - from < least) { const mid = (from + to) / 2; from = mid - least / 2; to = mid + least / 2; }
    view.from = Math.floor(Math.max(0, Math.min(from, end - least)));
    view.to = Math.ceil(Math.min(end, Math.max(to, least)));
    changeView();
  }
  /** Follows each change that the reader makes. From then on, counts and charts need all operations of a long history. */
  function changeView() {
    viewAddress.write();
    if (store.canUnpack()) store.unpack().then(drawView);
    drawView();
  }
  /** The time of a strike, with a little of what came before and after it. */
  function timeAround(strike) {
    const pad = Math.max((strike.to - strike.from) * 0.25, Math.min(end / 50, 1e8));
    return [Math.max(0, strike.from - pad), strike.to + pad];
  }
  function linkToStrike(strike) {
    const [from, to] = timeAround(strike);
    return viewAddress.linkToTime(from, to);
  }
  const viewAddress = new ViewAddress({ run, view, choice, filter, store, showTime, choose, showOpeningView });
  let pending = false;
  function drawView() {
    if (pending) return;
    pending = true;
    requestAnimationFrame(() => { pending = false; for (const redraw of redraws) redraw(); });
  }
  function drawAll() {
    for (const draw of pictures) draw();
    for (const redraw of redraws) redraw(true);
  }
  const gutter = () => (innerWidth < 720 ? 78 : 118);
  const RIGHT = 14;
  function scale(width) {
    const left = gutter(), usable = width - left - RIGHT;
    const to = (t) => left + (t - view.from) / (view.to - view.from) * usable;
    to.time = (px) => view.from + (px - left) / usable * (view.to - view.from);
    to.left = left;
    to.right = left + usable;
    return to;
  }
  function zoomable(stage) {
    let start = null, mark = null;
    stage.addEventListener("pointerdown", (event) => {
      if (event.button !== 0 || event.pointerType === "touch") return;
      start = event.clientX;
      stage.setPointerCapture(event.pointerId);
    });
    stage.addEventListener("pointermove", (event) => {
      if (start === null || Math.abs(event.clientX - start) < 4) return;
      hideTip();
      if (!mark) stage.append(mark = el("div", { class: "selection" }));
      const box = stage.getBoundingClientRect();
      mark.style.left = Math.min(start, event.clientX) - box.left + "px";
      mark.style.width = Math.abs(event.clientX - start) + "px";
    });
    stage.addEventListener("pointerup", (event) => {
      if (event.pointerType === "touch") stage.dispatchEvent(new MouseEvent("pick", event));
      if (start === null) return;
      const box = stage.getBoundingClientRect(), x = scale(box.width);
      const a = x.time(Math.min(start, event.clientX) - box.left), b = x.time(Math.max(start, event.clientX) - box.left);
      const dragged = mark !== null;
      start = null;
      if (mark) { mark.remove(); mark = null; }
      if (dragged) zoomTo(a, b);
      else stage.dispatchEvent(new MouseEvent("pick", event));
    });
    stage.addEventListener("dblclick", () => setView(begin, end));
    return stage;
  }

  function strikeWords(s) {
    return s.fault + (s.where ? " (" + s.where + ")" : "") + ": " + s.effect;
  }
  function strikeTip(s) {
    return [`${s.label}, ${s.fault}`, s.where, s.skipped ? "skipped: " + s.skipped : `from ${at(s.from)} to ${at(s.to)} (${span(s.to - s.from)}), and ${s.ending}`,
      s.effective === true ? "its effect was confirmed" : s.effective === false ? "Ordeal measured no effect" : "its effect was not measured", ...s.evidence.slice(0, 3)];
  }
  const LABEL_CHARACTER_WIDTH = 7.5, LABEL_WIDTH = "✕ evidence 10 and 15 more".length * LABEL_CHARACTER_WIDTH;
  function violations(target, x, height) {
    const marks = evidence.filter((one) => one.from !== null && one.finding.state === "violated")
      .map((one) => ({ px: x(one.to), first: one.number, others: 0 }))
      .filter((m) => m.px >= x.left && m.px <= x.right)
      .sort((m, n) => m.px - n.px);
    const labels = [];
    for (const m of marks) {
      target.append(svg("line", { x1: m.px, x2: m.px, y1: 13, y2: height, stroke: color("violated"), "stroke-width": 1.5, "stroke-dasharray": "5 3", "pointer-events": "none" }));
      const before = labels[labels.length - 1];
      // Overlapping labels are merged. One near the right edge is moved to the left, so it needs twice the distance.
      if (before && m.px - before.px < (m.px > x.right - LABEL_WIDTH ? 2 : 1) * LABEL_WIDTH) { before.first = Math.min(before.first, m.first); before.others++; }
      else labels.push(m);
    }
    for (const m of labels) {
      const text = "✕ evidence " + m.first + (m.others ? " and " + m.others + " more" : "");
      const left = Math.max(x.left, Math.min(m.px + 4, x.right - text.length * LABEL_CHARACTER_WIDTH));
      target.append(svg("text", { x: left, y: 12, "font-size": 11.5, "font-weight": 700, style: "fill:" + color("violated") }, text));
    }
  }
  function axis(target, x, y, height) {
    for (const [t, text] of ticks(view.from, view.to, x.right - x.left)) {
      target.prepend(svg("line", { x1: x(t), x2: x(t), y1: 16, y2: y, stroke: color("grid") }));
      target.append(svg("text", { class: "small", x: x(t), y: y + 15, "text-anchor": "middle" }, text + " " + unit[0]));
    }
  }

  // ---------------------------------------------------------------- toolbar and minimap
  function showSearchBox() {
    const box = /** @type {HTMLInputElement} */ (byId("find"));
    const search = (text) => {
      filter.text = text;
      filter.onlyEvidence = false;
      showTime(view.from, view.to);
    };
    box.addEventListener("input", () => search(box.value));
    addEventListener("keydown", (event) => {
      if (event.key === "Escape") {
        if (event.target === box) search(""); else setView(begin, end);
      }
      if (event.key === "Enter" && event.target === box && filter.findOperations().length === 1) location.hash = "operation-" + filter.findOperations()[0].index;
      if (event.key === "/" && event.target !== box && !event.ctrlKey && !event.metaKey) {
        event.preventDefault();
        box.focus();
      }
    });
    redraws.push(() => { if (box.value !== filter.text) box.value = filter.text; });
  }
  function showToolbar() {
    const buttons = document.querySelector("#timeline .buttons");
    const button = (text, action, label) => {
      const b = el("button", { type: "button", "aria-label": label }, text);
      b.addEventListener("click", action);
      buttons.append(b);
    };
    const zoom = (factor) => { const mid = (view.from + view.to) / 2, half = (view.to - view.from) / 2 * factor; setView(mid - half, mid + half); };
    const shift = (part) => { const by = (view.to - view.from) * part; const d = Math.max(-view.from, Math.min(end - view.to, by)); setView(view.from + d, view.to + d); };
    button("Whole run", () => setView(begin, end));
    const seen = evidence.filter((e) => e.from !== null && e.finding.state === "violated");
    for (const one of seen.slice(0, 4)) {
      button(seen.length > 1 ? "Evidence " + one.number : "The evidence", () => zoomToEvidence(one));
    }
    button("+", () => zoom(0.5), "Zoom in");
    button("−", () => zoom(2), "Zoom out");
    button("←", () => shift(-0.4), "Earlier");
    button("→", () => shift(0.4), "Later");
    showSearchBox();
    const box = document.querySelector("#timeline .minimap"), range = document.querySelector("#timeline .range");
    redraws.push(() => {
      // The picture is as wide as the whole run, and its box hides the time before `first`.
      const first = Math.min(begin, view.from), visible = box.clientWidth || 300, width = visible * end / (end - first), height = 30;
      const picture = svg("svg", { viewBox: [width - visible, 0, visible, height].join(" "), preserveAspectRatio: "none", role: "img", "aria-label": "The whole run; the framed part is shown below" });
      const b = run.steps, all = b.ok.map((n, i) => n + b.failed[i] + b.unknown[i]), most = Math.max(1, ...all), step = b.widthNanos / end * width;
      picture.append(svg("path", { d: "M0," + height + all.map((n, i) => "L" + (i * step).toFixed(1) + "," + (height - n / most * 20).toFixed(1) + "H" + ((i + 1) * step).toFixed(1)).join("") + "V" + height + "Z", fill: color("ok"), "fill-opacity": 0.3 }));
      for (const s of run.strikes) if (s.from !== null) picture.append(svg("rect", { x: s.from / end * width, width: Math.max(2, (s.to - s.from) / end * width), y: 2, height: 5, fill: color(s.ink) }));
      for (const s of incidents) picture.append(svg("rect", { x: s.from / end * width, width: Math.max(2, (s.to - s.from) / end * width), y: 0, height, fill: color("undecided"), "fill-opacity": 0.35 }));
      for (const one of seen) picture.append(svg("rect", { x: one.to / end * width - 1, width: 2.5, y: 0, height, fill: color("violated") }));
      picture.append(svg("rect", { x: view.from / end * width + 1, width: Math.max(3, (view.to - view.from) / end * width - 2), y: 1, height: height - 2, fill: "none", stroke: color("ink"), "stroke-width": 1.5, rx: 3 }));
      picture.addEventListener("click", (event) => {
        const half = (view.to - view.from) / 2, t = first + (event.clientX - picture.getBoundingClientRect().left) / width * end;
        const mid = Math.max(half, Math.min(end - half, t));
        setView(mid - half, mid + half);
      });
      box.replaceChildren(picture);
      range.textContent = at(view.from) + " to " + at(view.to) + " (" + span(view.to - view.from) + ")";
    });
  }
  /** A place for a picture over the time that all panels share; the legend goes behind the heading. */
  function timePanel(body, legend) {
    const stage = el("div", { class: "stage" });
    body.parentElement.querySelector(".head").append(blocks.legend(legend));
    body.append(stage);
    return zoomable(stage);
  }
  // ---------------------------------------------------------------- line charts over time
  function chart(body, title, sets, type, format, hint) {
    const stage = timePanel(body, [...sets.map(blocks.legendOf), [null, hint]]);
    stage.classList.add("chart");
    const drawn = blocks.chart(stage, title + "; the figures stand in the text report", sets[0].points.map((p) => p.x), sets.map((s) => ({ ...s, values: s.points.map((p) => p.y) })), {
      log: type === "logarithmic", format, gutter, right: RIGHT, at: (x) => at(x, 2),
      ticks: (from, to, width) => ticks(from, to, width).map(([value, text]) => [value, text + " " + unit[0]]),
      under(plot) {
        const g = plot.ctx, area = plot.bbox, x = (t) => plot.valToPos(t, "x", true);
        g.save();
        g.beginPath(); g.rect(area.left, area.top, area.width, area.height); g.clip();
        for (const s of run.strikes) {
          if (s.from === null || s.skipped) continue;
          g.globalAlpha = 0.1; g.fillStyle = color(s.ink);
          g.fillRect(x(s.from), area.top, Math.max(1, x(s.to) - x(s.from)), area.height);
        }
        g.globalAlpha = 0.25; g.fillStyle = color("undecided");
        for (const s of incidents) g.fillRect(x(s.from), area.top, Math.max(1, x(s.to) - x(s.from)), area.height);
        g.globalAlpha = 1; g.strokeStyle = color("violated"); g.lineWidth = 1.5 * devicePixelRatio; g.setLineDash([5, 3]);
        for (const one of evidence) {
          if (one.to === null || one.finding.state !== "violated") continue;
          g.beginPath(); g.moveTo(x(one.to), area.top); g.lineTo(x(one.to), area.top + area.height); g.stroke();
        }
        g.restore();
      },
    });
    redraws.push(() => drawn.show(view.from, view.to));
  }

  // ---------------------------------------------------------------- the sections
  const drawings = new Map();
  /** The script of a section calls this with the function that draws it. */
  function section(name, draw) { drawings.set(name, draw); }
  function drawSections() {
    if (byId("timeline")) showToolbar();
    for (const { name, data } of run.sections) {
      const body = byId(name).querySelector(".body");
      try {
        if (!drawings.has(name)) throw new Error("its script has an error, which the browser's console shows");
        drawings.get(name)(body, data, page);
      } catch (error) {
        console.error(error);
        body.append(el("p", { class: "notice" }, "This section could not be drawn: " + error.message));
      }
    }
    // A long run opens near the violation.
    const where = violated.find((e) => e.from !== null);
    if (where && (run.density || (unit[1] === 1e9 && end > 180e9))) {
      // The operation that the last one contradicts may be much older.
      const last = where.core.reduce((a, b) => (b.invoked > a.invoked ? b : a), where.core[0]);
      const far = last && where.to - where.from > end / 20;
      const from = far ? last.invoked : where.from, to = far ? Math.min(last.until, last.invoked + end / 20) : where.to;
      const pad = run.strikes.length ? Math.min(20e9, end / 8) : (to - from) * 4;
      opening.from = Math.floor(Math.max(0, from - pad));
      opening.to = Math.ceil(Math.min(end, to + pad));
    }
    address.follow(() => viewAddress.restore());
    viewAddress.restore();
    drawAll();
    let timer = 0;
    addEventListener("resize", () => { clearTimeout(timer); timer = setTimeout(drawAll, 80); });
    root.dataset.drawn = "true";
  }

  const page = {
    run, el, svg, color, widthOf, fit, count, plural, clip, begin, end, unit, at, span, ticks, OK, FAILED, UNKNOWN, OUTCOMES, operations, evidence, incidents,
    core, showTip, hideTip, withTip, describe, fresh, hatch, sample, sampleBar, outcomeBar, badge, pairs, table, pictures,
    view, choice, choose, redraws, setView, zoomTo, zoomToEvidence, describeCaller, drawView, scale, strikeWords, strikeTip, violations, axis, timePanel, chart, section,
    drawSections, store, filter, opening, overlapsView, changeView, timeAround, linkToStrike,
  };
  return page;
})();
