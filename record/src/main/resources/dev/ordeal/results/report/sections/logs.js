(body, data, { el, pictures }) => {
  const search = el("input", { type: "search", placeholder: "a node, some words", "aria-label": "Show only lines that contain" });
  const rows = data.rows.map((row) => el("div", { class: row.node ? "line" : "line step" },
    el("span", { class: "when" }, (row.atNanos / 1e9).toFixed(4) + " s"), row.node ? el("b", {}, row.node) : null, el("span", { class: "text" }, row.text)));
  const widest = Math.max(...data.rows.map((row) => row.node.length));
  const box = el("div", { class: "logs scroll tall", tabindex: 0 }, rows);
  box.style.setProperty("--node", widest + "ch");
  search.addEventListener("input", () => {
    const words = search.value.toLowerCase().split(/\s+/);
    data.rows.forEach((row, i) => (rows[i].hidden = row.node !== "" && !words.every((word) => (row.node + " " + row.text).toLowerCase().includes(word))));
  });
  body.append(el("p", { class: "hint" }, data.caption), el("div", { class: "controls" }, el("label", {}, "Filter ", search)), box);
  const first = rows.at(data.rows.findIndex((row) => row.atNanos >= data.sinceNanos));
  pictures.push(() => (box.scrollTop ||= first.offsetTop - box.clientHeight / 5));
}
