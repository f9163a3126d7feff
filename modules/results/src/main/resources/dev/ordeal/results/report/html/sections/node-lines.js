(body, { states, entries, excerpt }, { run, el, table }) => {
  if (states.length) {
    // The states belong on the first screen, and the long excerpt after the evidence.
    document.querySelector("#cause .body").append(el("div", { class: "states" },
      table(null, ["Time", "Node", "Role, term and applied index"], states.map((row) => [row.time, [el("b", {}, row.node), " " + row.occasion], row.state]), ["time", "time"])));
  }
  body.append(...entries.map((sentence) => el("p", {}, sentence)));
  body.parentElement.hidden = !entries.length && !excerpt.rows.length;
  if (!excerpt.rows.length) return;
  body.append(
    el("table", { class: "excerpt" }, el("tbody", {}, excerpt.rows.map((row) => el("tr", { class: "is-" + row.kind.toLowerCase() },
      el("td", { class: "time" }, row.time), el("td", { class: "time" }, row.source), el("td", {}, row.kind === "MARK" ? row.text : el("code", {}, row.text)))))),
    el("p", { class: "hint" }, "This is a selection; the timeline below has the lines in between.",
      excerpt.rows.some((row) => row.kind === "MATCHED") ? " Red lines are the evidence." : null,
      run.lateLogs ? " A time with ≈ comes from the line's own timestamp, or else is when Ordeal read the line, which can be a second later." : null));
}
