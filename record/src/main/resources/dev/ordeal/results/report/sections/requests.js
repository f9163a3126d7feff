(body, data, { el, plural }) => {
  const call = (row) => el("details", {},
    el("summary", {},
      el("span", { class: "hint" }, row.route, row.guess ? el("i", {}, " (guess)") : null), " ",
      el("code", {}, row.text), " ", el("code", { class: "response" }, "⇒ " + row.response)),
    el("pre", {}, row.whole));
  const cells = (row) => row.lane < 0
    ? el("td", { colspan: data.lanes.length, class: "struck" }, row.text)
    : data.lanes.map((_, lane) => lane === row.lane ? el("td", { class: row.weight === "KEY" && "marked" }, call(row)) : el("td", {}));
  const rows = data.rows.map((row) => el("tr", { hidden: row.weight === "MINOR" }, el("td", { class: "time" }, (row.atNanos / 1e9).toFixed(4) + " s"), cells(row)));

  const folded = rows.filter((row) => row.hidden);
  const unfold = el("input", { type: "checkbox" });
  unfold.addEventListener("change", () => folded.forEach((row) => { row.hidden = !unfold.checked; }));
  const guesses = data.rows.some((row) => row.guess) ? ["A guess is matched to its operation by values and times."] : [];
  body.append(
    el("div", { class: "scroll" }, el("table", { class: "requests" },
      el("thead", {}, el("tr", {}, ["Sent", ...data.lanes].map((title) => el("th", { scope: "col" }, title)))),
      el("tbody", {}, rows))),
    el("p", { class: "hint" },
      folded.length ? el("label", {}, unfold, " Show " + plural(folded.length, "more call") + ". ") : null,
      ["Click a call for its full text.", ...guesses, ...data.notes].join(" ")));
}
