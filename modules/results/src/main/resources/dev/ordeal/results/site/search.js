"use strict";
(() => {
  const { root, el, byId, count, plural, badge, table, chart } = blocks;
  const { head, bugs, doubts, tested, grid, bounds, curve, rows, experiments } = JSON.parse(byId("data").textContent);
  const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);
  const distinct = (values) => [...new Set(values)];
  const tries = (n) => plural(n, "try", "tries");
  const total = sum(Object.values(head.tries));
  const hint = (text) => el("p", { class: "hint" }, text);
  const never = () => el("span", { class: "badge undecided" }, "never");
  const link = (file, text) => el("a", { href: file.split("/").map(encodeURIComponent).join("/") }, text);
  const section = (id, heading, ...parts) => document.querySelector("main").append(el("section", { id }, el("h2", {}, heading), el("div", { class: "body" }, ...parts)));

  // The bounds of a valid search qualify its verdict, so they are in the banner.
  const isBound = (row) => head.verdict === "valid" && row.startsWith("Bound (");
  const remarks = [head.plantedBug && `The bug "${head.plantedBug}" was planted in the nodes of this search: a violation is expected.`, ...rows.filter(isBound)].filter(Boolean);
  if (remarks.length) document.querySelector(".banner").append(el("ul", { class: "remarks" }, remarks.map((remark) => el("li", {}, remark))));
  document.querySelector(".banner").after(blocks.nextSteps(head.nextSteps));
  byId("tiles").append(...[["Tries", total], ...Object.entries(head.tries), ["Coverage", curve.at(-1)]].map(([name, n]) => el("div", {}, el("dt", {}, name), el("dd", {}, count(n)))));
  if (!head.ended) byId("tiles").after(el("p", { class: "notice" }, `The search had not ended at ${head.writtenAt.replace("T", " ")}. Reload the page to see more.`));

  /** A record may have no card, and a bug that was known has no record. */
  function drawBug(bug) {
    const { card } = bug, sentence = card ? card.sentence : bug.title;
    return el("div", { class: "case" },
      el("h3", {}, badge(bug.known ? "known" : "violated"), card && el("b", {}, card.system), el("span", { class: "mono" }, bug.id), "first in try " + bug.index,
        card && link("../../" + bug.report.replace(/[^/]*$/, "finding.md"), "for a bug tracker")),
      el("p", { class: "sentence" }, bug.report ? link("../../" + bug.report, sentence) : sentence),
      blocks.nextSteps(bug.nextSteps),
      card ? [card.table && finding.rows(card.table), finding.cause(card.cause), card.requests && finding.requests(card.requests)]
        : bug.brief ? el("pre", {}, bug.brief) : el("p", {}, bug.sentence),
      bug.report ? null : hint(bug.known ? "It was known, so this search made no report of it." : "Its record is not kept here."));
  }
  /** Pairs that damage the same data through the same call are one bug. */
  function drawGroup([first, ...others]) {
    const drawn = drawBug(first);
    if (others.length) {
      drawn.append(el("p", {}, el("b", {}, `The same bug in ${plural(others.length, "more pair")}, which damage${others.length > 1 ? "" : "s"} ${first.card.damage} too:`)),
        el("ul", {}, others.map((bug) => el("li", {}, el("span", { class: "mono" }, bug.id), " ", link("../../" + bug.report, bug.card.sentence), blocks.nextSteps(bug.nextSteps)))));
    }
    return drawn;
  }
  const groups = new Map();
  for (const bug of bugs) {
    const key = (!bug.known && bug.card && bug.card.damage) || bug;
    groups.set(key, [...(groups.get(key) || []), bug]);
  }
  if (bugs.length) section("bugs", "Findings", [...groups.values()].map(drawGroup));
  const cards = bugs.filter((bug) => !bug.known && bug.card);
  if (head.verdict === "violated" && cards.length) {
    const found = [...groups.values()].filter(([bug]) => !bug.known).length;
    document.querySelector("h1").textContent = found > 1 ? `${plural(found, "finding")} in ${tries(total)}` : cards[0].card.sentence;
  }
  function drawExperiments(kind) {
    const groups = experiments.filter((group) => group.kind === kind);
    const states = (group) => Object.entries(group.states).map(([state, n]) => `${count(n)} ${state}`).join(", ");
    return el("details", {}, el("summary", {}, `${kind}: ${plural(sum(groups.flatMap((group) => Object.values(group.states))), "experiment")}`),
      table(null, ["Pair or fault", "Experiments", "Why not comparable"], groups.map((group) => [group.subject, states(group), group.reasons.join("; ")])));
  }
  if (rows.length) section("experiments", "What was tested", el("ul", {}, rows.filter((row) => !isBound(row)).map((row) => el("li", {}, row))), distinct(experiments.map((group) => group.kind)).map(drawExperiments));
  const excused = Object.values(tested.excused);
  if (excused.length) section("excused", "Evidence that was excused", el("ul", {}, excused.map((quote) => el("li", {}, quote))));
  if (doubts.length) {
    section("doubts", "Tries without a verdict", table(null, ["Tries", "Why", "The first"], doubts.map((doubt) => [count(doubt.tries), doubt.sentence, blocks.ifRawFiles("", link(doubt.plan, "plan"), doubt.plan)]), ["number", "", "time"]));
  }

  const counts = (kind, verb, byName) => (Object.keys(byName).length ? table(null, [kind, verb, "Violated in"],
    Object.entries(byName).sort(([, a], [, b]) => a.tries - b.tries).map(([name, n]) => [name, n.tries ? tries(n.tries) : never(), n.violated ? tries(n.violated) : "–"]), ["", "number", "number"]) : null);
  section("checks", "Checks and assertions", counts("Check", "Reached a verdict in", tested.checks), counts("Assertion", "Reached in", tested.assertions),
    tested.tries < total ? hint(`Only ${count(tested.tries)} of ${tries(total)} are counted here, because the search was resumed.`) : null);

  const [statusHead, ...statusRows] = tested.statuses.table;
  if (statusHead) {
    section("statuses", "How the application answered", Object.values(tested.errors).map((error) => el("p", { class: "notice" }, "In one try, " + error)), table(null, statusHead, statusRows));
  }

  function cell(cells) {
    if (!cells.length) return "–";
    const tried = cells.filter((one) => one.tries).length;
    if (!tried) return never();
    // One try strikes at many events, so their counts of violated tries cannot be added.
    const violated = cells.some((one) => one.violated) && "✕" + (cells.length === 1 ? " " + count(Math.min(cells[0].violated, head.tries.violated || 1)) : "");
    return el("span", {}, count(sum(cells.map((one) => one.tries))), violated ? [" ", el("span", { class: "badge violated" }, violated)] : null,
      tried < cells.length ? el("div", { class: "muted" }, `at ${tried} of ${cells.length} events`) : null);
  }
  function matrix(cells, heading, nameOf) {
    const faults = distinct(cells.map((one) => one.fault));
    return table(null, [heading, ...faults], distinct(cells.map(nameOf)).map((name) => [el("b", {}, name), ...faults.map((fault) => cell(cells.filter((one) => nameOf(one) === name && one.fault === fault)))]));
  }
  if (grid.length) {
    const withEvents = distinct(grid.filter((one) => one.event).map((one) => one.service));
    section("grid", "Services and faults", hint("How often each fault was tried. ✕: it was part of a violated try, which may have had other faults too; – does not apply."), matrix(grid, "Service", (one) => one.service),
      withEvents.map((service) => el("details", {}, el("summary", {}, service + ", event by event"), matrix(grid.filter((one) => one.service === service), "Event", (one) => one.event || "at any moment"))));
  }
  section("bounds", "How far it went", el("ul", {}, bounds.map((sentence) => el("li", {}, sentence))));

  const stage = el("div", { class: "stage chart" });
  section("curve", "Coverage by try", hint("The number of distinct events and states that the tries have reached. While the curve rises, a longer search tests more."), stage);
  const points = new Map([[0, 0], ...curve.map((behaviours, i) => [Math.ceil(total * (i + 1) / curve.length), behaviours])]);
  const drawn = chart(stage, "Coverage by try", [...points.keys()], [{ label: "events and states", ink: "ok", width: 2, dash: [], values: [...points.values()] }], {
    format: count, gutter: 52, at: (x) => "after " + tries(x), ticks: () => distinct([0, 1, 2, 3, 4].map((i) => Math.round(total * i / 4))).map((x) => [x, count(x)]),
  });
  const draw = () => drawn.show(0, total);
  draw();
  blocks.theme(draw);
  addEventListener("resize", draw);
  root.dataset.drawn = "true";
})();
