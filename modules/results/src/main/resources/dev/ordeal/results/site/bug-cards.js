// @ts-check
"use strict";
/**
 * @typedef {{ night: string, revision: string }} Sight
 * @typedef {{ campaign: string, sentence: string, since: Sight, lastWithout: Sight | null, goneOn: Sight | null, command: string, report: string | null, smallest: object | null }} Details
 * @typedef {{ id: string, title: string, runs: number, issue: string, details: Details | null }} Seen
 * @typedef {{ members: Seen[], example: Seen, title: string, state: string, failsJob: boolean, listing: string, reason: string }} Bug see Bug.java
 * @typedef {[string, unknown]} Fact a name and its value; one without a value is left out
 */

/**
 * Draws the bugs of the index and of a night's page. A night has decided their states, titles and reasons, so nothing is derived here.
 *
 * @param {ReturnType<typeof listing>} list
 * @param {Record<string, string>} plantedBugs by the path of a report, the bug that was planted in its run
 */
function bugCards(list, plantedBugs) {
  const { el, plural, clip, badge, pairs, command } = blocks;

  /**
   * Removes the beginning of a sentence if it repeats a part of the title above it.
   * @param {string} sentence
   * @param {string} title
   */
  function removeTitle(sentence, title) {
    const colon = sentence.indexOf(": ");
    return colon > 0 && title.includes(sentence.slice(0, colon)) ? sentence.slice(colon + 2) : sentence;
  }

  /** @param {string} text */
  const drawIssue = (text) => (/^https?:\/\/\S+$/.test(text) ? el("a", { href: text, rel: "noreferrer" }, text) : text);

  /** @param {string} id */
  const drawId = (id) => el("span", { class: "muted mono id" }, id);

  /** @param {Bug} bug */
  function drawHeading({ members: [lead], title, state, failsJob, listing }) {
    const report = lead.details?.report;
    return el("h3", {},
      badge(state.toLowerCase()),
      listing ? el("span", { class: "badge listing " + (failsJob ? "failing" : "plain") }, listing) : null,
      list.planted(plantedBugs[report]),
      el("span", { class: "title" }, list.link(report, title) || title),
      drawId(lead.id),
      el("span", { class: "links" }, list.link(report?.replace("report.html", "finding.md"), "finding.md")));
  }

  /** @param {Seen} related */
  function drawRelated({ id, title, issue, details }) {
    return el("details", {},
      el("summary", {}, title, " ", drawId(id)),
      el("p", {}, details?.sentence, " ", list.link(details?.report, "report"), " ", drawIssue(issue)),
      details?.command ? command(details.command) : null);
  }

  /**
   * @param {Bug} bug
   * @returns {Fact[]}
   */
  function listDates({ members: [{ details }], state }) {
    if (!details) return [];
    const { since, lastWithout, goneOn } = details;
    if (state === "GONE") return [["Gone since", goneOn && el("b", {}, list.sight(goneOn))], ["Was seen since", list.sight(since)]];
    return [
      [goneOn ? "Back since" : "Since", [el("b", {}, list.sight(since)), lastWithout ? "; not seen at " + list.sight(lastWithout) : ""]],
      ["Was gone", goneOn && "at " + list.sight(goneOn)],
    ];
  }

  /**
   * Says in how many runs of its night each id of a bug was seen.
   * @param {Bug} bug
   */
  function describeRuns({ members }) {
    const seen = members.filter(({ runs }) => runs).map(({ id, runs }) => "in " + plural(runs, "run") + (members.length > 1 ? " as " + id : ""));
    return seen.length ? "seen " + seen.join(", and ") : "not seen";
  }

  /**
   * @param {Bug} bug
   * @param {Fact[]} facts what only this page says about the bug
   */
  function drawBug(bug, facts) {
    const { members: [lead, ...related], example } = bug;
    const { sentence, command: repeat } = example.details || {};
    const all = [
      ...listDates(bug), ...facts,
      ["Issue", drawIssue(lead.issue)],
      [example.id === lead.id ? "Repeat it" : "Repeat " + example.id, repeat && command(repeat)],
      ["Related", related.length && related.map(drawRelated)],
    ];
    return el("div", { class: "bug" }, drawHeading(bug),
      sentence ? el("p", {}, example.id === lead.id ? "" : `As ${example.id}: `, clip(removeTitle(sentence, bug.title), 400)) : null,
      bug.reason ? el("p", { class: "reason" }, bug.reason) : null,
      pairs(all.filter(([, value]) => value)));
  }

  /** @param {{ instruction: string, lines: string[] }} entries see KnownEntries.java */
  const drawKnownEntries = ({ instruction, lines }) => el("div", { class: "known-entries" }, el("p", {}, instruction), command(lines.join("\n") + "\n"));

  return { drawBug, describeRuns, drawKnownEntries };
}
