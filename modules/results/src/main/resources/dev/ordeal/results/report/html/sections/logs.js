(body, { table, isChosen }, { el }) => {
  const cell = (row) => ({ entry, term, client }, i) => el("td", { class: row.differs && entry !== "–" ? "differs" : null, "data-head": table.heads[i] },
    el("code", {}, entry), el("div", { class: "hint" }, [term, client].filter(Boolean).join("; ")));
  const hasGaps = table.rows.some((row) => row.cells.some(({ entry }) => entry === "–"));
  body.append(el("div", { class: "scroll" }, el("table", { class: table.heads.length > 2 ? "compare stacks" : "compare" },
    el("caption", {}, table.caption, hasGaps ? " A dash means that the node recorded nothing for that index." : null),
    el("thead", {}, el("tr", {}, ["Index", ...table.heads].map((head) => el("th", { scope: "col" }, head)))),
    el("tbody", {}, table.rows.map((row) => el("tr", {}, el("th", { scope: "row" }, row.index + (row.differs ? " ≠" : "")), row.cells.map(cell(row))))))));
  // The first screen belongs to the chosen violation.
  if (!isChosen) document.getElementById("evidence").after(body.parentElement);
}
