(body, data, page) => {
  const {
    run, el, svg, color, widthOf, fit, end, at, span, withTip, fresh, hatch, kindOf, view, redraws, scale, strikeTip, violations,
    axis, timePanel,
  } = page;
  const roleSamples = [
    [(s) => s.append(svg("rect", { x: 1, y: 1, width: 24, height: 10, rx: 2, fill: color("leader") })), "leader, with its term"],
    [(s) => s.append(svg("rect", { x: 1, y: 3, width: 24, height: 6, fill: hatch(s, color("candidate")), stroke: color("candidate") })), "candidate"],
    [(s) => s.append(svg("line", { x1: 1, x2: 25, y1: 6, y2: 6, stroke: color("follower"), "stroke-width": 2 })), "follower"],
    [(s) => s.append(svg("path", { d: "M9 2l8 8M17 2l-8 8", stroke: color("kill"), "stroke-width": 2 })), "not running"],
  ];
  const stage = timePanel(body, [
    run.strikes.length ? [(s) => s.append(svg("rect", { x: 1, y: 1, width: 24, height: 10, rx: 2, fill: color("partition"), "fill-opacity": 0.22, stroke: color("partition") })), "fault that took effect (✓)"] : null,
    run.strikes.some((s) => s.effective !== true) ? [(s) => s.append(svg("rect", { x: 1, y: 1, width: 24, height: 10, rx: 2, fill: "none", stroke: color("partition"), "stroke-dasharray": "3 2" })), "fault without proven effect"] : null,
    ...(data.nodes.length ? roleSamples : [])]);
  if (!data.nodes.length && !data.leaders.length) body.append(el("p", { class: "hint" }, "This record does not say which node led."));
  const bare = !data.nodes.length && !run.strikes.length && !data.phases.length && !data.leaders.length;
  stage.hidden = bare;
  if (!run.strikes.length) body.append(el("p", { class: "hint" }, "No fault was struck in this run."));
  if (!bare) redraws.push(() => {
    const width = stage.clientWidth || 1000, x = scale(width);
    const picture = svg("svg", { width, role: "img", "aria-label": "Faults, leaders and nodes over time; the list below has the same data" });
    const clipId = fresh("clip");
    const body = svg("g", { "clip-path": "url(#" + clipId + ")" }), labels = svg("g", {});
    let y = 18;
    const visible = (from, to) => to >= view.from && from <= view.to;
    const name = (text, center, bold) => labels.append(svg("text", { x: x.left - 10, y: center + 4, "text-anchor": "end", "font-size": 12.5, "font-weight": bold ? 650 : 400 }, fit(text, x.left - 14, 12.5, bold ? 650 : 400)));
    if (data.phases.length) {
      name("phase", y + 9);
      data.phases.forEach((p, i) => {
        if (!visible(p.fromNanos, p.toNanos)) return;
        const a = Math.max(x.left, x(p.fromNanos)), b = Math.min(x.right, x(p.toNanos));
        const group = svg("g", {}, svg("rect", { x: a, y, width: Math.max(1, b - a), height: 18, fill: color("ink"), "fill-opacity": i % 2 ? 0.1 : 0.05 }),
          svg("line", { x1: a, x2: a, y1: y, y2: y + 18, stroke: color("muted") }));
        if (b - a > widthOf(p.name, 11.5) + 8) group.append(svg("text", { class: "small", x: a + 5, y: y + 13 }, p.name));
        body.append(withTip(group, ["phase " + p.name, at(p.fromNanos) + " to " + at(p.toNanos)]));
      });
      y += 24;
    }
    const kinds = [...new Set(run.strikes.map((s) => s.fault.split(/[ :]/)[0]))];
    for (const kind of kinds) {
      const rows = [];
      for (const s of run.strikes) {
        if (s.fault.split(/[ :]/)[0] !== kind) continue;
        let row = rows.findIndex((to) => to <= s.from);
        if (row < 0) row = rows.push(0) - 1;
        rows[row] = s.to;
        if (!visible(s.from, s.to)) continue;
        const a = Math.max(x.left - 4, x(s.from)), b = Math.min(x.right + 4, x(s.to)), w = Math.max(3, b - a), top = y + row * 24, ink = color(kindOf(s.fault));
        const group = svg("g", {}, svg("rect", { x: a, y: top, width: w, height: 20, rx: 3, fill: s.effective === true ? ink : "transparent", "fill-opacity": 0.22, stroke: ink, "stroke-dasharray": s.effective === true ? null : "4 3" }));
        const sign = s.skipped ? "skipped" : s.effective === true ? "✓" : s.effective === false ? "no effect" : "?";
        const words = [s.fault + (s.where ? " (" + s.where + ") " : " ") + sign, s.fault.slice(kind.length + 1) + " " + sign, sign].map((t) => t.trim());
        const fits = words.find((t) => widthOf(t, 12) + 10 < w);
        if (fits) group.append(svg("text", { x: a + 6, y: top + 14, "font-size": 12 }, fits));
        body.append(withTip(group, strikeTip(s)));
      }
      name(kind, y + 10, true);
      y += rows.length * 24 + 4;
    }
    const versions = data.versions || [];
    for (const node of new Set(versions.flatMap((change) => change.nodes))) {
      name(node, y + 10);
      const changes = versions.filter((change) => change.nodes.includes(node));
      changes.forEach((change, i) => {
        const from = change === versions[0] ? 0 : change.timeNanos, to = i + 1 < changes.length ? changes[i + 1].timeNanos : end;
        if (!visible(from, to)) return;
        const a = Math.max(x.left, x(from)), w = Math.max(1, Math.min(x.right, x(to)) - a), isOld = change.version === versions[0].version;
        const group = svg("g", {}, svg("rect", { x: a, y: y + 1, width: w, height: 18, fill: color(isOld ? "muted" : "leader"), "fill-opacity": 0.22, stroke: color("surface") }));
        if (w > widthOf(change.version, 12) + 10) group.append(svg("text", { x: a + 6, y: y + 14, "font-size": 12 }, change.version));
        body.append(withTip(group, [node + ": " + change.version, at(from) + " to " + at(to)]));
      });
      y += 22;
    }
    if (data.failures.length) {
      name("failed", y + 10, true);
      data.failures.forEach((f, i) => {
        if (!visible(f.atNanos, f.atNanos)) return;
        const a = x(f.atNanos), next = i + 1 < data.failures.length ? x(data.failures[i + 1].atNanos) : x.right, ink = color("kill");
        const words = [f.sentence, f.node];
        const fits = words.find((t) => widthOf(t, 12) + 12 < next - a);
        const group = svg("g", {}, svg("path", { d: "M" + (a - 4) + " " + (y + 6) + "l8 8m0 -8l-8 8", stroke: ink, "stroke-width": 2 }));
        if (fits) group.append(svg("text", { x: a + 8, y: y + 14, "font-size": 12 }, fits));
        body.append(withTip(group, [f.sentence, at(f.atNanos)].concat(f.excuse ? [f.excuse] : [])));
      });
      y += 26;
    }
    const leaders = data.nodes.length ? [] : data.leaders;
    if (leaders.length) {
      name("seen to lead", y + 10, true);
      leaders.forEach((l, i) => {
        const to = i + 1 < leaders.length ? leaders[i + 1].atNanos : end;
        if (!visible(l.atNanos, to) || !l.leader) return;
        roleSpan(l.leader, l.atNanos, to, y);
      });
      y += 26;
    }
    function roleSpan(text, from, to, top) {
      const a = Math.max(x.left - 3, x(from)), b = Math.min(x.right + 3, x(to));
      const group = svg("g", {}, svg("rect", { x: a, y: top + 1, width: Math.max(2, b - a), height: 18, rx: 3, fill: color("leader") }));
      const fits = [text, text.replace("leader, ", ""), text.replace(/.*term /, "")].find((t) => widthOf(t, 12, 600) + 9 < b - a);
      if (fits) group.append(svg("text", { x: a + 6, y: top + 14, "font-size": 12, "font-weight": 600, style: "fill:" + color("surface") }, fits));
      body.append(withTip(group, [text, at(from) + " to " + at(to) + " (" + span(to - from) + ")"]));
    }
    for (const node of data.nodes) {
      name(node.name, y + 10, true);
      labels.append(svg("line", { x1: x.left, x2: x.right, y1: y + 22, y2: y + 22, stroke: color("grid") }));
      for (const s of node.spans) {
        if (!visible(s.fromNanos, s.toNanos)) continue;
        const a = Math.max(x.left - 3, x(s.fromNanos)), b = Math.min(x.right + 3, x(s.toNanos)), w = Math.max(1, b - a);
        const lines = [node.name + ": " + s.role + (s.term ? " of term " + s.term : ""), at(s.fromNanos) + " to " + at(s.toNanos) + " (" + span(s.toNanos - s.fromNanos) + ")", s.role === "not running" ? null : "life " + s.incarnation];
        if (s.role === "leader") roleSpan("leader, term " + s.term, s.fromNanos, s.toNanos, y);
        else if (s.role === "not running") {
          const group = svg("g", {}, svg("rect", { x: a, y: y + 3, width: w, height: 14, fill: hatch(body, color("kill"), -45, 7), "fill-opacity": 0.35, stroke: color("kill"), "stroke-opacity": 0.6 }));
          if (w > 16) group.append(svg("path", { d: "M" + (a + w / 2 - 4) + " " + (y + 6) + "l8 8m0 -8l-8 8", stroke: color("kill"), "stroke-width": 2 }));
          body.append(withTip(group, lines));
        } else if (s.role === "follower") {
          body.append(withTip(svg("g", {}, svg("rect", { x: a, y: y + 2, width: w, height: 16, fill: "transparent" }), svg("line", { x1: a, x2: a + w, y1: y + 10, y2: y + 10, stroke: color("follower"), "stroke-width": 2 })), lines));
        } else {
          body.append(withTip(svg("rect", { x: a, y: y + 6, width: Math.max(2, w), height: 8, fill: hatch(body, color("candidate")), stroke: color("candidate") }), lines));
        }
      }
      for (const s of run.strikes) {
        if (!s.nodes.includes(node.name) || kindOf(s.fault) !== "pause" || !visible(s.from, s.to)) continue;
        const a = Math.max(x.left - 3, x(s.from)), b = Math.min(x.right + 3, x(s.to));
        body.append(withTip(svg("rect", { x: a, y: y + 1, width: Math.max(2, b - a), height: 18, fill: hatch(body, color("pause"), 90, 8), "fill-opacity": 0.5, stroke: color("pause"), "stroke-dasharray": "4 3" }), [node.name + " paused", ...strikeTip(s)]));
      }
      y += 23;
    }
    violations(body, x, y);
    picture.append(svg("defs", {}, svg("clipPath", { id: clipId }, svg("rect", { x: x.left, y: 0, width: x.right - x.left, height: y + 2 }))), labels, body);
    axis(picture, x, y);
    picture.setAttribute("height", y + 22);
    stage.replaceChildren(picture);
  });
}
