(body, data, page) => {
  const {
    run, el, svg, color, widthOf, fit, end, at, span, withTip, fresh, hatch, view, redraws, scale, strikeTip, violations,
    axis, timePanel,
  } = page;
  const MAX_LISTED = 40;
  const leaders = data.leaders || [];
  const hasRole = (role) => data.nodes.some((node) => node.spans.some((s) => s.role === role));
  const box = (paint) => (s) => s.append(svg("rect", { x: 1, y: 1, width: 24, height: 10, rx: 2, ...paint() }));
  const deposedPaint = () => ({ fill: color("leader"), "fill-opacity": 0.15, stroke: color("leader"), "stroke-dasharray": "3 2" });
  const stoppingPaint = () => ({ fill: color("kill"), "fill-opacity": 0.12, stroke: color("kill"), "stroke-dasharray": "2 2" });
  const absentPaint = () => ({ fill: color("muted"), "fill-opacity": 0.1, stroke: color("muted"), "stroke-dasharray": "1 3" });
  const roleSamples = [
    [box(() => ({ fill: color("leader") })), "leader, with its term"],
    hasRole("deposed leader") && [box(deposedPaint), "deposed leader"],
    [(s) => s.append(svg("rect", { x: 1, y: 3, width: 24, height: 6, fill: hatch(s, color("candidate")), stroke: color("candidate") })), "candidate"],
    [(s) => s.append(svg("line", { x1: 1, x2: 25, y1: 6, y2: 6, stroke: color("follower"), "stroke-width": 2 })), "follower"],
    data.absences.length && [box(absentPaint), "no voter: removed, or a learner"],
    data.nodes.some((node) => node.pauses.length) && [box(() => ({ fill: color("ink") })), "paused"],
    hasRole("being stopped") && [box(stoppingPaint), "being stopped"],
    [(s) => s.append(svg("path", { d: "M9 2l8 8M17 2l-8 8", stroke: color("kill"), "stroke-width": 2 })), "not running"],
  ];
  const stage = timePanel(body, [
    run.strikes.length ? [box(() => ({ fill: color("partition"), "fill-opacity": 0.22, stroke: color("partition") })), "fault that took effect (✓)"] : null,
    run.strikes.some((s) => s.effective !== true) ? [box(() => ({ fill: "none", stroke: color("partition"), "stroke-dasharray": "3 2" })), "fault without proven effect"] : null,
    run.disturbances.length ? [box(() => ({ fill: color("undecided"), "fill-opacity": 0.35 })), "⚠ " + [...new Set(run.disturbances.map((d) => d.kind))].join(", ")] : null,
    ...(data.nodes.length ? roleSamples : [])]);
  // The stage captures the pointer, so its events do not name the strike.
  stage.addEventListener("pick", (event) => {
    const time = document.elementFromPoint(event.clientX, event.clientY)?.closest("[data-time]")?.getAttribute("data-time");
    if (time) page.zoomTo(...time.split(",").map(Number));
  });
  const zoomsTo = (period) => ({ class: "zooms", "data-time": String(page.timeAround(period)) });
  const strikeList = body.appendChild(el("p", { class: "hint strikes" }));
  if (!data.nodes.length && !leaders.length) body.append(el("p", { class: "hint" }, "This record does not say which node led."));
  for (const node of data.nodes.filter((each) => each.spansLeftOut)) {
    body.append(el("p", { class: "hint" }, `The lane of ${node.name} ends at ${at(node.spans.at(-1).toNanos)}: its ${page.count(node.spansLeftOut)} later states are only in nodes/${node.name}/events.jsonl.`));
  }
  const bare = !data.nodes.length && !run.strikes.length && !data.phases.length && !leaders.length && !run.disturbances.length;
  stage.hidden = bare;
  if (!run.strikes.length) body.append(el("p", { class: "hint" }, run.isRun ? "No fault was struck in this run." : "This history records no faults."));
  if (!bare) redraws.push(() => {
    const width = stage.clientWidth || 1000, x = scale(width);
    const picture = svg("svg", { width, role: "img", "aria-label": "Faults, leaders and nodes over time; the list below has the same data" });
    const clipId = fresh("clip");
    const body = svg("g", { "clip-path": "url(#" + clipId + ")" }), labels = svg("g", {});
    const unnamed = [];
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
    for (const kind of new Set(run.disturbances.map((d) => d.kind))) {
      name("⚠ " + kind.split(" ").at(-1), y + 10, true);
      for (const d of run.disturbances.filter((each) => each.kind === kind && visible(each.from, each.to))) {
        const a = Math.max(x.left - 4, x(d.from)), w = Math.max(6, Math.min(x.right + 4, x(d.to)) - a);
        const group = svg("g", zoomsTo(d), svg("rect", { x: a, y, width: w, height: 20, rx: 3, fill: color("undecided"), "fill-opacity": 0.35, stroke: color("undecided") }));
        if (w > 40) group.append(svg("text", { x: a + 6, y: y + 14, "font-size": 12 }, fit(d.sentence, w - 10, 12)));
        body.append(withTip(group, [d.kind, d.sentence, at(d.from) + " to " + at(d.to)]));
      }
      y += 24;
    }
    const kinds = [...new Set(run.strikes.map((s) => s.fault.split(/[ :]/)[0]))];
    for (const kind of kinds) {
      const rows = [], labelEnds = [];
      for (const s of run.strikes) {
        if (s.fault.split(/[ :]/)[0] !== kind) continue;
        let row = rows.findIndex((to) => to <= s.from);
        if (row < 0) row = rows.push(0) - 1;
        rows[row] = s.to;
        if (!visible(s.from, s.to)) continue;
        const a = Math.max(x.left - 4, x(s.from)), b = Math.min(x.right + 4, x(s.to)), w = Math.max(3, b - a), top = y + row * 24, ink = color(s.ink);
        const group = svg("g", zoomsTo(s), svg("rect", { x: a, y: top, width: w, height: 20, rx: 3, fill: s.effective === true ? ink : "transparent", "fill-opacity": 0.22, stroke: ink, "stroke-dasharray": s.effective === true ? null : "4 3" }));
        const sign = s.skipped ? "skipped" : s.effective === true ? "✓" : s.effective === false ? "no effect" : "?";
        const variant = s.fault.slice(kind.length + 1), place = s.where ? " (" + s.where + ") " : " ", withoutPlace = `${s.mark}: ${variant} ${sign}`;
        const words = [s.fault + place + sign, (variant + place + sign).trim(), withoutPlace];
        const fits = words.find((t) => widthOf(t, 12) + 10 < w);
        // A bar that is too short to name its nodes has the number of its strike, which the list below explains.
        if (fits) group.append(svg("text", { x: a + 6, y: top + 14, "font-size": 12 }, fits));
        if (!fits || fits === withoutPlace) unnamed.push(s);
        if (!fits && a + w / 2 - widthOf(s.mark, 10) / 2 > (labelEnds[row] ?? -Infinity)) {
          group.append(svg("text", { x: a + w / 2, y: top + 14, "font-size": 10, "text-anchor": "middle" }, s.mark));
          labelEnds[row] = a + w / 2 + widthOf(s.mark, 10) / 2 + 2;
        }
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
    /** Draws a state as a bar that hides what is below it, with the first of its labels that fits. */
    function stateBar({ fromNanos, toNanos }, paint, ink, labels, tip) {
      if (!visible(fromNanos, toNanos)) return;
      const a = Math.max(x.left - 3, x(fromNanos)), w = Math.max(2, Math.min(x.right + 3, x(toNanos)) - a), place = { x: a, y: y + 1, width: w, height: 18, rx: 3 };
      const group = svg("g", {}, svg("rect", { ...place, fill: color("surface") }), svg("rect", { ...place, ...paint }));
      const fits = labels.find((t) => widthOf(t, 12, 600) + 2 < w);
      if (fits) group.append(svg("text", { x: a + w / 2, y: y + 14, "text-anchor": "middle", "font-size": 12, "font-weight": 600, style: "fill:" + color(ink) }, fits));
      body.append(withTip(group, [tip[0], at(fromNanos) + " to " + at(toNanos) + " (" + span(toNanos - fromNanos) + ")", ...tip.slice(1)]));
    }
    if (leaders.length) {
      name("seen to lead", y + 10, true);
      for (const seen of leaders) stateBar(seen, { fill: color("leader") }, "surface", [seen.leader], [seen.leader + " was seen to lead"]);
      y += 26;
    }
    function drawState(node, s) {
      if (!visible(s.fromNanos, s.toNanos)) return;
      const title = node.name + ": " + s.role + (s.term ? " of term " + s.term : ""), life = "life " + s.incarnation, term = String(s.term);
      const a = Math.max(x.left - 3, x(s.fromNanos)), w = Math.max(2, Math.min(x.right + 3, x(s.toNanos)) - a);
      const thinBar = (shape) => body.append(withTip(svg("g", {}, svg("rect", { x: a, y: y + 1, width: w, height: 18, fill: "transparent" }), shape),
        [title, at(s.fromNanos) + " to " + at(s.toNanos) + " (" + span(s.toNanos - s.fromNanos) + ")", life]));
      switch (s.role) {
        case "leader": return stateBar(s, { fill: color("leader") }, "surface", ["leader, term " + term, "term " + term, term], [title, life]);
        case "deposed leader": return stateBar(s, deposedPaint(), "leader", ["deposed, term " + term, "deposed", term], [title, "It has not stepped down, but another node leads a later term.", life]);
        case "being stopped": return stateBar(s, stoppingPaint(), "kill", [s.role], [title, "It recorded nothing more, and was gone by the end of this time."]);
        case "not running": return stateBar(s, { fill: hatch(body, color("kill"), -45, 7), "fill-opacity": 0.35, stroke: color("kill"), "stroke-opacity": 0.6 }, "kill", ["✕"], [title]);
        case "follower": return thinBar(svg("line", { x1: a, x2: a + w, y1: y + 10, y2: y + 10, stroke: color("follower"), "stroke-width": 2 }));
        default: return thinBar(svg("rect", { x: a, y: y + 6, width: w, height: 8, fill: hatch(body, color("candidate")), stroke: color("candidate") }));
      }
    }
    for (const node of data.nodes) {
      name(node.name, y + 10, true);
      labels.append(svg("line", { x1: x.left, x2: x.right, y1: y + 22, y2: y + 22, stroke: color("grid") }));
      // A node that is no voter takes itself for a follower or a candidate, so its absence hides these roles. A pause hides all roles, and the
      // end of the process hides the pause.
      const isDown = (s) => s.role === "being stopped" || s.role === "not running";
      const leads = (s) => s.role.endsWith("leader");
      node.spans.filter((s) => !leads(s) && !isDown(s)).forEach((s) => drawState(node, s));
      for (const absence of data.absences.filter((each) => each.node === node.name)) {
        stateBar(absence, absentPaint(), "muted", [absence.status], [node.name + ": " + absence.status, "It is no voter in the configuration of the newest leader."]);
      }
      node.spans.filter(leads).forEach((s) => drawState(node, s));
      for (const pause of node.pauses) stateBar(pause, { fill: color("ink"), stroke: color("surface") }, "surface", ["paused", "‖"], [node.name + ": paused", "by fault " + pause.strike]);
      node.spans.filter(isDown).forEach((s) => drawState(node, s));
      y += 23;
    }
    for (const d of page.incidents) {
      body.append(svg("rect", { x: x(d.from), y: 16, width: Math.max(1, x(d.to) - x(d.from)), height: y - 16, fill: color("undecided"), "fill-opacity": 0.2, "pointer-events": "none" }));
    }
    strikeList.replaceChildren(...unnamed.sort((a, b) => a.from - b.from).slice(0, MAX_LISTED).map((s) => el("a", { href: page.linkToStrike(s) }, el("b", {}, s.mark), " " + s.fault + (s.where ? ` (${s.where})` : "") + (s.effective === true ? "" : ": " + s.effect))),
      unnamed.length > MAX_LISTED ? `and ${page.count(unnamed.length - MAX_LISTED)} more: zoom in` : "");
    violations(body, x, y);
    picture.append(svg("defs", {}, svg("clipPath", { id: clipId }, svg("rect", { x: x.left, y: 0, width: x.right - x.left, height: y + 2 }))), labels, body);
    axis(picture, x, y);
    picture.setAttribute("height", y + 22);
    stage.replaceChildren(picture);
  });
}
