// @ts-check
/// <reference path="../report.js" />
/**
 * The list of all that happened in the time that is shown, and the count of what the search box finds.
 *
 * @param {HTMLElement} body
 * @param {{ nodes: string[], rows: Row[], gaps: { kind: string, node: string, from: number, to: number, text: string }[], leftOut: string[] }} data
 * @param {typeof page} report
 */
(body, data, report) => {
  const { run, el, svg, at, count, plural, core, view, redraws, choice, filter, store, OUTCOMES } = report;
  const STEP = 300, LANE = 16, MAX_LANES = 12, CONTEXT = 2;

  /** @type {(a: Row, b: Row) => number} */
  const byTime = (a, b) => a.at - b.at;
  const machines = [...new Set([...data.nodes, ...store.initial.map((o) => o.node), ...data.rows.flatMap((row) => [row.node, row.to])])].filter(Boolean)
    .sort((a, b) => Number(b === "clients") - Number(a === "clients") || a.localeCompare(b, "en", { numeric: true }));
  const hasLanes = machines.length <= MAX_LANES && data.rows.some((row) => row.to);
  const hasEvidence = run.findings.some((finding) => finding.state === "violated") && (core.size > 0 || data.rows.some((row) => row.evidence));
  report.opening.onlyEvidence = hasEvidence;

  // ---------------------------------------------------------------- filters
  const service = el("select", { id: "by-service" }, el("option", { value: "" }, "all"), machines.map((name) => el("option", { value: name }, name)));
  const outcome = el("select", { id: "by-outcome" }, el("option", { value: "" }, "all"), OUTCOMES.map((name) => el("option", { value: name }, name)));
  const onlyEvidence = el("input", { id: "only-evidence", type: "checkbox" });
  const kinds = new Map(Object.keys(RowFilter.KINDS).filter((kind) => kind === "operation" || data.rows.some((row) => row.kind === kind))
    .map((kind) => [kind, el("input", { id: "show-" + kind, type: "checkbox" })]));
  const controls = el("div", { class: "controls" }, machines.length ? el("label", {}, "Service ", service) : null, el("label", {}, "Outcome ", outcome),
    [...kinds].map(([kind, box]) => el("label", {}, box, " " + RowFilter.KINDS[kind])), hasEvidence ? el("label", {}, onlyEvidence, " only the evidence") : null);
  controls.addEventListener("input", (event) => {
    filter.service = service.value;
    filter.kinds = Object.keys(RowFilter.KINDS).filter((kind) => kinds.get(kind)?.checked ?? RowFilter.DEFAULT_KINDS.includes(kind));
    filter.outcome = outcome.value;
    // Like a search, an outcome is looked for in the whole run.
    filter.onlyEvidence = onlyEvidence.checked && event.target !== outcome;
    report.changeView();
  });
  function showFilters() {
    service.value = filter.service;
    outcome.value = filter.outcome;
    onlyEvidence.checked = filter.onlyEvidence;
    for (const [kind, box] of kinds) box.checked = filter.kinds.includes(kind);
  }

  // ---------------------------------------------------------------- what is listed
  /**
   * A chosen operation brings what was traced to it, also later, and hides what was traced to others.
   *
   * @param {Row} row
   */
  function isInView(row) {
    if (choice.operation && row.operation !== undefined) return row.operation === choice.operation.index;
    return report.overlapsView(row.at, row.at);
  }
  /**
   * Few operations last long enough to overlap a log line, so each node's nearest lines come with them. Without a log, its states do.
   *
   * @returns {Row[]}
   */
  function findContext() {
    return machines.flatMap((node) => {
      const [logs, states] = ["log", "node"].map((kind) => data.rows.filter((row) => row.kind === kind && row.node === node && !isInView(row)));
      const lines = logs.length ? logs : states;
      return [...lines.filter((row) => row.at < view.from).slice(-CONTEXT), ...lines.filter((row) => row.at > view.to).slice(0, CONTEXT)];
    }).map((row) => ({ ...row, isContext: true }));
  }
  /** @returns {Row[]} the strikes that began before the time that is shown, and reach into it */
  function findInForce() {
    return run.strikes.filter((s) => !s.skipped && s.from < view.from && s.to >= view.from)
      .map((s) => ({ at: s.from, kind: "fault", strike: s.id, evidence: hasEvidence, text: "still in force: " + report.strikeWords(s) }));
  }
  /** @returns {Row[]} the gaps in the time that is shown. They may hide a match, so no search leaves them out */
  function findGaps() {
    return data.gaps.filter((gap) => !filter.onlyEvidence && filter.shows(gap) && report.overlapsView(gap.from, gap.to)).map((gap) => (
      { at: Math.max(gap.from, view.from), kind: gap.kind, node: gap.node, isGap: true, text: `Missing from ${at(gap.from)} to ${at(gap.to)}: ${gap.text}` }));
  }
  /** @returns {Operation[]} the matches in the whole run */
  function findOperations() {
    if (!filter.kinds.includes("operation")) return [];
    return filter.onlyEvidence ? filter.findOperations().filter((o) => core.has(o)) : filter.findOperations();
  }
  /**
   * Each operation is listed with its end, even if that is outside the time that is shown.
   *
   * @param {Operation} o
   * @returns {Row[]}
   */
  function rowsOf(o) {
    const evidence = core.has(o), name = OperationStore.nameOf(o), result = OUTCOMES[o.outcome] + (o.error ? ": " + o.error : "");
    const begins = { at: o.invoked, kind: "operation", node: o.node, operation: o.index, name, evidence, text: "begins: " + o.what };
    if (o.completed === null) return [{ ...begins, text: begins.text + " (the record has no end of it)" }];
    return [begins, { at: o.completed, kind: "operation", node: o.answerer || o.node, operation: o.index, name, evidence, text: "ends: " + result }];
  }

  // ---------------------------------------------------------------- rows
  const list = el("div", { class: "rows", tabindex: 0, role: "group", "aria-label": "What happened in the chosen time" });
  const description = el("p", { class: "chosen" });
  /** @param {Row} row */
  function drawLanes(row) {
    /** @param {string} name */
    const x = (name) => (machines.indexOf(name) + 0.5) * LANE;
    const tip = x(row.to) > x(row.node) ? -5 : 5;
    return svg("svg", { width: machines.length * LANE, height: 20, "aria-hidden": "true" },
      svg("path", { class: "lanes", d: machines.map((name) => `M${x(name)} 0v20`).join("") }),
      row.node ? svg("circle", { cx: x(row.node), cy: 10, r: 2.5 }) : null,
      row.to ? svg("path", { d: `M${x(row.node)} 10H${x(row.to)}m${tip} -4l${-tip} 4l${tip} 4` }) : null);
  }
  /**
   * The text of a row, with a link to its operation or its strike.
   *
   * @param {Row} row
   */
  function drawText(row) {
    const text = (row.trouble ? `[${row.trouble}] ` : "") + (row.text || "");
    if (row.kind === "operation") return [el("a", { href: "#operation-" + row.operation }, row.name), " " + text];
    return row.strike === undefined ? text : el("a", { href: report.linkToStrike(run.strikes.find((s) => s.id === row.strike)) }, text);
  }
  /** @param {Row} row */
  function drawRow(row) {
    const marks = [row.kind, row.trouble && "trouble", row.evidence && "evidence", row.isContext && "context", row.isGap && "gap"];
    return el("div", { class: "row " + marks.filter(Boolean).join(" ") },
      el("span", { class: "when" }, row.kind === "log" && run.lateLogs ? "≈" + at(row.at, 2) : at(row.at, report.unit[1] === 1 ? 0 : 4)), hasLanes ? drawLanes(row) : null,
      el("span", { class: "who" }, RowFilter.describeSource(row)),
      el("span", { class: "text" }, drawText(row)));
  }
  /**
   * Appends the next rows, and a button for more. Each click lists four times as many, so that a few reach the last one.
   *
   * @param {Row[]} rows
   * @param {number} listed
   */
  function appendRows(rows, listed) {
    const until = Math.max(STEP, 4 * listed);
    for (const row of rows.slice(listed, until)) list.append(drawRow(row));
    if (rows.length <= until) return;
    const more = el("button", { type: "button", class: "more" }, `Show more: these are ${count(until)} of ${count(rows.length)} rows`);
    more.addEventListener("click", () => {
      more.remove();
      appendRows(rows, until);
      address.jumpTo(list.children[until], "nearest");
    });
    list.append(more);
  }

  // ---------------------------------------------------------------- counts
  /** @type {(operations: number, rows: number) => string} */
  const formatCounts = (operations, rows) => plural(operations, "operation") + " and " + plural(rows, "other row");
  /** Stands in place of the counts until the reader asks for all operations of a long history. */
  function offerToLoad() {
    const load = el("button", { type: "button" }, "Load all");
    load.addEventListener("click", () => {
      // The counts replace this button.
      address.jumpTo(document.getElementById("found"), "nearest");
      report.changeView();
    });
    return [`The list has only ${count(store.loaded.length)} of the run's ${plural(store.total, "operation")} until you zoom or search. `, load];
  }

  function showRows() {
    // Other rows have no outcome, so that filter leaves them only around a chosen operation.
    const [allOperations, allRows] = [findOperations(), filter.outcome && !choice.operation ? [] : filter.findRows(data.rows)];
    const operations = allOperations.filter((o) => (choice.operation ? o === choice.operation : report.overlapsView(o.invoked, o.until)));
    const rows = allRows.filter(isInView), gaps = findGaps();
    const around = filter.findRows([...findInForce(), ...(choice.operation ? findContext() : [])]);
    list.replaceChildren();
    list.scrollTop = 0;
    appendRows([...around, ...gaps].concat(operations.flatMap(rowsOf), rows).sort(byTime), 0);

    const hasOthers = filter.isSearching() && operations.length + rows.length < allOperations.length + allRows.length;
    const scope = choice.operation ? " for " + OperationStore.nameOf(choice.operation) : filter.onlyEvidence ? " of the evidence in this time" : filter.isSearching() ? " match in this time" : " in this time";
    const lacksOperations = !store.isComplete() && !filter.onlyEvidence && filter.kinds.includes("operation");
    const counts = [
      formatCounts(operations.length, rows.length) + scope + (hasOthers ? `; ${formatCounts(allOperations.length, allRows.length)} in the whole run.` : "."),
      gaps.length ? " Some rows of this time are missing, as the list says." : "",
      lacksOperations ? ` This page has only ${count(store.loaded.length)} of the run's ${plural(store.total, "operation")}, and counts no others: see the history's file.` : "",
    ];
    document.getElementById("found").replaceChildren(...(lacksOperations && store.canUnpack() ? offerToLoad() : counts));
    description.textContent = choice.operation
      ? report.describe(choice.operation).filter(Boolean).join(" · ") + ". The nearest lines of each node are grey."
      : "Choose an operation to see what the nodes logged around it.";
  }

  body.append(controls, description, el("div", { class: "trace" }, list), ...data.leftOut.map((sentence) => el("p", { class: "hint left-out" }, sentence)));
  let shown = "";
  redraws.push(() => {
    // Hovering draws the panels again, which must not reset the list.
    const state = JSON.stringify([view, choice.operation?.index, filter.text, filter.service, filter.outcome, filter.kinds, filter.onlyEvidence, store.loaded.length, store.isUnpacking()]);
    if (state === shown) return;
    shown = state;
    showFilters();
    if (store.isUnpacking()) document.getElementById("found").textContent = "Loading all operations…"; else showRows();
  });
}
