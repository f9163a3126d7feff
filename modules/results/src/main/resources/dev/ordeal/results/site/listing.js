"use strict";
/** How the index and the page of a night show nights, runs and searches. `top` leads to the results directory, which has these `files`. */
function listing(top, files) {
  const { el, count, plural, clip, badge, table, ifRawFiles, withTip } = blocks;
  const MAX_BOUNDS = 3;
  const existing = new Set(files);
  const href = (file) => top + file.split("/").map(encodeURIComponent).join("/");
  /** Null if the file was deleted. */
  const link = (file, text) => (existing.has(file) ? el("a", { href: href(file) }, text) : null);
  const nightHref = (name) => href(`nights/${name}/index.html`);
  const sum = (night, figure) => night.campaigns.reduce((total, campaign) => total + campaign[figure], 0);
  const revision = (name) => (/^[0-9a-f]{13,}$/.test(name) ? name.slice(0, 12) : name);
  const sight = (seen) => (seen.revision ? `revision ${revision(seen.revision)} (night ${seen.night})` : "night " + seen.night);

  // ---------------------------------------------------------------- nights
  const OUTCOMES = {
    valid: ["✓", "no violation"], new: ["✕", "new or returned bug"], failing: ["●", "job failed without a new bug"], known: ["○", "known bug"], undecided: ["?", "undecided"], failed: ["!", "failed to run"],
    unfinished: ["…", "unfinished"],
  };
  const verdicts = (countOf) => ["valid", "violated", "undecided", "failed"].filter(countOf).map((verdict) => count(countOf(verdict)) + " " + (verdict === "failed" ? "aborted" : verdict)).join(", ");
  /** `outcome` is a NightOutcome; see NightOutcome.java. */
  function banner(night, outcome, name) {
    const runs = sum(night, "runs");
    return el("div", { class: "banner " + outcome.kind, role: "status" },
      el("p", { class: "state" }, OUTCOMES[outcome.kind][0] + " ", name, el("span", { class: "system" }, night.suite + (night.revision ? " at revision " + revision(night.revision) : ""))),
      el("h1", {}, outcome.headline),
      el("p", { class: "summary" }, plural(runs, night.endedAt ? "run" : "finished run") + (runs ? ": " + verdicts((verdict) => sum(night, verdict)) : "") + ". " + outcome.job),
      night.bounds.length ? el("ul", { class: "remarks" }, night.bounds.slice(0, MAX_BOUNDS).map(({ kind, sentence }) => el("li", {}, `Bound (${kind}): ${sentence}`)),
        night.bounds.length > MAX_BOUNDS ? el("li", {}, el("a", { href: nightHref(night.night) + "#bounds" }, "and " + plural(night.bounds.length - MAX_BOUNDS, "more bound"))) : null) : null);
  }

  // ---------------------------------------------------------------- runs and searches
  /** A run without a report has only its raw files. */
  const runLink = (name, text) => link(`runs/${name}/report.html`, text) || ifRawFiles(href(`runs/${name}/nodes/`), el("a", { href: href(`runs/${name}/`) }, text), text);
  const remark = (text) => el("span", { class: "badge plain remark" }, text);
  const planted = (bug) => (bug ? remark("planted: " + bug) : null);
  /** Whether a run is the smaller copy of a violated run, which shrinking has recorded. */
  const isShrunk = (name) => /^\d{8}-\d{6}-shrunk-/.test(name);
  /** The sentence of a run, after all that qualifies it. Hovering over a badge, or over the short sentence of a valid run, gives the details. */
  function runResult(name, run) {
    const disturbances = Object.entries(run.disturbances || {});
    const bounds = (run.bounds || []).filter((bound) => !disturbances.some(([, sentence]) => bound.sentence.startsWith(sentence.replace(/…$/, ""))));
    return [
      isShrunk(name) ? remark("shrunk copy") : null, planted(run.bug),
      ...disturbances.map(([kind, sentence]) => withTip(el("span", { class: "badge undecided remark" }, "⚠ " + kind), [kind, sentence])),
      ...bounds.map(({ kind, sentence }) => withTip(remark("bound: " + kind), [kind, sentence])),
      run.excuses?.length ? withTip(remark("excused evidence"), ["excused evidence", ...run.excuses]) : null,
      run.verdict === "valid" ? withTip(el("span", {}, run.sentence.split(":")[0]), [run.sentence]) : el("span", {}, run.sentence),
    ];
  }
  /** `3 of 4`, and how many of the 3 were not in the plan. */
  function faultsInEffect({ figures }, unit = "") {
    if (!figures) return "–";
    const total = (counts) => Object.values(counts || {}).reduce((a, b) => a + b, 0), forProbes = total(figures.forProbes);
    return [`${total(figures.effective)} of ${figures.strikes}${unit}`, forProbes ? el("div", { class: "muted" }, forProbes + " added by Ordeal") : null];
  }
  const searches = (some) => table(null, ["Written", "Verdict", "Search", "Result", "Tries"], some.map(({ page, head, bugs }) => [
    head.writtenAt.slice(0, 16).replace("T", " "), badge(head.verdict === "valid" && bugs.length ? "known" : head.verdict), link(page, head.name) || head.name,
    el("div", {}, planted(head.plantedBug), clip(head.sentence, 200), bugs.map((found) => el("div", {}, link(found.report, found.title) || found.title))),
    count(Object.values(head.tries).reduce((a, b) => a + b, 0)),
  ]), ["time", "", "text", "result", "number"]);

  return { MAX_BOUNDS, link, nightHref, sight, OUTCOMES, verdicts, banner, planted, runLink, isShrunk, runResult, faultsInEffect, searches };
}
