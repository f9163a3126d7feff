(body, data, page) => {
  const {
    run, el, svg, color, widthOf, fit, count, plural, unit, at, span, OK, FAILED, UNKNOWN, OUTCOMES, operations, evidence, withTip, describe,
    sample, sampleBar, outcomeBar, badge, table, pictures, describeCaller, strikeWords, strikeTip,
  } = page;
  const MAX_AROUND = 400;
  const { isTransaction, nameOf } = OperationStore;
  const cases = data.map((i) => run.findings[i]);
  if (!cases.some((f) => f.state === "violated")) body.parentElement.querySelector("h2").textContent = "How far the checker got";
  for (const finding of cases) {
    if (!finding.evidence.length) {
      body.append(el("div", { class: "case" }, el("h3", {}, badge(finding.state), finding.check), el("p", { class: "sentence" }, finding.sentence)));
    }
    const folds = new Map();
    for (const one of finding.evidence) {
      const heading = el("h3", {}, badge(finding.state), el("span", {}, finding.check + (evidence.length > 1 ? " · evidence " + one.number : "")));
      // The banner has the same text.
      const first = one === cases[0].evidence[0];
      const said = first && document.getElementById("sentence").textContent.includes(one.sentence);
      const bare = !one.core.length && !one.facts.length;
      const sentence = said && !bare ? null : el("p", { class: "sentence" }, one.sentence);
      const block = el("div", { class: "case" }, heading, sentence);
      if (one.meaning && one === finding.evidence.find((other) => other.kind === one.kind)) block.append(el("p", { class: "meaning" }, one.meaning));
      if (!first && !folds.has(one.title)) folds.set(one.title, body.appendChild(fold(finding, one.title)));
      (first ? body : folds.get(one.title)).append(block);
      if (bare && finding.state === "violated" && !one.rule) block.append(el("p", { class: "hint" }, "This check names no operations, so there is no picture. A check of your own can name them: see docs/reference/your-checks.md."));
      if (one.steps.length) block.append(cycle(one));
      if (one.core.length) block.append(picture(one));
      // A cycle has already listed its transactions.
      if (one.core.length && !one.steps.length) block.append(operationsInvolved(one));
      if (one.operationsLeftOut) block.append(el("p", { class: "hint" }, "and " + plural(one.operationsLeftOut, "operation") + " more, all in " + run.fullVerdict));
      if (one.writers.length) block.append(el("h4", {}, "Who wrote what they read"), el("ul", { class: "reasons" }, one.writers.map((w) => el("li", {}, w))));
      const logged = one.facts.filter((f) => f.incarnation < 0);
      if (logged.length < one.facts.length) block.append(nodeFacts({ facts: one.facts.map((f, i) => ({ ...f, time: one.factTimes[i] })).filter((f) => f.incarnation >= 0) }));
      // Beside operations, these lines only explain, which the next section does with more of them.
      const hasExcerpt = first && one.core.length && document.getElementById("node-lines");
      if (logged.length && !hasExcerpt) block.append(el("h4", {}, "What the nodes wrote to their logs"), table(null, ["Node", "Line"], logged.map((f) => [f.node, el("code", {}, f.what)]), ["time"]));
      if (one.factsLeftOut) block.append(el("p", { class: "hint" }, "and " + plural(one.factsLeftOut, "record") + " more, all in " + run.fullVerdict));
      if (one.unknownOutcomes.length) block.append(el("h4", {}, "The nodes' records of operations with an unknown outcome"), el("ul", { class: "reasons" }, one.unknownOutcomes.map((f) => el("li", {}, f))));
      if (one.order) block.append(longestOrder(one));
    }
    if (finding.evidenceLeftOut) body.append(el("p", { class: "hint" }, "and " + plural(finding.evidenceLeftOut, "more piece") + " of evidence in " + run.fullVerdict));
  }

  /** Only the evidence of the headline is open. The rest has one line for each check and rule. */
  function fold(finding, title) {
    const similar = finding.evidence.filter((one) => one.title === title);
    const number = similar.includes(cases[0].evidence[0]) ? plural(similar.length - 1, "more example") : plural(similar.length, "example");
    const details = el("details", { class: "similar" },
      el("summary", {}, badge(finding.state), " " + finding.check + (title ? ": " + title : ""), el("span", { class: "muted" }, " · " + number)));
    details.addEventListener("toggle", () => { for (const draw of pictures) draw(); });
    return details;
  }

  /** The steps have the numbers of the picture. */
  function longestOrder({ core, order }) {
    const called = core.slice().sort((a, b) => a.invoked - b.invoked).map((o) => o.index);
    return el("div", {}, el("h4", {}, order.reasons.length ? "Why nothing can come next" : "How far an order goes"), el("p", { class: "hint" }, order.sentence),
      el("ul", { class: "order" },
        order.steps.map((step) => el("li", {}, el("b", {}, String(called.indexOf(step.operation) + 1)), step.words)),
        order.reasons.map((reason) => el("li", { class: "refused" }, el("b", {}, "✕"), reason))));
  }

  /** A cycle of transactions from top to bottom, each arrow with its reason; the line on the left leads back to the first. */
  function cycle(one) {
    const members = one.operations.map((index) => one.core.find((o) => o.index === index));
    return el("figure", { class: "cycle" }, el("ol", {}, members.map((o, i) => {
      const last = i === members.length - 1;
      return el("li", {},
        el("div", { class: "transaction" }, el("b", {}, "T" + one.operations[i]), o ? [" " + o.what, el("div", { class: "hint" }, describeCall(o, digitsFor(one)), " · ", linkTo(o))] : null),
        el("div", { class: "step" }, el("span", { class: "arrow", "aria-hidden": "true" }, last ? "↺" : "↓"), el("span", {}, one.steps[i] + (last ? ": so it comes before T" + one.operations[0] + " again" : ""))));
    })), el("figcaption", {}, "Each must come before the next, and the last before the first, so no order exists."));
  }

  function describeCall(o, digits) {
    const end = o.completed === null ? "" : " to " + at(o.completed, digits);
    return `${describeCaller(o)}${o.node ? ", through " + o.node : ""} · ${at(o.invoked, digits)}${end} · ${OUTCOMES[o.outcome]}${o.error ? ": " + o.error : ""}`;
  }

  function linkTo(o) {
    return [el("a", { href: "#operation-" + o.index }, "operation " + nameOf(o)), o.line ? ", line " + o.line : ""];
  }

  function operationsInvolved(one) {
    const nodes = one.core.some((o) => o.node);
    return table("The operations involved, in the order they were called. The numbers are those in the picture.",
      ["No.", "Operation", "Called by", ...(nodes ? ["Through"] : []), "Called", "Ended", "Outcome", "In the history"],
      one.core.slice().sort((a, b) => a.invoked - b.invoked).map((o, i) => [
        String(i + 1), el("b", { style: "display:inline-block;min-width:11em" }, o.what), describeCaller(o), ...(nodes ? [(o.node || "–") + (o.answerer ? ", answered by " + o.answerer : "")] : []), at(o.invoked, digitsFor(one)),
        o.completed === null ? "not in the record" : at(o.completed, digitsFor(one)) + " (" + span(o.completed - o.invoked) + ")",
        OUTCOMES[o.outcome] + (o.error ? ": " + o.error : ""), linkTo(o)]),
      ["", "", "", ...(nodes ? [""] : []), "time", "time", "", ""]);
  }

  function digitsFor(one) {
    if (unit[1] === 1) return 0;
    const times = [...new Set(one.core.flatMap((o) => (o.ended === null ? [o.invoked] : [o.invoked, o.ended])))].sort((a, b) => a - b);
    let least = Infinity;
    for (let i = 1; i < times.length; i++) least = Math.min(least, times[i] - times[i - 1]);
    return Math.max(3, Math.min(9, Math.ceil(Math.log10(unit[1] / least)) || 3));
  }

  function nodeFacts(one) {
    return el("div", {}, el("h4", {}, "What the nodes recorded"), table(null, ["Time", "Node", "Life", "Log index", "Term", "What"],
      one.facts.map((f) => [f.time || "–", f.node, String(f.incarnation), f.index > 0 ? count(f.index) : "–", f.term > 0 ? String(f.term) : "–", f.line ? el("code", {}, f.line) : f.what])));
  }

  function picture(one) {
    const ordered = one.core.slice().sort((a, b) => a.invoked - b.invoked);
    const keys = new Set(ordered.flatMap((o) => o.key));
    // The keys of transactions and those of other operations are numbered separately.
    const sharesKey = (o) => isTransaction(o) === isTransaction(ordered[0]) && [o.key].flat().some((key) => keys.has(key));
    const around = operations.filter((o) => !one.core.includes(o) && o.invoked <= one.to && (o.ended === null ? o.invoked >= one.from - (one.to - one.from) : o.ended >= one.from) && sharesKey(o));
    const figure = el("figure", {});
    const stage = el("div", { class: "scroll" });
    const caption = el("figcaption", {},
      el("span", {}, sample((s) => s.append(svg("rect", { x: 2, y: 2, width: 22, height: 8, rx: 3, fill: color("ok"), stroke: color("violated"), "stroke-width": 2.5 }))), one.finding.state === "violated" ? "red frame and number: proves the violation" : "red frame and number: where it stopped"),
      el("span", {}, sampleBar(OK), "answered ok"),
      one.core.concat(around).some((o) => o.outcome === FAILED) ? el("span", {}, sampleBar(FAILED), "failed, no effect") : null,
      one.core.concat(around).some((o) => o.outcome === UNKNOWN) ? el("span", {}, sampleBar(UNKNOWN), "unknown outcome: may take effect at any later time") : null,
      one.arrows.length ? el("span", {}, sample((s) => s.append(arrow(1, 6, 25, 6))), "answered before the other was called" + (one.order ? ", so it must come first" : "")) : null,
      el("span", {}, "A bar begins at the call and ends at the response. Long gaps are drawn shorter; the numbers above them are the real times."));
    let withOthers = around.length > 0 && around.length <= 16;
    if (around.length) {
      const box = el("input", { type: "checkbox" });
      box.checked = withOthers;
      box.addEventListener("change", () => { withOthers = box.checked; draw(); });
      caption.append(el("label", {}, box, ` other ${isTransaction(ordered[0]) ? "transactions on these keys" : "operations on the same key"} meanwhile (${countAround(around)})`));
    }
    if (run.operations.index.length) {
      const show = el("button", { type: "button" }, "Show in the run");
      show.addEventListener("click", () => {
        page.zoomToEvidence(one);
        address.jumpTo(document.getElementById("operations"), "center");
      });
      caption.append(show);
    }
    figure.append(stage, caption);
    pictures.push(draw);
    function draw() {
      stage.replaceChildren(lanePicture(one, ordered, withOthers ? around.slice(0, MAX_AROUND) : [], Math.max(300, stage.clientWidth || 1000)));
    }
    return figure;
  }

  /** Of a long history, the page opens with only the operations near the evidence. */
  function countAround(around) {
    return (around.length > MAX_AROUND ? MAX_AROUND + " of " : "") + (run.density ? "at least " : "") + count(around.length);
  }

  /** A transaction is too long for its bar, and is written out above or below the picture. */
  function labelOf(o) {
    return isTransaction(o) ? nameOf(o) : o.what;
  }

  /** Shortens an operation in its middle, because its result is what proves something. */
  function fitKeepingEnd(text, room) {
    const letters = [...text];
    for (let kept = letters.length - 2; kept > 3 && widthOf(text, 13, 600) > room; kept--) {
      text = letters.slice(0, Math.floor(kept / 2)).join("") + "…" + letters.slice(-Math.ceil(kept / 2)).join("");
    }
    return text;
  }

  function arrow(x1, y1, x2, y2) {
    const neck = x2 - 7, bend = Math.max(10, (neck - x1) / 2), ink = color("muted");
    return svg("g", { "pointer-events": "none" },
      svg("path", { d: `M${x1},${y1} C${x1 + bend},${y1} ${neck - bend},${y2} ${neck},${y2}`, fill: "none", stroke: ink, "stroke-width": 1.5 }),
      svg("path", { d: `M${x2},${y2} l-8,-4 v8 z`, fill: ink }));
  }

  /** The evidence as lanes: one per process, time to the right, not to scale but in order. */
  function lanePicture(one, ordered, around, width) {
    const narrow = width < 560, gutter = narrow ? 86 : 132, left = gutter + (narrow ? 8 : 16), right = width - (narrow ? 10 : 24);
    const digits = digitsFor(one);
    const times = [...new Set(ordered.flatMap((o) => (o.ended === null ? [o.invoked] : [o.invoked, o.ended])))].sort((a, b) => a - b);
    const open = ordered.some((o) => o.ended === null);
    const gaps = times.slice(1).map((t, i) => t - times[i]);
    const smallest = Math.min(...gaps.filter((g) => g > 0), Infinity);
    const weights = gaps.map((g) => 1 + 0.9 * Math.log10(1 + g / smallest));
    const usable = right - left - (open ? 90 : 60) / (narrow ? 2 : 1);
    const total = weights.reduce((a, b) => a + b, 0) || 1;
    const xs = [left];
    for (const w of weights) xs.push(xs[xs.length - 1] + usable * w / total);
    function x(t) {
      if (t <= times[0]) return left - (t < times[0] ? 12 : 0);
      for (let i = 1; i < times.length; i++) {
        if (t <= times[i]) return xs[i - 1] + (xs[i] - xs[i - 1]) * (t - times[i - 1]) / (times[i] - times[i - 1]);
      }
      return t > times[times.length - 1] ? right : xs[xs.length - 1];
    }

    const picture = svg("svg", { width, role: "img", "aria-label": "Lanes of the operations involved. " + one.sentence });
    const top = 46;
    // Lanes: rows within a process only where labels would collide.
    const rows = new Map();
    ordered.forEach((o, i) => {
      const start = x(o.invoked), stop = o.ended === null ? right : x(o.ended);
      const label = fitKeepingEnd(labelOf(o), right - left - 24), length = 26 + widthOf(label, 13, 600);
      const labelX = Math.max(left - 2, Math.min(start, right + 14 - length));
      if (!rows.has(o.process)) rows.set(o.process, []);
      const lane = rows.get(o.process);
      let row = lane.find((r) => r.free < Math.min(start, labelX) - 6);
      if (!row) lane.push(row = { free: -1, bars: [] });
      row.free = Math.max(stop, labelX + length);
      row.bars.push({ o, number: i + 1, start, stop, label, labelX });
    });
    const thin = new Map();
    for (const o of around) {
      if (!thin.has(o.process)) thin.set(o.process, []);
      thin.get(o.process).push(o);
    }
    let y = top;
    const body = svg("g", {});
    const drawn = new Map();
    function laneHead(process, node, height, main) {
      body.append(svg("line", { x1: 0, x2: width, y1: y, y2: y, stroke: color("grid") }));
      body.append(svg("text", { x: 14, y: y + height / 2 + (main && node ? -2 : 4), "font-size": main ? 13.5 : 11.5, "font-weight": main ? 650 : 400, fill: main ? color("ink") : color("muted") }, fit(narrow ? process.replace(/^(.)\w+/, "$1") : process, gutter - 22, 13.5, 650)));
      if (main && node) body.append(svg("text", { class: "small", x: 14, y: y + height / 2 + 13 }, fit((narrow ? "" : "through ") + node, gutter - 22, 11.5)));
    }
    function thinBars(process, center) {
      for (const o of thin.get(process) || []) {
        const start = x(o.invoked), stop = o.ended === null ? right : x(o.ended);
        const group = svg("g", { opacity: 0.65 });
        outcomeBar(group, o.outcome, start, center - 3, Math.max(5, stop - start), 6);
        if (stop - start > widthOf(labelOf(o), 11.5) + 8) group.append(svg("text", { class: "small", x: start + 4, y: center - 6 }, labelOf(o)));
        body.append(withTip(group, describe(o)));
      }
    }
    for (const [process, lane] of rows) {
      const extra = thin.has(process) ? 18 : 0;
      const height = lane.length * 42 + 6 + extra;
      laneHead(process, lane[0].bars[0].o.node, height, true);
      lane.forEach((row, r) => {
        for (const bar of row.bars) {
          const barY = y + 24 + r * 42;
          const group = svg("g", {});
          const w = Math.max(6, bar.stop - bar.start);
          drawn.set(bar.o.index, { left: bar.start - 2, right: bar.start + w + 1, y: barY + 7 });
          const rect = outcomeBar(group, bar.o.outcome, bar.start, barY, w, 14);
          rect.setAttribute("stroke", color("violated"));
          rect.setAttribute("stroke-width", 2.5);
          if (bar.o.outcome === UNKNOWN) rect.setAttribute("stroke-dasharray", "5 3");
          group.append(svg("circle", { cx: bar.labelX + 8, cy: barY - 10, r: 8, fill: color("violated") }),
            svg("text", { x: bar.labelX + 8, y: barY - 6, "text-anchor": "middle", "font-size": 11.5, "font-weight": 700, style: "fill:" + color("surface") }, String(bar.number)),
            svg("text", { x: bar.labelX + 21, y: barY - 5.5, "font-size": 13, "font-weight": 600 }, bar.label));
          body.append(withTip(group, describe(bar.o)));
        }
      });
      if (extra) thinBars(process, y + height - 9);
      y += height;
    }
    for (const [process, list] of thin) {
      if (rows.has(process)) continue;
      laneHead(process, null, 22, false);
      thinBars(process, y + 14);
      y += 22;
    }
    const strikes = run.strikes.filter((s) => !s.skipped && !run.coveredStrikes.includes(s.id) && s.from <= one.to && s.to >= one.from);
    if (strikes.length) {
      body.append(svg("line", { x1: 0, x2: width, y1: y, y2: y, stroke: color("grid") }));
      body.append(svg("text", { x: 14, y: y + 17, "font-size": 11.5, fill: color("muted") }, narrow ? "faults" : "faults in force"));
      const free = [];
      for (const s of strikes) {
        const start = x(s.from), stop = Math.max(x(s.to), start + 4), ink = color(s.ink);
        // A short fault has its label beside it.
        const words = fit(strikeWords(s), right - left - 14, 11.5), length = widthOf(words, 11.5) + 14;
        const labelX = length <= stop - start ? start : stop + length <= width ? stop : Math.max(left, start - length);
        let row = free.findIndex((f) => f < Math.min(start, labelX));
        if (row < 0) row = free.length;
        free[row] = Math.max(stop, labelX + length) + 2;
        const rowY = y + 4 + row * 22;
        const group = svg("g", {}, svg("rect", { x: start, y: rowY, width: stop - start, height: 18, rx: 3, fill: s.effective === true ? ink : "transparent", "fill-opacity": 0.18, stroke: ink, "stroke-dasharray": s.effective === true ? null : "4 3" }));
        group.append(svg("text", { x: labelX + 7, y: rowY + 13, "font-size": 11.5 }, words));
        body.append(withTip(group, strikeTip(s)));
      }
      y += free.length * 22 + 6;
    }
    // The ruler: a guide at every call and answer, the time between them above.
    const ruler = svg("g", {});
    let lastTime = -1e9, lastGap = -1e9;
    times.forEach((t, i) => {
      ruler.append(svg("line", { x1: xs[i], x2: xs[i], y1: 34, y2: y, stroke: color("line"), "stroke-dasharray": "2 4" }));
      const text = at(t, digits), half = widthOf(text, 11.5) / 2;
      if (xs[i] - half > lastTime + 8) {
        ruler.append(svg("text", { class: "small", x: xs[i], y: 15, "text-anchor": "middle" }, text));
        lastTime = xs[i] + half;
      }
      if (i > 0) {
        const gap = span(times[i] - times[i - 1]), mid = (xs[i] + xs[i - 1]) / 2, wide = widthOf(gap, 11.5) + 6;
        if (wide < xs[i] - xs[i - 1] && mid - wide / 2 > lastGap) {
          ruler.append(svg("line", { x1: xs[i - 1] + 2, x2: xs[i] - 2, y1: 36, y2: 36, stroke: color("line") }),
            svg("text", { class: "small", x: mid, y: 31, "text-anchor": "middle" }, gap));
          lastGap = mid + wide / 2;
        }
      }
    });
    const arrows = one.arrows.map((edge) => edge.map((index) => drawn.get(index))).map(([from, to]) => arrow(from.right, from.y, to.left, to.y));
    picture.append(ruler, svg("g", { class: "precedence" }, ...arrows), body);
    picture.setAttribute("height", y + 6);
    picture.setAttribute("viewBox", "0 0 " + width + " " + (y + 6));
    return picture;
  }
}
