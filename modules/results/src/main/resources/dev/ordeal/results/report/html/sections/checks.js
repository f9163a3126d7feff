(body, details, page) => {
  const { run, el, clip, span, badge, table } = page;
  const data = details.map((more, i) => ({ ...run.findings[i], ...more })).filter((finding) => !finding.moot);
  if (!data.length) {
    body.append(el("p", { class: "notice" }, "No check was run."));
    return;
  }
  body.append(table(null, ["Check", "Verdict", "Result", "Decided by", "Took"],
    data.map((f) => [el("b", {}, f.check), badge(f.state), [f.state === "violated" && f.evidence.length ? el("span", {}, f.sentence.length > 140 ? clip(f.sentence, 120) + " " : f.sentence + " ", el("a", { href: "#evidence" }, "the evidence above")) : f.sentence, f.figures.length ? el("div", { class: "muted" }, f.figures.join(" · ")) : null].flat().reduce(into, el("div", {})),
      [f.engine || "–", f.why ? el("div", { class: "muted" }, f.why) : null].reduce(into, el("div", {})), f.millis === null ? "–" : span(f.millis * 1e6)]),
    ["", "", "", "", "number"]));
  function into(box, part) { if (part) box.append(part); return box; }
  for (const f of data.filter((g) => g.keys.length > 1)) {
    body.append(el("details", { open: f.keys.some((k) => k[1] === "undecided") }, el("summary", {}, f.check + ", key by key" + (f.keysLeftOut ? `: ${f.keys.length} of ${page.count(f.keys.length + f.keysLeftOut)}` : "")),
      table(null, ["Key", "Verdict", "Operations", "Decided by", "Why this engine", "Took"], f.keys.map((k) => [el("b", {}, k[0]), badge(k[1]), ...k.slice(2)]), ["", "", "number", "", "", "number"])));
  }
  const detailed = data.filter((f) => f.details.length);
  if (detailed.length) {
    const toPair = ({ name, lines }) => [name, lines.map((line) => el("div", {}, line))];
    body.append(el("details", { class: "figures" }, el("summary", {}, "All details of the checks"), detailed.map((f) => [el("h3", {}, f.check), page.pairs(f.details.map(toPair))])));
  }
}
