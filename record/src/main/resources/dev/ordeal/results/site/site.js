"use strict";
(() => {
  const { root, el, svg, byId, color, count, plural, clip, span, badge, table, chart, legend, legendOf, withTip } = blocks;
  const site = JSON.parse(byId("data").textContent);
  const NONE = "–";
  const DAY = 86400e3;

  const runs = site.runs.map(({ name, summary }) => {
    const f = summary.figures;
    return {
      ...summary, cluster: summary.cluster === "jvm" ? "one-jvm" : summary.cluster, name, figures: f, at: Date.parse(summary.startedAt) || 0,
      // The time where the run was, not where the reader is.
      day: summary.startedAt.slice(0, 10), time: summary.startedAt.slice(11, 16),
      fault: summary.faults.join(" + ") || "no faults",
      unknownShare: f && f.operations ? f.unknown / f.operations : null,
      effective: f ? Object.values(f.effective).reduce((a, b) => a + b, 0) : null,
      text: [name, summary.sentence, summary.violated.join(" "), "seed " + summary.seed, summary.bug || ""].join("\n").toLowerCase(),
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
    { name: "text", label: "Search", accepts: (run, value) => value.toLowerCase().split(/\s+/).every((word) => run.text.includes(word)) },
  ];
  const chosen = new Map();
  function readAddress() {
    chosen.clear();
    const address = new URLSearchParams(location.hash.slice(1));
    for (const filter of FILTERS) if (address.get(filter.name)) chosen.set(filter.name, address.get(filter.name));
  }
  function choose(changes) {
    for (const [name, value] of Object.entries(changes)) { if (value) chosen.set(name, value); else chosen.delete(name); }
    history.replaceState(null, "", "#" + new URLSearchParams([...chosen]));
    show();
  }
  const matching = () => runs.filter((run) => FILTERS.every((filter) => !chosen.has(filter.name) || filter.accepts(run, chosen.get(filter.name))));

  const form = byId("filters");
  const inputs = new Map();
  for (const { name, label, options } of FILTERS.filter((filter) => filter.label)) {
    const input = options
      ? el("select", { id: "by-" + name }, el("option", { value: "" }, "all"), options.map((option) => (Array.isArray(option) ? el("option", { value: option[0] }, option[1]) : el("option", {}, option))))
      : el("input", { id: "by-" + name, type: "search", placeholder: "seed, check, word…" });
    input.addEventListener("input", () => choose({ [name]: input.value.trim() }));
    inputs.set(name, input);
    form.append(el("label", { for: "by-" + name }, label, input));
  }
  form.addEventListener("submit", (event) => event.preventDefault());
  const clear = el("button", { type: "button" }, "Show all");
  clear.addEventListener("click", () => choose(Object.fromEntries(FILTERS.map((filter) => [filter.name, ""]))));
  const matched = el("p", { class: "matched", role: "status" });
  form.append(clear, matched);

  // ---------------------------------------------------------------- the table of runs
  const percent = (share) => (share === null ? NONE : (100 * share).toFixed(share && share < 0.1 ? 1 : 0) + " %");
  const measured = (run, figure, format) => (run.figures && run.figures[figure] !== null ? format(run.figures[figure]) : NONE);
  const link = (run) => "runs/" + encodeURIComponent(run.name) + (["failed", "unfinished"].includes(run.verdict) ? "/" : "/report.html");
  const COLUMNS = [
    { head: "Started", by: (run) => run.at, cell: (run) => el("a", { href: link(run) }, run.day ? run.day + " " + run.time : run.name), kind: "time" },
    { head: "Verdict", by: (run) => run.verdict, cell: (run) => badge(run.verdict) },
    { head: "Result", by: (run) => run.sentence, cell: (run) => withTip(el("span", {}, clip(run.sentence, 100)), [run.name, run.sentence, "seed " + run.seed, run.bug && "planted bug: " + run.bug]), kind: "result" },
    { head: "Seed", by: (run) => Number(run.seed), cell: (run) => run.seed, kind: "number" },
    { head: "System", by: (run) => run.system, cell: (run) => run.system },
    { head: "Workload", by: (run) => run.workload, cell: (run) => run.workload },
    { head: "Faults", by: (run) => run.fault, cell: (run) => run.fault },
    { head: "Cluster", by: (run) => run.cluster, cell: (run) => run.cluster + ", " + run.nodes },
    { head: "Operations", by: (run) => run.figures?.operations ?? -1, cell: (run) => measured(run, "operations", count), kind: "number" },
    { head: "ok/s", by: (run) => run.figures?.okPerSecond ?? -1, cell: (run) => measured(run, "okPerSecond", (n) => count(Math.round(n))), kind: "number" },
    { head: "p99", by: (run) => run.figures?.p99Nanos ?? -1, cell: (run) => measured(run, "p99Nanos", span), kind: "number" },
    { head: "Unknown", by: (run) => run.unknownShare ?? -1, cell: (run) => percent(run.unknownShare), kind: "number" },
    { head: "In effect", by: (run) => run.effective ?? -1, cell: (run) => (run.figures ? run.effective + " of " + run.figures.strikes : NONE), kind: "number" },
  ];
  const STEP = 100;
  let shown = STEP;
  let order = { column: COLUMNS[0], down: true };
  const heads = COLUMNS.map((column) => {
    const button = el("button", { type: "button", class: "sort" }, column.head);
    button.addEventListener("click", () => {
      order = { column, down: order.column === column ? !order.down : column.kind === "number" || column.kind === "time" };
      show();
    });
    return el("th", { scope: "col", class: column.kind }, button);
  });
  const body = el("tbody");
  const more = el("button", { type: "button" });
  more.addEventListener("click", () => { shown *= 4; show(false); });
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

  // ---------------------------------------------------------------- what nights remember
  const nightly = new Map(site.nights.flatMap((night) => night.signatures.map((seen) => [seen.id, seen.state.toLowerCase()])));
  const sight = ({ night, revision }) => night + (revision ? " (" + clip(revision, 12) + ")" : "");
  const path = (file) => file.split("/").map(encodeURIComponent).join("/");
  /** Sentences often begin with the rule, which is the heading. */
  const withoutTitle = ({ signature, sentence }) => (signature.rule && sentence.startsWith(signature.rule + ": ") ? sentence.slice(signature.rule.length + 2) : sentence);
  function showSignatures() {
    byId("signatures").hidden = !site.signatures.length;
    if (!site.signatures.length) return;
    const rows = [...site.signatures].sort((a, b) => a.gone - b.gone || (a.last.night === b.last.night ? b.runs - a.runs : a.last.night < b.last.night ? 1 : -1)).map((it) => [
      badge(it.gone ? "gone" : nightly.get(it.signature.id) || "known"),
      el("div", {}, el("b", {}, [it.signature.system, it.signature.kind || it.signature.rule || it.signature.check].filter(Boolean).join(": ")), " ", el("span", { class: "muted mono" }, it.signature.id), el("div", {}, clip(withoutTitle(it), 200)),
        it.story.length || it.command ? el("details", { class: "story" }, el("summary", {}, "The smallest run"), el("pre", {}, [...it.story, "", it.command].join("\n").trim()), it.repeats && el("p", { class: "hint" }, "It repeats in " + it.repeats + " replays.")) : null,
        it.report && el("a", { href: path(it.report) }, "its report"), " ", it.plan && el("a", { href: path(it.plan) }, "its plan")),
      it.campaign, count(it.runs), count(it.nights), sight(it.first), sight(it.last),
    ]);
    byId("signatures").querySelector(".body").append(table(null, ["", "Violation", "Campaign", "Runs", "Nights", "First seen", "Last seen"], rows, ["", "", "", "number", "number", "time", "time"]));
  }
  /** A night with known violations has exit code 0, but is not valid. */
  const resultOf = (night) => (night.exitCode === 0 && sum(night, "violated") ? "known" : ["valid", "violated", "undecided"][night.exitCode] || "failed");
  const sum = (night, figure) => night.campaigns.reduce((all, campaign) => all + campaign[figure], 0);
  const reportOf = (id) => site.signatures.find((it) => it.signature.id === id)?.report || site.searches.flatMap((search) => search.bugs).find((bug) => bug.id === id && bug.report)?.report;
  const finding = (title, report) => el("div", {}, report ? el("a", { href: path(report) }, title) : title);
  const triesOf = (head) => Object.values(head.tries).reduce((a, b) => a + b, 0);
  const searchLink = (head, text) => el("a", { href: path("searches/" + head.name + "/index.html") }, text);
  const searchesOf = (night) => site.searches.filter(({ head }) => Date.parse(head.writtenAt) >= Date.parse(night.startedAt) && Date.parse(head.writtenAt) <= Date.parse(night.endedAt));
  function showSearches() {
    byId("searches").hidden = !site.searches.length;
    const rows = site.searches.map(({ head, bugs }) => [
      head.writtenAt.slice(0, 16).replace("T", " "), badge(head.verdict), searchLink(head, head.name),
      el("div", {}, clip(head.sentence, 200), bugs.map((bug) => finding(bug.title, bug.report || reportOf(bug.id)))), count(triesOf(head)),
    ]);
    byId("searches").querySelector(".body").append(table(null, ["Written", "Verdict", "Search", "Result", "Tries"], rows, ["time", "", "", "", "number"]));
  }
  function showNights() {
    byId("nights").hidden = !site.nights.length;
    if (!site.nights.length) return;
    const rows = [...site.nights].reverse().map((night) => [
      night.night, badge(resultOf(night)),
      el("div", {}, night.sentence, night.signatures.map((seen) => finding(seen.state.toLowerCase() + ": " + seen.title, reportOf(seen.id))),
        searchesOf(night).map(({ head }) => el("div", {}, searchLink(head, "search " + head.name), ", " + plural(triesOf(head), "try", "tries"))),
        night.warnings.map((warning) => el("div", { class: "muted" }, "⚠ " + warning))),
      count(sum(night, "runs")), count(sum(night, "violated")), count(sum(night, "undecided")), clip(night.revision, 12),
    ]);
    byId("nights").querySelector(".body").append(table(null, ["Night", "Result", "", "Runs", "Violated", "Undecided", "Revision"], rows, ["time", "", "", "number", "number", "number", "mono"]));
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
    const faults = [...group(recent, (run) => (run.faults.length ? run.faults : ["none"])).keys()].sort((a, b) => (b === "none") - (a === "none") || (a < b ? -1 : 1));
    const rows = [...group(recent, (run) => run.system + "\n" + run.workload)].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, ofRow]) => {
      const cells = group(ofRow, (run) => (run.faults.length ? run.faults : ["none"]));
      return [ofRow[0].system, ofRow[0].workload, ...faults.map((fault) => cell(cells.get(fault), fault, days))];
    });
    byId("matrix").hidden = !rows.length;
    byId("matrix").querySelector(".body").replaceChildren(el("div", { class: "scroll" }, el("table", { class: "matrix" },
      el("thead", {}, el("tr", {}, ["System", "Workload", ...faults].map((head) => el("th", { scope: "col" }, head)))),
      el("tbody", {}, rows.map((row) => el("tr", {}, row.map((one) => el("td", {}, one))))))));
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
  const median = (values) => {
    const sorted = values.filter((value) => value !== null && value !== undefined).sort((a, b) => a - b);
    return sorted.length ? sorted[Math.floor((sorted.length - 1) / 2)] : null;
  };
  const LINES = [["ok", []], ["partition", [7, 3]], ["valid", [2, 3]], ["unknown", [9, 2, 2, 2]], ["pause", []], ["undecided", [4, 2]]];
  const short = (n) => (n >= 1e6 ? n / 1e6 + " M" : n >= 1e4 ? n / 1e3 + " k" : count(Math.round(n * 100) / 100));
  const names = (some, of) => [...group(some.flatMap((run) => Object.entries(of(run))), ([name]) => name)].sort((a, b) => b[1].length - a[1].length).slice(0, LINES.length).map(([name]) => name).sort();
  function showTrends(found) {
    const measuredRuns = found.filter((run) => run.figures && run.day);
    const days = [...group(measuredRuns, (run) => run.day)].sort(([a], [b]) => (a < b ? -1 : 1));
    const grid = byId("trends").querySelector(".body");
    byId("trends").hidden = days.length < 2;
    grid.replaceChildren();
    const xs = days.map(([day]) => Date.parse(day));
    const perDay = (of) => days.map(([, some]) => median(some.map(of)));
    trend(grid, "Throughput, ok per second", xs, [["ok/s", perDay((run) => run.figures.okPerSecond)]], short);
    trend(grid, "Latency of successful operations", xs, [["median", perDay((run) => run.figures.p50Nanos)], ["p99", perDay((run) => run.figures.p99Nanos)]], span, true);
    trend(grid, "Time without a leader, for each run", xs, [["no leader", perDay((run) => run.figures.leaderlessNanos)]], span);
    trend(grid, "Share of operations with an unknown outcome", xs, [["unknown", perDay((run) => run.unknownShare)]], percent);
    trend(grid, "Faults in effect, for each run", xs, names(measuredRuns, (run) => run.figures.effective).map((name) => [name, perDay((run) => run.figures.effective[name])]), short);
    trend(grid, "Events in the nodes, for each run", xs, names(measuredRuns, (run) => run.figures.events).map((name) => [name, perDay((run) => run.figures.events[name])]), short);
  }
  function showCoverage() {
    if (site.nights.length < 2) return;
    const coverage = site.nights.map((night) => {
      const all = {};
      for (const campaign of night.campaigns) for (const [name, n] of Object.entries(campaign.coverage)) all[name] = (all[name] || 0) + n;
      return all;
    });
    const stage = el("div", { class: "grid" });
    const body = byId("nights").querySelector(".body");
    body.querySelector(".grid")?.remove();
    body.append(stage);
    trend(stage, "Coverage of each nightly run", site.nights.map((night) => Date.parse(night.night.slice(0, 10)) || 0),
      names(coverage, (all) => all).map((name) => [name, coverage.map((all) => all[name] ?? null)]), short, true);
  }
  function trend(grid, title, xs, lines, format, log = false) {
    const sets = lines.map(([label, values], i) => ({ label, values, ink: LINES[i][0], dash: LINES[i][1], width: 2, dots: xs.length < 40 })).filter((set) => set.values.some((value) => value !== null));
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
  const parts = [showMatrix, showCoverage, showTrends, showRuns];
  for (const note of site.notes) byId("tiles").after(el("p", { class: "notice" }, note));
  showSignatures();
  showNights();
  showSearches();
  function show(fromTheTop = true) {
    if (fromTheTop) shown = STEP;
    for (const [name, input] of inputs) if (document.activeElement !== input) input.value = chosen.get(name) || "";
    const found = matching();
    clear.hidden = !chosen.size;
    matched.textContent = (chosen.size ? count(found.length) + " of " : "") + plural(runs.length, "run") + (chosen.has("day") ? " · " + chosen.get("day") : "");
    for (const part of parts) part(found);
  }
  const inADay = runs.filter((run) => run.at > latest - DAY);
  const searched = site.searches.length ? [["Tries in " + plural(site.searches.length, "search", "searches"), count(site.searches.reduce((all, { head }) => all + triesOf(head), 0))]] : [];
  const tiles = [...searched, ["Recorded runs", count(runs.length)], ...["valid", "violated", "undecided", "failed", "unfinished"].map((verdict) => ["Last day: " + verdict, count(inADay.filter((run) => run.verdict === verdict).length)])];
  byId("tiles").append(...tiles.map(([name, value]) => el("div", {}, el("dt", {}, name), el("dd", {}, value))));
  addEventListener("hashchange", () => { readAddress(); show(); });
  readAddress();
  show();
  blocks.theme(() => show());
  let timer = 0;
  addEventListener("resize", () => { clearTimeout(timer); timer = setTimeout(() => { showCoverage(); showTrends(matching()); }, 100); });
  root.dataset.drawn = "true";
})();
