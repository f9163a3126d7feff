(body, data, page) => {
  const { run, el, svg, at, count, plural, clip, operations, core, view, redraws, choice, choose, OUTCOMES } = page;
  const STEP = 300, LANE = 16, MAX_LANES = 12, CONTEXT = 2;
  const KINDS = { operation: "operations", message: "messages", noise: "handshakes and polling", log: "logs", disk: "disk", fault: "faults", node: "node states" };

  function rowsOf(o) {
    const row = { kind: "operation", node: o.node, operation: o.index, evidence: core.has(o) };
    const outcome = OUTCOMES[o.outcome] + (o.error ? ": " + o.error : "");
    const begins = { ...row, at: o.invoked, text: `#${o.index} begins: ${o.what}` + (o.ended === null ? ` (${outcome})` : "") };
    return o.ended === null ? [begins] : [begins, { ...row, at: o.ended, text: `#${o.index} ends: ${outcome}` }];
  }
  const byTime = (a, b) => a.at - b.at;
  const rows = operations.flatMap(rowsOf).concat(data.rows).sort(byTime);
  const machines = [...new Set([...data.nodes, ...rows.flatMap((row) => [row.node, row.to])])].filter(Boolean)
    .sort((a, b) => (b === "clients") - (a === "clients") || a.localeCompare(b, "en", { numeric: true }));
  const hasLanes = machines.length <= MAX_LANES && rows.some((row) => row.to);

  // ---------------------------------------------------------------- filters
  const service = el("select", { id: "by-service" }, el("option", { value: "" }, "all"), machines.map((name) => el("option", { value: name }, name)));
  const search = el("input", { id: "by-text", type: "search", placeholder: "words (press /)" });
  const hasEvidence = run.findings.some((finding) => finding.state === "violated") && rows.some((row) => row.evidence);
  const onlyEvidence = el("input", { id: "only-evidence", type: "checkbox", checked: hasEvidence });
  const kinds = new Map(Object.keys(KINDS).filter((kind) => kind === "operation" || rows.some((row) => row.kind === kind)).map((kind) => [kind, el("input", { id: "show-" + kind, type: "checkbox", checked: kind !== "noise" })]));
  const controls = el("div", { class: "controls", id: "log-lines" }, el("label", {}, "Service ", service), el("label", {}, "Text ", search),
    [...kinds].map(([kind, box]) => el("label", {}, box, " " + KINDS[kind])), hasEvidence ? el("label", {}, onlyEvidence, " only the evidence") : null);
  controls.addEventListener("input", (event) => {
    if (event.target === search) onlyEvidence.checked = false;
    showRows();
  });
  addEventListener("keydown", (event) => {
    if (event.key === "/" && event.target.type !== "search" && !event.ctrlKey && !event.metaKey) {
      event.preventDefault();
      search.focus();
    }
  });

  /** A chosen operation brings what was traced to it, also later, and hides what was traced to others. */
  function isChosen(row) {
    if (choice.operation && row.operation !== undefined) return row.operation === choice.operation.index;
    return (row.at >= view.from || view.from === page.begin) && (row.at <= view.to || view.to === page.end);
  }
  /** Few operations last long enough to overlap a log line, so each node's nearest lines come with them. Without a log, its states do. */
  function context() {
    return machines.flatMap((node) => {
      const [logs, states] = ["log", "node"].map((kind) => data.rows.filter((row) => row.kind === kind && row.node === node && !isChosen(row)));
      const lines = logs.length ? logs : states;
      return [...lines.filter((row) => row.at < view.from).slice(-CONTEXT), ...lines.filter((row) => row.at > view.to).slice(0, CONTEXT)];
    }).map((row) => ({ ...row, isContext: true }));
  }
  function matching() {
    const words = search.value.toLowerCase().split(/\s+/).filter(Boolean);
    const inForce = run.strikes.filter((s) => !s.skipped && s.from < view.from && s.to >= view.from)
      .map((s) => ({ at: s.from, kind: "fault", evidence: hasEvidence, text: "still in force: " + page.strikeWords(s) }));
    const { operation } = choice, more = operation ? [...context(), ...(operations.includes(operation) ? [] : rowsOf(operation))] : [];
    return inForce.concat(rows.filter(isChosen), more).sort(byTime).filter((row) => kinds.get(row.kind).checked && (row.evidence || !onlyEvidence.checked)
      && (!service.value || row.kind === "fault" || row.node === service.value || row.to === service.value)
      && words.every((word) => [row.node, row.to, row.trouble, row.text].join(" ").toLowerCase().includes(word)));
  }

  // ---------------------------------------------------------------- rows
  const list = el("div", { class: "rows", tabindex: 0, role: "group", "aria-label": "What happened in the chosen time" });
  const status = el("p", { class: "hint", role: "status" });
  function lanes(row) {
    const x = (name) => (machines.indexOf(name) + 0.5) * LANE, tip = x(row.to) > x(row.node) ? -5 : 5;
    return svg("svg", { width: machines.length * LANE, height: 20, "aria-hidden": "true" },
      svg("path", { class: "lanes", d: machines.map((name) => `M${x(name)} 0v20`).join("") }),
      row.node ? svg("circle", { cx: x(row.node), cy: 10, r: 2.5 }) : null,
      row.to ? svg("path", { d: `M${x(row.node)} 10H${x(row.to)}m${tip} -4l${-tip} 4l${tip} 4` }) : null);
  }
  const line = (row) => el("div", { class: "row " + row.kind + (row.trouble ? " trouble" : "") + (row.evidence ? " evidence" : "") + (row.isContext ? " context" : "") },
    el("span", { class: "when" }, row.kind === "log" && page.run.lateLogs ? "≈" + at(row.at, 2) : at(row.at, page.unit[1] === 1 ? 0 : 4)), hasLanes ? lanes(row) : null,
    el("span", { class: "who" }, row.to ? row.node + " → " + row.to : [row.node, ["log", "disk", "fault"].includes(row.kind) && row.kind].filter(Boolean).join(" ")),
    el("span", { class: "text" }, (row.trouble ? `[${row.trouble}] ` : "") + (row.text || "")));
  function append(found, from) {
    list.append(...found.slice(from, from + STEP).map(line));
    if (found.length <= from + STEP) return;
    const more = el("button", { type: "button" }, "Show more of the other " + count(found.length - from - STEP));
    more.addEventListener("click", () => { list.focus(); more.remove(); append(found, from + STEP); });
    list.append(more);
  }
  function showRows() {
    const found = matching();
    list.replaceChildren();
    list.scrollTop = 0;
    append(found, 0);
    status.textContent = plural(found.length, "row") + (choice.operation ? ` for #${choice.operation.index}, with the nearest lines of each node in grey` : ` from ${at(view.from)} to ${at(view.to)}`);
  }

  // ---------------------------------------------------------------- operations to choose from
  const picker = el("select", { id: "by-operation", size: 5, "aria-label": "Operation to show" });
  const lookup = el("input", { id: "history", type: "search", "aria-label": "Find an operation", placeholder: "Find an operation: #12, k3, unknown…" });
  const description = el("p", { class: "chosen" });
  let searchable = operations;
  picker.addEventListener("change", () => choose(searchable.find((o) => String(o.index) === picker.value)));
  picker.addEventListener("keydown", (event) => { if (event.key === "Escape") choose(null); });
  /** Whole words match first, so that `k1` does not find `k10`. */
  function find(query) {
    if (/^#\d+$/.test(query)) return searchable.filter((o) => "#" + o.index === query);
    const wordsOf = (text) => text.toLowerCase().split(/[\s:,"=[\]]+/).filter(Boolean), words = wordsOf(query);
    const textOf = (o) => [o.what, o.process, o.node, OUTCOMES[o.outcome], o.error].join(" ").toLowerCase();
    const partly = searchable.filter((o) => words.every((word) => textOf(o).includes(word)));
    const wholly = partly.filter((o) => words.every((word) => wordsOf(textOf(o)).includes(word)));
    return wholly.length ? wholly : partly;
  }
  async function lookUp() {
    searchable = await page.allOperations();
    const found = showOperations();
    if (found.length === 1) choose(found[0]);
  }
  lookup.addEventListener("input", lookUp);
  function showOperations() {
    const option = (o) => el("option", { value: o.index }, `#${o.index} ${clip(o.what, 60)}` + (o.outcome === page.OK ? "" : ` (${OUTCOMES[o.outcome]})`));
    const query = lookup.value.trim();
    const found = query ? find(query) : searchable.filter((o) => !core.has(o) && o.until >= view.from && o.invoked <= view.to);
    const label = (found.length > STEP ? `The first ${STEP} of ` : "") + (query ? plural(found.length, "match", "matches") : count(found.length) + " in this time");
    picker.replaceChildren(el("option", { value: "" }, "No operation chosen"));
    if (core.size && !query) picker.append(el("optgroup", { label: "The evidence" }, [...core].sort((a, b) => a.index - b.index).map(option)));
    picker.append(el("optgroup", { label }, found.slice(0, STEP).map(option)));
    if (query && searchable.length < run.totals.operations) description.textContent = `This page has only ${count(searchable.length)} of ${plural(run.totals.operations, "operation")}; history.jsonl has all of them.`;
    return found;
  }

  // ---------------------------------------------------------------- links into the list
  function follow(hash) {
    const index = /^#operation-(\d+)$/.exec(hash)?.[1];
    if (!index && hash !== "#history" && hash !== "#log-lines") return;
    for (const [kind, box] of kinds) box.checked = hash === "#log-lines" ? ["log", "node", "fault"].includes(kind) : kind !== "noise";
    onlyEvidence.checked = false;
    search.value = "";
    lookup.value = index ? "#" + index : "";
    showRows();
    lookUp().then(() => controls.scrollIntoView());
  }
  for (const event of ["load", "hashchange"]) addEventListener(event, () => follow(location.hash));
  addEventListener("click", (event) => { if (event.target.hash === location.hash) follow(location.hash); });

  body.append(controls, description, el("div", { class: "trace" }, el("div", { class: "lookup" }, lookup, picker), list), status,
    ...data.leftOut.map((sentence) => el("p", { class: "hint left-out" }, sentence)));
  let shown = null;
  redraws.push(() => {
    const chosen = choice.operation ? String(choice.operation.index) : "", state = [view.from, view.to, chosen].join();
    if (state === shown) return;
    if (shown !== null) onlyEvidence.checked = false;
    shown = state;
    // The list stays as it is while the arrow keys move through it.
    if (!chosen || ![...picker.options].some((option) => option.value === chosen)) showOperations();
    picker.value = chosen;
    description.textContent = chosen ? page.describe(choice.operation).filter(Boolean).join(" · ") : "Choose an operation to see what the nodes logged around it.";
    showRows();
  });
}
