"use strict";
(() => {
  const { root, el, svg, byId, color, count, plural, span, badge, chart, legend, legendOf, withTip } = blocks;
  const site = JSON.parse(byId("data").textContent);
  const list = listing("", site.files);
  const NONE = "–";
  const DAY = 86400e3;

  const runs = site.runs.map(({ name, summary }, i) => {
    const f = summary.figures, cluster = summary.cluster === "jvm" ? "one-jvm" : summary.cluster;
    return {
      ...summary, cluster, name, figures: f, at: Date.parse(summary.startedAt) || 0,
      // The time where the run was, not where the reader is.
      day: summary.startedAt.slice(0, 10), time: summary.startedAt.slice(11, 16),
      fault: summary.faults.join(", ") || "no faults",
      unknownShare: f && f.operations ? f.unknown / f.operations : null,
      text: site.searchedTexts[i],
    };
  });
  const latest = Math.max(0, ...runs.map((run) => run.at));

  // ---------------------------------------------------------------- filters, which the address remembers
  const distinct = (values) => [...new Set(values)].filter(Boolean).sort();
  const FILTERS = [
    { name: "verdict", label: "Verdict", options: distinct(runs.map((run) => run.verdict)), accepts: (run, value) => run.verdict === value },
    { name: "system", label: "System", options: distinct(runs.map((run) => run.system)), accepts: (run, value) => run.system === value },
    { name: "workload", label: "Workload", options: distinct(runs.map((run) => run.workload)), accepts: (run, value) => run.workload === value },
    { name: "fault", label: "Fault", options: ["none", ...distinct(runs.flatMap((run) => run.faults))], accepts: (run, value) => (value === "none" ? !run.faults.length : run.faults.includes(value)) },
    { name: "cluster", label: "Cluster", options: distinct(runs.map((run) => run.cluster)), accepts: (run, value) => run.cluster === value },
    { name: "days", label: "Period", options: [["1", "last day"], ["7", "last 7 days"], ["30", "last 30 days"]], accepts: (run, value) => run.at > latest - value * DAY },
    { name: "day", options: [], accepts: (run, value) => run.day === value },
    { name: "text", label: "Search", accepts: (run) => fitsQuery(run) },
  ];
  const chosen = new Map();
  let fitsQuery = matchRuns("");
  function readAddress() {
    chosen.clear();
    const state = address.read();
    for (const filter of FILTERS) if (state.get(filter.name)) chosen.set(filter.name, state.get(filter.name));
    shown = Number(state.get("shown")) || STEP;
    order = { column: COLUMNS.find((column) => column.head === state.get("sort")) || COLUMNS[0], down: state.get("order") !== "up" };
  }
  /** Shows the runs again after a change by the reader. */
  function change() {
    const sort = order.column === COLUMNS[0] ? "" : order.column.head;
    address.write({ ...Object.fromEntries(chosen), sort, order: order.down ? "" : "up", shown: shown > STEP ? String(shown) : "" });
    show();
  }
  function choose(changes) {
    for (const [name, value] of Object.entries(changes)) { if (value) chosen.set(name, value); else chosen.delete(name); }
    shown = STEP;
    change();
  }
  function matching() {
    fitsQuery = matchRuns(chosen.get("text") || "");
    return runs.filter((run) => FILTERS.every((filter) => !chosen.has(filter.name) || filter.accepts(run, chosen.get(filter.name))));
  }

  const form = byId("filters");
  const inputs = new Map();
  for (const { name, label, options } of FILTERS.filter((filter) => filter.label)) {
    const input = options
      ? el("select", { id: "by-" + name }, el("option", { value: "" }, "all"), options.map((option) => (Array.isArray(option) ? el("option", { value: option[0] }, option[1]) : el("option", {}, option))))
      : el("input", { id: "by-" + name, type: "search", placeholder: "docker, kill, seed 5…" });
    input.addEventListener("input", () => choose({ [name]: input.value.trim() }));
    inputs.set(name, input);
    form.append(el("label", { for: "by-" + name }, label, input));
  }
  /** Puts a value into the control of a filter. An address may choose one that no run has; it becomes an option, and so explains the empty table. */
  function setFilterInput(input, value) {
    if (input.options && ![...input.options].some((option) => option.value === value)) input.append(el("option", {}, value));
    // The search box keeps a space that the reader has just typed.
    if (input.value.trim() !== value) input.value = value;
  }
  form.addEventListener("submit", (event) => event.preventDefault());
  const clear = el("button", { type: "button" }, "Show all");
  clear.addEventListener("click", () => {
    choose(Object.fromEntries(FILTERS.map((filter) => [filter.name, ""])));
    address.jumpTo(matched, "nearest");
  });
  const matched = el("p", { class: "matched", role: "status" });
  form.append(clear, matched);

  // ---------------------------------------------------------------- the table of runs
  const percent = (share) => (share === null ? NONE : (100 * share).toFixed(share && share < 0.1 ? 1 : 0) + " %");
  const measured = (run, figure, format) => (run.figures && run.figures[figure] !== null ? format(run.figures[figure]) : NONE);
  const tested = (run) => [run.system, run.workload].filter(Boolean).join(", ");
  const twoLines = (first, second) => [first, el("div", { class: "muted" }, second)];
  const COLUMNS = [
    { head: "Started", by: (run) => run.at, cell: (run) => twoLines(list.runLink(run.name, run.day ? run.day + " " + run.time : "unknown"), "seed " + run.seed), kind: "time" },
    { head: "Verdict", by: (run) => run.verdict, cell: (run) => badge(run.verdict) },
    { head: "Result", by: (run) => run.sentence, cell: (run) => list.runResult(run.name, run), kind: "result" },
    { head: "Tested", by: tested, cell: (run) => twoLines(tested(run), run.cluster + ", " + plural(run.nodes, "node")), kind: "text" },
    { head: "Faults", by: (run) => run.fault, cell: (run) => twoLines(run.fault, run.figures?.strikes ? list.faultsInEffect(run, " in effect") : ""), kind: "text" },
    { head: "Operations", by: (run) => run.figures?.operations ?? -1, cell: (run) => measured(run, "operations", count), kind: "number" },
    { head: "ok/s", by: (run) => run.figures?.okPerSecond ?? -1, cell: (run) => measured(run, "okPerSecond", (n) => count(Math.round(n))), kind: "number" },
    { head: "p99", by: (run) => run.figures?.p99Nanos ?? -1, cell: (run) => measured(run, "p99Nanos", span), kind: "number" },
    { head: "Unknown", by: (run) => run.unknownShare ?? -1, cell: (run) => percent(run.unknownShare), kind: "number" },
  ];
  const STEP = 25;
  let shown = STEP;
  let order = { column: COLUMNS[0], down: true };
  const heads = COLUMNS.map((column) => {
    const button = el("button", { type: "button", class: "sort" }, column.head);
    button.addEventListener("click", () => {
      order = { column, down: order.column === column ? !order.down : column.kind === "number" || column.kind === "time" };
      change();
    });
    return el("th", { scope: "col", class: column.kind }, button);
  });
  const body = el("tbody");
  const more = el("button", { type: "button" });
  more.addEventListener("click", () => {
    const listed = body.children.length;
    shown *= 4;
    change();
    address.jumpTo(body.children[listed], "nearest");
  });
  byId("runs").querySelector(".body").append(el("div", { class: "scroll" }, el("table", { class: "runs" }, el("thead", {}, el("tr", {}, heads)), body)), more);
  function showRuns(found) {
    const { column, down } = order;
    heads.forEach((head, i) => head.setAttribute("aria-sort", COLUMNS[i] !== column ? "none" : down ? "descending" : "ascending"));
    const sorted = [...found].sort((a, b) => {
      const x = column.by(a), y = column.by(b);
      return (x < y ? -1 : x > y ? 1 : 0) * (down ? -1 : 1);
    });
    body.replaceChildren(...sorted.slice(0, shown).map((run) => el("tr", {}, COLUMNS.map((c) => el("td", { class: c.kind }, c.cell(run))))));
    more.hidden = sorted.length <= shown;
    more.textContent = "Show more of the other " + count(sorted.length - shown);
  }

  // ---------------------------------------------------------------- nights, their bugs, and searches
  function fill(id, ...parts) {
    byId(id).hidden = false;
    byId(id).querySelector(".body").append(el("div", {}, ...parts));
  }
  function showNights() {
    const last = site.nights.at(-1), earlier = site.earlierNights;
    document.querySelector("header").append(list.banner(last, site.outcomes.at(-1), el("a", { href: list.nightHref(last.night) }, "Latest night, " + last.night)));
    const square = (night, i) => {
      const { kind: outcome, headline } = site.outcomes[i], titles = night.signatures.filter((seen) => seen.id === seen.group).map((seen) => seen.title);
      const label = [list.sight(night), headline, ...titles.slice(0, 3)];
      return withTip(el("a", { class: outcome, href: list.nightHref(night.night), "aria-label": label.join(": ") }, el("b", {}, list.OUTCOMES[outcome][0]), night.night.slice(5, 10)), label);
    };
    fill("nights", el("div", { class: "strip" }, site.nights.map(square)), legend(Object.values(list.OUTCOMES).map((outcome) => [null, outcome.join(" ")])),
      el("p", { class: "links hint" }, "Campaigns of the latest night:", last.campaigns.map(({ name }) => el("a", { href: list.nightHref(last.night) + "#campaign-" + encodeURIComponent(name) }, name))),
      earlier.length ? el("details", {}, el("summary", {}, plural(earlier.length, "earlier night")), el("p", { class: "links hint" }, earlier.map((name) => el("a", { href: list.nightHref(name) }, name)))) : null);
  }
  /**
   * Lists what the memory of all nights adds to the card of a bug.
   * @returns {Fact[]}
   */
  function listHistory({ members, example, title }) {
    const recall = (id) => site.signatures.find((bug) => bug.signature.id === id);
    const totals = members.filter(({ id }) => recall(id)).map(({ id }) => {
      const { runs: runCount, nights, first, last, campaign } = recall(id);
      const dates = nights > 1 ? `from ${first.night} to ${last.night}` : last.night;
      return el("div", {}, `seen in ${plural(runCount, "run")} on ${plural(nights, "night")} (${dates})${members.length > 1 ? " as " + id : ""}, by the campaign ${campaign}`);
    });
    const smallest = example.details?.smallest || recall(example.id), ownTitle = site.titles[members[0].id];
    return [
      ["All nights", totals.length && totals],
      ["Its id is from", ownTitle && !title.endsWith(ownTitle) && ownTitle],
      ["Smallest run", smallest?.story.length && el("details", { class: "story" }, el("summary", {}, "What happens in it" + (smallest.repeats ? ` (${smallest.repeats})` : "")),
        el("pre", {}, [...smallest.story, "", smallest.command].join("\n")), list.link(smallest.report, "its report"))],
    ];
  }
  function showBugs() {
    const { ofNight, others, knownEntries, planted } = site.bugs, cards = bugCards(list, planted);
    const isGone = (bug) => bug.state === "GONE", isOpen = (bug) => !isGone(bug);
    const draw = (bug) => cards.drawBug(bug, [["Latest night", ofNight.includes(bug) && cards.describeRuns(bug)], ...listHistory(bug)]);
    const open = ofNight.filter(isOpen), untested = others.filter(isOpen), gone = ofNight.filter(isGone), goneEarlier = others.filter(isGone);
    const none = site.notes.length ? "None could be read." : untested.length ? "None in the latest night." : "None.";
    fill("signatures", open.length ? open.map(draw) : el("p", { class: "bug" }, none), knownEntries && cards.drawKnownEntries(knownEntries));
    if (untested.length) fill("other-bugs", untested.map(draw));
    if (gone.length) fill("gone", gone.map(draw));
    if (goneEarlier.length) fill("gone", el("details", { class: "earlier" }, el("summary", {}, plural(goneEarlier.length, "bug was", "bugs were") + " gone before the latest night"), goneEarlier.map(draw)));
  }

  // ---------------------------------------------------------------- workload × fault × system
  const SEVERITY = ["valid", "unfinished", "undecided", "failed", "violated"];
  const INKS = { valid: "valid", unfinished: "muted", undecided: "undecided", failed: "failed", violated: "violated" };
  const worst = (some) => some.reduce((a, run) => (SEVERITY.indexOf(run.verdict) > SEVERITY.indexOf(a) ? run.verdict : a), "valid");
  function group(some, key) {
    const groups = new Map();
    for (const one of some) for (const k of [key(one)].flat()) { if (!groups.has(k)) groups.set(k, []); groups.get(k).push(one); }
    return groups;
  }
  function showMatrix(found) {
    const days = distinct(found.map((run) => run.day)).slice(-7);
    const recent = found.filter((run) => days.includes(run.day));
    const faults = [...group(recent, (run) => (run.faults.length ? run.faults : ["none"])).keys()].sort((a, b) => Number(b === "none") - Number(a === "none") || (a < b ? -1 : 1));
    const rows = [...group(recent, (run) => run.system + "\n" + run.workload)].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, ofRow]) => {
      const cells = group(ofRow, (run) => (run.faults.length ? run.faults : ["none"]));
      return [ofRow[0].system, ofRow[0].workload, ...faults.map((fault) => cell(cells.get(fault), fault, days))];
    });
    byId("matrix").hidden = !rows.length;
    byId("matrix").querySelector(".body").replaceChildren(el("div", { class: "scroll" }, el("table", { class: "matrix stacks" },
      el("thead", {}, el("tr", {}, ["System", "Workload", ...faults].map((head) => el("th", { scope: "col" }, head)))),
      el("tbody", {}, rows.map((row) => el("tr", {}, row.map((one, i) => el("td", { "data-head": faults[i - 2] }, one))))))));
  }
  function cell(runsOfCell, fault, days) {
    if (!runsOfCell) return null;
    const byDay = group(runsOfCell, (run) => run.day);
    const picture = svg("svg", { width: days.length * 11, height: 10, "aria-hidden": "true" }, days.map((day, i) => {
      const some = byDay.get(day);
      return svg("rect", { x: i * 11, y: 0, width: 9, height: 10, rx: 2, ...(some ? { fill: color(INKS[worst(some)] || "failed") } : { fill: "none", stroke: color("grid") }) });
    }));
    const bad = runsOfCell.filter((run) => run.verdict === "violated").length;
    const { system, workload } = runsOfCell[0];
    const button = el("button", { type: "button", "aria-label": [system, workload, fault, plural(runsOfCell.length, "run"), worst(runsOfCell)].join(", ") }, picture, bad ? el("span", { class: "alarm" }, "✕ " + bad + " of ") : null, count(runsOfCell.length));
    button.addEventListener("click", () => { choose({ system, workload, fault }); byId("runs").scrollIntoView(); });
    return withTip(button, [system + ", " + workload + ", " + fault, ...days.filter((day) => byDay.has(day)).map((day) => day + ": " + plural(byDay.get(day).length, "run") + ", " + worst(byDay.get(day)))]);
  }

  // ---------------------------------------------------------------- trends
  const LINES = [["ok", []], ["partition", [7, 3]], ["valid", [2, 3]], ["unknown", [9, 2, 2, 2]], ["pause", []], ["undecided", [4, 2]]];
  const short = (n) => (n >= 1e6 ? n / 1e6 + " M" : n >= 1e4 ? n / 1e3 + " k" : count(Math.round(n * 100) / 100));
  /** Each campaign has its own line, because the figures of different systems and clusters are not comparable. */
  function showTrends() {
    const medians = (night, name) => night.campaigns.find((campaign) => campaign.name === name)?.tested.medians || {};
    const nights = [...new Map(site.nights.map((night) => [Date.parse(night.night.slice(0, 10)), night]))];
    const names = distinct(site.nights.flatMap((night) => night.campaigns.map(({ name }) => name)))
      .filter((name) => nights.filter(([, night]) => "okPerSecond" in medians(night, name)).length > 1);
    const lines = (figure) => names.map((name) => [name, nights.map(([, night]) => medians(night, name)[figure] ?? null)]);
    const grid = byId("trends").querySelector(".body"), xs = nights.map(([day]) => day);
    byId("trends").hidden = !names.length;
    grid.replaceChildren();
    trend(grid, "Successful operations per second", xs, lines("okPerSecond"), short);
    trend(grid, "Their latency (p99)", xs, lines("p99Nanos"), span, true);
    trend(grid, "Time without a leader in a run", xs, lines("leaderlessNanos"), span);
  }
  function trend(grid, title, xs, lines, format, log = false) {
    const sets = lines.map(([label, values], i) => ({ label, values, ink: LINES[i % LINES.length][0], dash: LINES[i % LINES.length][1], width: 2, dots: true })).filter((set) => set.values.some((value) => value !== null));
    if (!sets.length) return;
    const stage = el("div", { class: "stage" });
    grid.append(el("div", {}, el("h3", {}, title), legend(sets.map(legendOf)), stage));
    const day = (x) => new Date(x).toISOString().slice(0, 10);
    const drawn = chart(stage, title, xs, sets, {
      log, format, gutter: 62, at: day,
      ticks(from, to, width) {
        const step = Math.max(1, Math.ceil((to - from) / DAY / Math.max(2, width / 70)));
        const found = [];
        for (let x = Math.ceil(from / DAY) * DAY; x <= to; x += step * DAY) found.push([x, day(x).slice(5)]);
        return found;
      },
    });
    // Half a day on both sides, so that a single day is in the middle.
    drawn.show(xs[0] - DAY / 2, xs[xs.length - 1] + DAY / 2);
  }

  // ---------------------------------------------------------------- all of it
  byId("written").textContent = "written " + site.writtenAt.slice(0, 16).replace("T", " ");
  if (site.nights.length) showNights();
  if (site.nights.length || site.signatures.length) showBugs();
  if (site.searches.length) fill("searches", list.searches(site.searches));
  document.querySelector("header").append(...site.notes.map((note) => el("p", { class: "notice" }, note)));
  function show() {
    for (const [name, input] of inputs) setFilterInput(input, chosen.get(name) || "");
    const found = matching(), originals = found.filter((run) => !list.isShrunk(run.name)), copies = found.length - originals.length;
    clear.hidden = !chosen.size;
    matched.textContent = (chosen.size ? count(found.length) + " of " : "") + plural(runs.length, "run") + (copies ? `, ${plural(copies, "shrunk copy", "shrunk copies")} among them` : "") + (chosen.has("day") ? " · " + chosen.get("day") : "");
    showRuns(found);
    showMatrix(originals);
  }
  address.follow(() => { readAddress(); show(); });
  readAddress();
  show();
  showTrends();
  blocks.theme(() => { show(); showTrends(); });
  let timer = 0;
  addEventListener("resize", () => { clearTimeout(timer); timer = setTimeout(showTrends, 100); });
  root.dataset.drawn = "true";
})();
