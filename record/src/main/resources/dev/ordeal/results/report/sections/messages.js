(body, data, page) => {
  const { el, svg, color, fit, plural, withTip, pictures } = page;
  const ROW = 20, TOP = 34, GUTTER = 84, COLUMN = data.columns.length > 6 ? 44 : 76;
  const time = (nanos) => (nanos / 1e9).toFixed(4) + " s";
  const x = (column) => GUTTER + 30 + column * COLUMN;
  const textX = x(data.columns.length - 1) + 30;

  // A row for each message and mark. An arrow ends between the rows that its arrival lies between.
  const rows = [...data.marks.map((mark) => ({ nanos: mark.atNanos, mark })), ...data.arrows.map((arrow) => ({ nanos: arrow.sentNanos, arrow }))];
  rows.sort((a, b) => a.nanos - b.nanos);
  const y = (row) => TOP + (row + 0.5) * ROW;
  const arrivalY = (nanos) => y(rows.filter((row) => row.nanos <= nanos).length - 0.5);

  function drawMark(mark, top, width) {
    return withTip(svg("g", {},
      svg("rect", { x: GUTTER, y: top - ROW / 2 + 1, width: width - GUTTER, height: ROW - 2, fill: color("grid"), opacity: 0.7 }),
      svg("text", { x: textX, y: top + 4, "font-size": 12.5, "font-weight": 600 }, fit(mark.text, width - textX - 8, 12.5, 600))), [time(mark.atNanos), mark.text]);
  }

  function drawArrow(arrow, top, width) {
    const ink = color(arrow.trouble ? "violated" : "ok");
    const arrives = arrow.arrivedNanos !== null;
    const fromX = x(arrow.from);
    const toX = arrives ? x(arrow.to) : x(arrow.to) + Math.sign(arrow.from - arrow.to) * COLUMN / 3;
    const toY = arrives ? arrivalY(arrow.arrivedNanos) : top + ROW / 4;
    const angle = Math.atan2(toY - top, toX - fromX) * 180 / Math.PI;
    const text = (arrow.trouble ? "[" + arrow.trouble + "] " : "") + arrow.text;
    const link = data.columns[arrow.from] + " → " + data.columns[arrow.to] + (arrow.bytes ? ", " + plural(arrow.bytes, "byte") : "");
    return withTip(svg("g", { class: "message" },
      svg("line", { x1: fromX, y1: top, x2: toX, y2: toY, stroke: ink, "stroke-width": 1.4, "stroke-dasharray": arrow.trouble ? "4 3" : null }),
      svg("circle", { cx: fromX, cy: top, r: 2.5, fill: ink }),
      svg("path", { d: arrives ? "M0 0L-8 -3.5L-8 3.5Z" : "M-4 -4L4 4M-4 4L4 -4", fill: ink, stroke: ink, "stroke-width": 1.4, transform: `translate(${toX} ${toY}) rotate(${angle})` }),
      svg("text", { x: textX, y: top + 4, "font-size": 12.5, style: arrow.trouble ? "fill:" + ink : null }, fit(text, width - textX - 8, 12.5))),
    [link, "sent at " + time(arrow.sentNanos) + (arrives ? ", arrived at " + time(arrow.arrivedNanos) : ""), arrow.trouble, arrow.text]);
  }

  const stage = el("div", { class: "scroll", tabindex: 0 });
  const scrolls = el("p", { class: "notice" }, "Scroll sideways for the rest of the diagram →");
  function draw() {
    const width = Math.max(stage.clientWidth, textX + 420), height = TOP + (rows.length + 0.5) * ROW;
    scrolls.hidden = width <= stage.clientWidth;
    stage.replaceChildren(svg("svg", { width, height, role: "img", "aria-label": "Messages around the evidence; the section As text has the first of them" },
      rows.map((row, i) => (row.mark ? drawMark(row.mark, y(i), width) : null)),
      data.columns.flatMap((name, column) => [
        svg("text", { x: x(column), y: 18, "text-anchor": "middle", "font-size": 13, "font-weight": 650 }, name),
        svg("line", { x1: x(column), x2: x(column), y1: TOP - 8, y2: height, stroke: color("follower") })]),
      rows.map((row, i) => svg("text", { class: "small", x: GUTTER - 8, y: y(i) + 4, "text-anchor": "end" }, time(row.nanos))),
      rows.map((row, i) => (row.arrow ? drawArrow(row.arrow, y(i), width) : null))));
  }
  body.append(el("p", { class: "hint" }, data.caption + ": first those that name the keys and values of the evidence. Time runs downwards, not to scale."), scrolls, stage);
  pictures.push(draw);
}
