(body, data, page) => {
  const {
    run, el, svg, color, fit, count, plural, unit, ticks, OK, FAILED, UNKNOWN, OUTCOMES, store, filter, core, showTip, hideTip, describe,
    outcomeBar, view, redraws, drawView, scale, timePanel,
  } = page;
  /** More operations in the view are drawn as shades. */
  const MAX_BARS = 25000;
  /** The rows of all lanes together, and the pixels from which a bar gets a row of its own. */
  const MAX_ROWS = 400, MIN_WIDTH = 12;
  if (!run.lanes.length) {
    body.append(el("p", { class: "hint" }, "The history has no operations."));
    return;
  }
  const stage = timePanel(body, [
    [(s) => outcomeBar(s, OK, 1, 2, 24, 8), "ok"],
    [(s) => s.append(svg("rect", { x: 1, y: 6, width: 24, height: 4, fill: color("failed") })), "failed (half height)"],
    [(s) => outcomeBar(s, UNKNOWN, 1, 2, 24, 8), "unknown (fades out after its end)"],
    core.size ? [(s) => s.append(svg("rect", { x: 2, y: 2, width: 22, height: 8, fill: color("ok"), stroke: color("violated"), "stroke-width": 2.5 })), "evidence"] : null,
    run.density ? [(s) => [0.25, 0.5, 1].forEach((o, i) => s.append(svg("rect", { x: 1 + i * 8, y: 2, width: 8, height: 8, fill: color("ok"), "fill-opacity": o * 0.6 }))), "shade: how many operations"] : null]);
  const hint = el("p", { class: "hint" });
  body.append(hint);
  const canvas = el("canvas", { role: "img", "aria-label": "Operations of each client over time; the text report has counts and latencies" });
  stage.append(canvas);
  const n = run.lanes.length, row = n <= 8 ? 22 : n <= 16 ? 16 : n <= 28 ? 9 : 5;
  const top = 4;
  let x = scale(1000), hovered = null, bars = [];
  /** The row of each bar within its lane if that is not the first, and the top of each lane and of the axis. */
  let extraRows = new Map(), laneTops = [];
  const topOf = (o) => laneTops[o.lane] + (extraRows.get(o) ?? 0) * row;
  /**
   * Gives the simultaneous operations of a client, such as those of a probe, rows of their own. Bars that are too narrow to tell apart
   * share a row, unless they overlap one of the evidence, whose frame would then seem to be theirs.
   */
  function layOut(faint, strong) {
    const busyUntil = run.lanes.map(() => []), maxRows = Math.max(4, Math.floor(MAX_ROWS / n)), minNanos = x.time(x.left + MIN_WIDTH) - view.from;
    const framed = Map.groupBy(inView([...core]), (o) => o.lane);
    const needsRow = (o) => o.until - o.invoked >= minNanos || framed.get(o.lane)?.some((other) => other.invoked <= o.until && o.invoked <= other.until);
    extraRows = new Map();
    const inOrder = faint.length ? [...new Set(bars)].sort((a, b) => a.index - b.index) : strong;
    for (const o of inOrder) {
      const rows = busyUntil[o.lane], free = rows.findIndex((until) => until <= o.invoked);
      const place = free >= 0 ? free : Math.min(rows.length, maxRows - 1);
      if (place > 0) extraRows.set(o, place);
      rows[place] = Math.max(rows[place] ?? 0, needsRow(o) ? o.until : 0);
    }
    laneTops = [top];
    for (const rows of busyUntil) laneTops.push(laneTops.at(-1) + Math.max(1, rows.length) * row);
  }
  const inView = (operations) => operations.filter((o) => o.until >= view.from && o.invoked <= view.to);
  /** Chooses the bars. Those of `faint` are the background of a search, and shades stand for the operations without a bar. */
  function chooseBars() {
    const all = inView(store.loaded), hasShades = !store.isComplete() || all.length > MAX_BARS;
    const some = hasShades ? inView(store.initial) : all;
    hint.textContent = hasShades && !filter.isSearching()
      ? `Of the run's ${plural(store.total, "operation")}, only those near the evidence and all or a sample of the unknown ones are bars here; the others are shades. `
        + (store.isComplete() || store.canUnpack() ? "Zoom in to see each." : "The history's file has all of them.") : "";
    return filter.isSearching() ? { faint: some, strong: inView(filter.findOperations()), hasShades } : { faint: [], strong: some, hasShades };
  }
  function draw() {
    const { faint, strong, hasShades } = chooseBars();
    bars = faint.concat(strong);
    const width = stage.clientWidth || 1000, ratio = Math.min(3, devicePixelRatio || 1);
    x = scale(width);
    layOut(faint, strong);
    const floor = laneTops[n], height = floor + 22;
    canvas.style.height = height + "px";
    canvas.width = Math.round(width * ratio);
    canvas.height = Math.round(height * ratio);
    const g = canvas.getContext("2d");
    g.scale(ratio, ratio);
    g.clearRect(0, 0, width, height);
    const inks = OUTCOMES.map(color), grid = color("grid"), muted = color("muted"), ink = color("ink"), red = color("violated"), font = getComputedStyle(document.body).fontFamily;
    g.font = "12px " + font;
    g.textAlign = "center";
    for (const [t, text] of ticks(view.from, view.to, x.right - x.left)) {
      g.fillStyle = grid; g.fillRect(x(t), top, 1, floor - top);
      g.fillStyle = muted; g.fillText(text + " " + unit[0], x(t), floor + 15);
    }
    g.textAlign = "right";
    // Clients take the nodes in turn, so a step that shares a factor with their number would leave some nodes out.
    const nodeCount = new Set(run.lanes.map((label) => label.split(", ")[1]).filter(Boolean)).size || 1;
    const gcd = (a, b) => (b ? gcd(b, a % b) : a);
    let every = Math.ceil(14 / row);
    while (gcd(every, nodeCount) > 1) every++;
    for (let i = 0; i < n; i++) {
      g.fillStyle = grid; g.fillRect(x.left, laneTops[i + 1] - 0.5, x.right - x.left, 1);
      if (i % every === 0) { g.fillStyle = ink; g.fillText(fit(x.left > 100 ? run.lanes[i] : run.lanes[i].split(",")[0], x.left - 12, 12), x.left - 10, laneTops[i] + row / 2 + 4); }
    }
    g.save();
    g.beginPath(); g.rect(x.left, 0, x.right - x.left, floor + 2); g.clip();
    for (const s of run.strikes) {
      if (s.from === null || s.skipped) continue;
      g.globalAlpha = 0.09; g.fillStyle = color(s.ink); g.fillRect(x(s.from), top, Math.max(1, x(s.to) - x(s.from)), floor - top);
    }
    g.globalAlpha = 0.25; g.fillStyle = color("undecided");
    for (const s of page.incidents) g.fillRect(x(s.from), top, Math.max(1, x(s.to) - x(s.from)), floor - top);
    if (hasShades) {
      const d = run.density;
      for (let i = 0; i < n; i++) {
        for (let b = Math.max(0, Math.floor(view.from / d.widthNanos)); b < d.lanes[i].length && b * d.widthNanos < view.to; b++) {
          const many = d.lanes[i][b];
          if (!many) continue;
          g.globalAlpha = filter.isSearching() ? 0.06 : 0.12 + 0.45 * many / d.most; g.fillStyle = inks[OK];
          g.fillRect(x(b * d.widthNanos), laneTops[i] + 2, Math.max(1, x((b + 1) * d.widthNanos) - x(b * d.widthNanos)), row - 4);
        }
      }
    }
    const h = row - (row > 8 ? 6 : 2), pad = (row - h) / 2;
    const marks = [];
    const labelEnds = new Map();
    bars.forEach((o, i) => {
      const a = x(o.invoked), b = x(o.until), w = Math.max(1.2, b - a), y = topOf(o) + pad;
      g.globalAlpha = i < faint.length ? 0.12 : w < 3 ? 0.75 : 0.95;
      if (o.outcome === FAILED) { g.fillStyle = inks[1]; g.fillRect(a, y + h / 2, w, h / 2); }
      else if (o.outcome === UNKNOWN) {
        // It is solid while its client waited, and then fades, because it may take effect later.
        const end = Math.min(x.right, a + w), paint = g.createLinearGradient(end, 0, end + 20, 0);
        paint.addColorStop(0, inks[2]); paint.addColorStop(1, "transparent");
        g.fillStyle = paint; g.fillRect(a, y, end + 20 - a, h);
      } else { g.fillStyle = inks[0]; g.fillRect(a, y, w, h); }
      if (core.has(o)) marks.push([a, y, w, h]);
      if (row >= 16 && w > 44 && i >= faint.length && a > (labelEnds.get(y) ?? -Infinity)) {
        const text = fit(o.what, w - 8, 11);
        g.globalAlpha = 1; g.fillStyle = o.outcome === FAILED ? ink : color("surface"); g.textAlign = "left"; g.font = "11px " + font;
        g.fillText(text, Math.max(a, x.left) + 4, y + h / 2 + 4);
        labelEnds.set(y, a + 10);
      }
    });
    g.globalAlpha = 1;
    for (const [a, y, w, h2] of marks) { g.strokeStyle = red; g.lineWidth = 2.5; g.strokeRect(a - 1.5, y - 1.5, Math.max(5, w + 3), h2 + 3); }
    if (hovered) {
      const a = x(hovered.invoked), b = x(hovered.until);
      g.strokeStyle = ink; g.lineWidth = 1.5; g.strokeRect(a - 1, topOf(hovered) + pad - 1, Math.max(4, b - a + 2), h + 2);
    }
    g.restore();
  }
  function operationAt(event) {
    const box = canvas.getBoundingClientRect(), px = event.clientX - box.left, py = event.clientY - box.top;
    let best = null, least = 7;
    for (const o of bars) {
      if (py < topOf(o) || py >= topOf(o) + row) continue;
      const a = x(o.invoked), b = x(o.until), away = px < a ? a - px : px > b ? px - b : 0;
      if (away <= least) { best = o; least = away; }
    }
    return best;
  }
  const pick = (event) => {
    const operation = operationAt(event);
    if (!operation) return;
    address.remember();
    page.choose(operation);
  };
  stage.addEventListener("pick", pick);
  blocks.onHover(canvas, (event) => {
    if (event.buttons) return;
    const best = operationAt(event);
    if (best !== hovered) { hovered = best; drawView(); }
    if (best) showTip(event, describe(best)); else hideTip();
  });
  canvas.addEventListener("pointerleave", () => { if (hovered) { hovered = null; drawView(); } });
  redraws.push(draw);
}
