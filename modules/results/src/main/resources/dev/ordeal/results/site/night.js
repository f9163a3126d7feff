"use strict";
(() => {
  const { root, el, byId, count, plural, span, badge, table, command } = blocks;
  const { night, outcome, bugs, runs, searches, files, previous, next } = JSON.parse(byId("data").textContent);
  const list = listing("../../", files), cards = bugCards(list, bugs.planted);
  const EFFECTIVE = "effective ", FOR_PROBES = "added for probes: ", COUNTED = "counted ", DOUBTS = "inconclusive results";
  const hint = (text) => el("p", { class: "hint" }, text);
  const section = (attributes, heading, ...parts) => document.querySelector("main").append(el("section", attributes, el("h2", {}, heading), el("div", { class: "body" }, ...parts)));
  const campaignLink = (name) => (night.campaigns.some((campaign) => campaign.name === name) ? el("a", { href: "#campaign-" + encodeURIComponent(name) }, name) : name);
  const searchesOf = (tested) => searches.filter((search) => tested.searches.includes(search.head.name));
  /** The counts of a campaign whose names begin with a prefix, each with the rest of its name. */
  const countsOf = (campaign, prefix) => Object.entries(campaign.coverage).filter(([name]) => name.startsWith(prefix)).map(([name, n]) => [name.slice(prefix.length), n]);

  if (previous) byId("neighbours").append(el("a", { href: list.nightHref(previous), rel: "prev" }, "← " + previous));
  if (next) byId("neighbours").append(el("a", { href: list.nightHref(next), rel: "next" }, next + " →"));
  document.querySelector("header").append(list.banner(night, outcome, "Night " + night.night));

  // ---------------------------------------------------------------- what broke, since when, and how to repeat it
  function drawBug(bug) {
    const campaign = bug.example.runs && bug.example.details?.campaign;
    return cards.drawBug(bug, [["This night", [cards.describeRuns(bug), ...(campaign ? [", by the campaign ", campaignLink(campaign)] : [])]]]);
  }
  function showBugs(state, heading) {
    const some = bugs.ofNight.filter((bug) => bug.state.toLowerCase() === state);
    if (some.length) section({ id: state }, heading, some.map(drawBug));
  }

  // ---------------------------------------------------------------- what was undecided, and why
  function doubts(campaign) {
    const { undecided } = campaign.tested, unexplained = campaign.undecided + campaign.failed - undecided.length;
    const idleFaults = countsOf(campaign, COUNTED).filter(([, n]) => !n).map(([fault]) => fault);
    const withReason = (run) => el("div", {}, el("p", {}, campaignLink(campaign.name), ": " + run.reason), run.command ? command(run.command) : null);
    const sentences = [
      unexplained > 0 && plural(unexplained, undecided.length ? "more run" : "run") + " got no verdict",
      idleFaults.length && "these faults never took effect while clients were active: " + idleFaults.join(", "),
      campaign.tested.skipped.length && plural(campaign.tested.skipped.length, "test") + " did not fit into the budget",
      !campaign.runs && (night.endedAt ? "it made no run" : "none of its runs is finished and counted yet"),
      campaign.coverage[DOUBTS] && !undecided.length && plural(campaign.coverage[DOUBTS], "result") + " may hide a violation",
    ].filter(Boolean);
    if (!undecided.length && !sentences.length) return [];
    return el("div", { class: "bug" }, undecided.slice(0, 1).map(withReason),
      undecided.length > 1 ? el("details", {}, el("summary", {}, plural(undecided.length - 1, "other run") + " without a verdict"), undecided.slice(1).map(withReason)) : null,
      sentences.length ? el("p", {}, campaignLink(campaign.name), ": " + sentences.join("; ")) : null);
  }
  function showDoubts() {
    const open = night.campaigns.flatMap(doubts), warnings = night.warnings.map((warning) => el("p", { class: "warning" }, "⚠ " + warning));
    if (open.length || warnings.length) section({ id: "undecided" }, open.length ? "Undecided, and why" : "Warnings", open, warnings);
    if (night.bounds.length > list.MAX_BOUNDS) section({ id: "bounds" }, "Bounds", el("ul", {}, night.bounds.map(({ kind, sentence }) => el("li", {}, `${kind}: ${sentence}`))));
    if (night.notes.length) section({ id: "notes" }, "Notes", el("ul", {}, night.notes.map((note) => el("li", {}, note))));
  }

  // ---------------------------------------------------------------- what was tested
  function drawFaults(campaign) {
    const effective = countsOf(campaign, EFFECTIVE), forProbes = countsOf(campaign, FOR_PROBES);
    if (!effective.length) return [...new Set(searchesOf(campaign.tested).flatMap((search) => search.faults))].join(", ") || "none counted";
    const total = (counts) => count(counts.reduce((sum, [, n]) => sum + n, 0)), each = (counts) => counts.map(([kind, n]) => `${count(n)}\u00a0×\u00a0${kind}`).join(", ");
    const added = `Ordeal added ${total(forProbes)} of them (${each(forProbes)}) to provoke bugs, for example to make a node lead that has caught up.`;
    return [`${total(effective)} in all: ${each(effective)}`, forProbes.length ? el("div", { class: "muted" }, added) : null];
  }
  function showTested() {
    section({ id: "tested" }, "What was tested", table(null, ["Campaign", "What it ran", "Faults that took effect", "Runs", "Time"], night.campaigns.map((campaign) => {
      const { commands, repeated } = campaign.tested;
      return [
        campaignLink(campaign.name),
        commands.length ? [el("code", {}, blocks.commandParts(commands[0])), commands.length > 1 ? el("span", { class: "muted" }, " and " + plural(commands.length - 1, "variant")) : null] : `a campaign of the kind “${campaign.kind}”`,
        drawFaults(campaign),
        [list.verdicts((verdict) => campaign[verdict]) || "none", repeated ? el("div", { class: "muted" }, count(repeated) + " of them repeated an earlier failure") : null],
        span(campaign.seconds * 1e9),
      ];
    }), ["text", "result", "text", "time", "number"]));
  }
  function records(someRuns, someSearches, uncounted) {
    const rows = [...someRuns].sort((a, b) => Number(a.summary.verdict === "valid") - Number(b.summary.verdict === "valid")).map(({ name, summary: run }) => [
      list.runLink(name, "seed " + run.seed), badge(run.verdict), list.runResult(name, run), `${run.system}, ${run.workload}`, run.faults.join(", ") || "none",
      uncounted.includes(name) ? "not counted" : list.faultsInEffect(run),
    ]);
    return [
      someSearches.length ? list.searches(someSearches) : null,
      rows.length ? table(null, ["Run", "Verdict", "Result", "Tested", "Faults", "In effect"], rows, ["time", "", "result", "text", "text", "number"]) : null,
    ];
  }
  function showCampaign({ name, tested, coverage }) {
    const kept = runs.filter((run) => tested.records.includes(run.name)), deleted = tested.records.length - kept.length;
    const events = Object.entries(coverage).filter(([event]) => ![EFFECTIVE, FOR_PROBES, COUNTED].some((prefix) => event.startsWith(prefix))).map(([event, n]) => `${event}: ${count(n)}`);
    section({ id: "campaign-" + name, class: "campaign" }, "Campaign: " + name, tested.commands.map(command),
      tested.notes.length ? el("ul", {}, tested.notes.map((note) => el("li", {}, note))) : null,
      records(kept, searchesOf(tested), tested.uncounted),
      kept.some((run) => tested.uncounted.includes(run.name)) ? hint("Not counted: records that confirm or shrink a violation, and runs that were repeated after an incident.") : null,
      deleted ? hint(plural(deleted, "record is", "records are") + " no longer kept.") : null, events.length ? hint(events.join(" · ")) : null);
  }

  // Known bugs come after the night's tests if there is other news, so that the first screen has room for both.
  const isKnownFirst = ["known", "valid"].includes(outcome.kind) || bugs.ofNight.some((bug) => bug.state === "KNOWN" && bug.failsJob);
  showBugs("new", "New");
  showBugs("back", "Back");
  showBugs("expired", "Listing expired");
  if (isKnownFirst) showBugs("known", "Still open");
  if (bugs.knownEntries) section({ id: "todo" }, "What to do", cards.drawKnownEntries(bugs.knownEntries));
  showDoubts();
  showTested();
  if (!isKnownFirst) showBugs("known", "Still open");
  showBugs("gone", "Gone");
  night.campaigns.forEach(showCampaign);
  const isListed = night.campaigns.some(({ tested }) => tested.records.length || tested.searches.length);
  if (!isListed && (runs.length || searches.length)) section({ id: "records", class: "campaign" }, "Recorded during this night", records(runs, searches, []));
  blocks.theme(() => {});
  root.dataset.drawn = "true";
})();
