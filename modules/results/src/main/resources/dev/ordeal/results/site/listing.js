"use strict";
/** How the index and the page of a night show nights, bugs, runs and searches. `top` leads to the results directory, which has these `files`. */
function listing(top, files) {
  const { el, count, plural, clip, badge, table, pairs, ifRawFiles, withTip } = blocks;
  const MAX_BOUNDS = 3;
  const existing = new Set(files);
  const href = (file) => top + file.split("/").map(encodeURIComponent).join("/");
  /** Null if the file was deleted. */
  const link = (file, text) => (existing.has(file) ? el("a", { href: href(file) }, text) : null);
  const nightHref = (name) => href(`nights/${name}/index.html`);
  const sum = (night, figure) => night.campaigns.reduce((total, campaign) => total + campaign[figure], 0);
  const revision = (name) => (/^[0-9a-f]{13,}$/.test(name) ? name.slice(0, 12) : name);
  const sight = (seen) => (seen.revision ? `revision ${revision(seen.revision)} (night ${seen.night})` : "night " + seen.night);
  const stateOf = (group) => ["NEW", "BACK", "KNOWN", "GONE"].find((state) => group.some((seen) => seen.state === state)).toLowerCase();

  // ---------------------------------------------------------------- nights
  const OUTCOMES = {
    valid: ["✓", "no violation"], new: ["✕", "new or returned bug"], failing: ["●", "job failed without a new bug"], known: ["○", "known bug"], undecided: ["?", "undecided"], failed: ["!", "failed to run"],
    unfinished: ["…", "unfinished"],
  };
  /** A night with known bugs may have exit code 0, but is not valid. */
  function outcomeOf(night) {
    const has = (state) => night.signatures.some((seen) => seen.state === state);
    if (has("NEW") || has("BACK")) return "new";
    if (!night.endedAt) return "unfinished";
    if (night.exitCode === 0) return has("KNOWN") || sum(night, "violated") ? "known" : "valid";
    return night.exitCode === 1 ? "failing" : night.exitCode === 2 ? "undecided" : "failed";
  }
  function headline(night) {
    const bugs = (state) => night.signatures.filter((seen) => seen.state === state).filter((seen, i, all) => all.findIndex((other) => other.group === seen.group) === i);
    const [fresh, back, known, gone] = ["NEW", "BACK", "KNOWN", "GONE"].map(bugs), outcome = outcomeOf(night);
    if (back.length) return (fresh.length ? plural(fresh.length, "new bug") + ", and " : "") + plural(back.length, "bug is", "bugs are") + " back";
    if (fresh.length) {
      const [since, ...others] = new Set(fresh.map((seen) => seen.details?.since.revision));
      return plural(fresh.length, "new bug") + (since && !others.length ? ", seen since revision " + revision(since) : "");
    }
    if (outcome === "unfinished") return "Unfinished: no new bug so far";
    if (outcome === "undecided") return "Undecided: no new bug was found, but not everything was tested";
    if (outcome === "failed") return "No new bug was found, but the night could not run all its tests";
    // A campaign may fail the job without a bug id, as a board that misses a bug does.
    if (outcome === "failing" && night.signatures.every((seen) => seen.details && !seen.details.failsJob)) return "No new bug, but a campaign failed";
    if (known.length) return "Nothing new: " + plural(known.length, "known bug is", "known bugs are") + " still open";
    if (outcome !== "valid") return night.sentence;
    return "Nothing new: no violation" + (gone.length ? ", and " + plural(gone.length, "bug is", "bugs are") + " gone" : "");
  }
  const verdicts = (countOf) => ["valid", "violated", "undecided", "failed"].filter(countOf).map((verdict) => count(countOf(verdict)) + " " + verdict).join(", ");
  function banner(night, name) {
    const outcome = outcomeOf(night), runs = sum(night, "runs");
    return el("div", { class: "banner " + outcome, role: "status" },
      el("p", { class: "state" }, OUTCOMES[outcome][0] + " ", name, el("span", { class: "system" }, night.suite + (night.revision ? " at revision " + revision(night.revision) : ""))),
      el("h1", {}, headline(night)),
      el("p", { class: "summary" }, plural(runs, night.endedAt ? "run" : "finished run") + (runs ? ": " + verdicts((verdict) => sum(night, verdict)) : "") + ". "
        + (!night.endedAt ? "The night is unfinished: it is still running, or was stopped. The same command resumes it." : night.exitCode ? `The job failed with exit code ${night.exitCode}.` : "The job passed.")),
      night.bounds.length ? el("ul", { class: "remarks" }, night.bounds.slice(0, MAX_BOUNDS).map(({ kind, sentence }) => el("li", {}, `Bound (${kind}): ${sentence}`)),
        night.bounds.length > MAX_BOUNDS ? el("li", {}, el("a", { href: nightHref(night.night) + "#bounds" }, "and " + plural(night.bounds.length - MAX_BOUNDS, "more bound"))) : null) : null);
  }

  // ---------------------------------------------------------------- bugs
  /** A sentence often begins with a part of the title above it. */
  function withoutTitle(sentence, title) {
    const colon = sentence.indexOf(": ");
    return colon > 0 && title.includes(sentence.slice(0, colon)) ? sentence.slice(colon + 2) : sentence;
  }
  const issue = (text) => (/^https?:\/\/\S+$/.test(text) ? el("a", { href: text, rel: "noreferrer" }, text) : text);
  const repeat = (bug) => bug.command && blocks.command(bug.command);
  /** A group of related violations, the worst first. `facts` are pairs about that one. */
  function bug([first, ...others], facts) {
    const otherViolation = (other) => el("details", {},
      el("summary", {}, other.title + (other.runs ? ` (${plural(other.runs, "run")}) ` : " "), el("span", { class: "muted mono" }, other.id), other.state === first.state ? null : [" ", badge(other.state.toLowerCase())]),
      el("p", {}, other.sentence, " ", link(other.report, "report"), " ", issue(other.issue || "")), repeat(other));
    return el("div", { class: "bug" },
      el("h3", {}, badge(first.state.toLowerCase()), planted(first.plantedBug), link(first.report, first.title) || el("span", {}, first.title), el("span", { class: "muted mono" }, first.id),
        el("span", { class: "links" }, link(first.report?.replace("report.html", "finding.md"), "finding.md"))),
      first.sentence ? el("p", {}, clip(withoutTitle(first.sentence, first.title), 400)) : null,
      pairs([...facts, ["Issue", issue(first.issue || "")], ["Repeat it", repeat(first)], ["Related", others.length && others.map(otherViolation)]].filter(([, value]) => value)));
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
  const faultsInEffect = ({ figures }) => (figures ? Object.values(figures.effective).reduce((a, b) => a + b, 0) + " of " + figures.strikes : "–");
  const searches = (some) => table(null, ["Written", "Verdict", "Search", "Result", "Tries"], some.map(({ page, head, bugs }) => [
    head.writtenAt.slice(0, 16).replace("T", " "), badge(head.verdict === "valid" && bugs.length ? "known" : head.verdict), link(page, head.name) || head.name,
    el("div", {}, planted(head.plantedBug), clip(head.sentence, 200), bugs.map((found) => el("div", {}, link(found.report, found.title) || found.title))),
    count(Object.values(head.tries).reduce((a, b) => a + b, 0)),
  ]), ["time", "", "text", "result", "number"]);

  return { MAX_BOUNDS, link, nightHref, sight, stateOf, OUTCOMES, outcomeOf, headline, verdicts, banner, bug, runLink, isShrunk, runResult, faultsInEffect, searches };
}
