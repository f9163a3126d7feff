(body, offsets, { svg, color, widthOf, at, span, withTip, fresh, redraws, scale, violations, axis, timePanel }) => {
  const ROW = 56, TOP = 18, MAX_LABELS = 40, MILLISECOND = 1e6;
  const stage = timePanel(body, [[null, "what each fault added: ahead above the line, behind below it, on a logarithmic scale; repeated jumps are drawn as a slope; dashed if no reading of the clock has confirmed it"]]);
  const nodes = [...new Set(offsets.map((offset) => offset.node))].sort();
  const greatest = Math.max(1, ...offsets.map((offset) => Math.abs(offset.lastNanos)));
  // On a linear scale, a jump by minutes would flatten a freeze of a second to nothing.
  const heightOf = (nanos) => Math.sign(nanos) * Math.log1p(Math.abs(nanos) / MILLISECOND) / Math.log1p(greatest / MILLISECOND);
  /** Gives the visible offsets of one node a label as far as there is room, the largest first. */
  function placeLabels(ofNode, x) {
    const labels = new Map();
    const visible = ofNode.filter((each) => x(each.toNanos) >= x.left && x(each.fromNanos) <= x.right);
    for (const offset of visible.sort((a, b) => Math.abs(b.lastNanos) - Math.abs(a.lastNanos)).slice(0, MAX_LABELS)) {
      const text = (offset.lastNanos < 0 ? "−" : "+") + span(Math.abs(offset.lastNanos)), width = widthOf(text, 11.5);
      const right = Math.max(x.left + width, Math.min(x.right, x(offset.toNanos))), left = right - width;
      if ([...labels.values()].every((other) => other.right + 6 < left || right + 6 < other.left)) labels.set(offset, { text, left, right });
    }
    return labels;
  }
  redraws.push(() => {
    const width = stage.clientWidth || 1000, x = scale(width), bottom = TOP + nodes.length * ROW, clipId = fresh("clip");
    const plot = svg("g", { "clip-path": "url(#" + clipId + ")" });
    const picture = svg("svg", { width, height: bottom + 22, role: "img", "aria-label": "Clock offsets over time; the text report has the figures" },
      svg("defs", {}, svg("clipPath", { id: clipId }, svg("rect", { x: x.left, y: 0, width: x.right - x.left, height: bottom }))), plot);
    nodes.forEach((node, row) => {
      const zero = TOP + (row + 0.5) * ROW, y = (nanos) => zero - heightOf(nanos) * (ROW / 2 - 2);
      picture.append(svg("text", { x: x.left - 10, y: zero + 4, "text-anchor": "end", "font-size": 12.5, "font-weight": 650 }, node));
      plot.append(svg("line", { x1: x.left, x2: x.right, y1: zero, y2: zero, stroke: color("line") }));
      const ofNode = offsets.filter((each) => each.node === node);
      const labels = placeLabels(ofNode, x);
      for (const offset of ofNode) {
        const left = x(offset.fromNanos), right = x(offset.toNanos), isBehind = offset.lastNanos < 0;
        const shape = svg("g", {}, svg("path", { d: `M${left},${zero} V${y(offset.firstNanos)} L${right},${y(offset.lastNanos)} V${zero}`, fill: color("other"), "fill-opacity": offset.isConfirmed ? 0.25 : 0, "stroke-dasharray": offset.isConfirmed ? "none" : "4 3", stroke: color("other"), "stroke-width": 1.5 }));
        const label = labels.get(offset);
        if (label) shape.append(svg("text", { class: "small", x: label.right, y: zero + (isBehind ? -4 : 13), "text-anchor": "end" }, label.text));
        plot.append(withTip(shape, [node + ": " + offset.sentence + (offset.isConfirmed ? "" : " (not confirmed by a reading of the clock)"), at(offset.fromNanos) + " to " + at(offset.toNanos)]));
      }
    });
    violations(plot, x, bottom);
    axis(picture, x, bottom);
    stage.replaceChildren(picture);
  });
}
