"use strict";
/** Draws the parts of a finding, in the same way for a report and for the page of a search. */
const finding = (() => {
  const { el, plural } = blocks;
  const withCode = (sentence) => sentence.split(/`([^`]*)`/).map((part, i) => (i % 2 ? el("code", {}, part) : part));

  /** The rows that violate a check. */
  function rows({ columns, rows, more }) {
    return el("div", { class: "offending scroll" },
      el("table", { class: columns.length > 3 && "stacks" }, el("thead", {}, el("tr", {}, columns.map((name) => el("th", { scope: "col" }, name)))),
        el("tbody", {}, rows.map((row) => el("tr", {}, row.map((cell, i) => el("td", { "data-head": columns[i] }, cell)))))),
      more ? el("p", { class: "hint" }, "and " + more + " more") : null);
  }

  /** The log lines are folded if the requests need the room. */
  function cause({ claim, basis, observations, lead, faults, logs }, logsAreOpen) {
    return el("div", { class: "cause" },
      claim ? el("p", { class: "claim" }, withCode(claim)) : null,
      basis ? el("p", { class: "hint basis" }, basis) : null,
      observations.map((sentence) => el("p", { class: claim ? null : "observation" }, withCode(sentence))),
      // The requests of a tested cause show its one fault.
      claim && !faults.some((fault) => fault.includes(" undid ")) ? null : [el("p", {}, el("b", {}, lead)),
        faults.length ? el("ul", {}, faults.map((sentence) => el("li", {}, sentence))) : null],
      logs.length ? el("details", { open: logsAreOpen }, el("summary", {}, "Logged at that time: " + plural(logs.length, "line")), el("pre", {}, logs.join("\n"))) : null);
  }

  /** The operations side by side, with time from top to bottom. */
  function requests({ lanes, rows, notes }) {
    const mostAreGuesses = 2 * rows.filter((row) => row.guess && !row.folded).length > rows.filter((row) => !row.folded).length;
    const label = (row) => (row.label ? el("b", { class: "label" }, row.label) : null);
    const call = (row) => el("details", {},
      el("summary", {},
        el("span", { class: "hint" }, el("span", { class: "lane" }, lanes.length > 1 && row.lane >= 0 ? lanes[row.lane].split(" ")[0] + " " : null), row.route, row.guess && !mostAreGuesses ? el("i", {}, " (guess)") : null), " ",
        el("code", {}, row.text), " ", row.response ? el("code", { class: "response" }, "⇒ " + row.response) : null, label(row)),
      el("pre", {}, row.whole));
    const cells = (row) => row.lane < 0
      ? el("td", { colspan: lanes.length, class: row.route ? "shared" : "struck" }, row.route ? call(row) : [row.text, label(row)])
      : lanes.map((_, lane) => lane === row.lane ? el("td", { class: "lane" + lane + (row.weight === "KEY" ? " marked" : "") }, call(row)) : el("td", { class: "idle" }));
    const lines = rows.map((row) => el("tr", { hidden: row.folded, class: row.inWindow && "window" }, el("td", { class: "time" }, (row.atNanos / 1e9).toFixed(4) + " s"), cells(row)));

    const folded = lines.filter((line) => line.hidden);
    const unfold = el("input", { type: "checkbox" });
    unfold.addEventListener("change", () => folded.forEach((line) => { line.hidden = !unfold.checked; }));
    const hints = [rows.some((row) => row.inWindow) && "The bar at the left is the window.", "Click a call for its full text.",
      rows.some((row) => row.weight === "KEY") && "Red marks a held call, a read and the write that it missed, an end of the window, or a write of the rows; the mistake may be in another call.",
      mostAreGuesses ? "Most calls were matched to their operations by values and times, which may be wrong." : rows.some((row) => row.guess && !row.folded) && "A guess is matched to its operation by values and times.", ...notes];
    return el("div", {},
      el("table", { class: "requests" },
        el("thead", {}, el("tr", {}, el("th", { scope: "col", class: "time" }, "Time"), lanes.map((title) => el("th", { scope: "col" }, title)))),
        el("tbody", {}, lines)),
      el("p", { class: "hint" },
        folded.length ? el("label", {}, unfold, " Show " + plural(folded.length, "more call") + ". ") : null,
        hints.filter(Boolean).join(" ")));
  }

  return { rows, cause, requests };
})();
