// @ts-check
"use strict";
/** Explains Ordeal's own words: each gets its meaning where it first appears, and the footer lists those that the page uses. */
(() => {
  /** @type {[name: string, pattern: RegExp, meaning: string][]} */
  const TERMS = [
    ["bound", /\bbounds?\b/i, "something that a valid verdict does not cover"],
    ["undecided", /\bundecided\b/i, "no violation was found, but too little was tested to call it valid, like :unknown in Jepsen"],
    ["mistake", /\bmistakes?\b/i, "a common kind of bug that the checks exist to catch"],
    ["excused", /\bexcused\b/i, "it looks like a violation, but a fault or a rule explains it, as when a node refuses to start on a damaged disk"],
    ["incident", /\bincidents?\b/i, "a failure of the test environment, and not of the tested system"],
    ["plan", /\bplans?\b/i, "the schedule of a run's operations and faults, which is drawn from its seed"],
    ["shrunk", /\bshr[iu]nk\b/i, "reduced to the fewest faults and operations that still show the violation"],
    ["life", /\blife(?= \d)/i, "one incarnation of a node, from a start to the next crash or stop"],
    ["try", /\b(?:tries|try(?= \d)|(?<=\d )try)\b/i, "one short simulated run of a search"],
    ["experiment", /\bexperiments?\b/i, "one race or fault on the list that a search works through"],
    ["serial check", /\bserial check\b/i, "overlapping or repeated requests must leave the same data as the same requests one after the other"],
    ["night", /\bnights?\b/i, "one execution of a suite by ordeal nightly"],
    ["campaign", /\bcampaigns?\b/i, "an entry of a suite: a series of runs or searches of one kind"],
    ["swizzle", /\bswizzle\b/i, "a fault that cuts a node's links one by one, and heals them in another order"],
    ["hold", /^hold\b/, "a fault that delays one message"],
    ["starve", /\bstarve\b/, "a fault that stalls one thread while the others run"],
    ["preempt", /\bpreempt\b/, "a fault that holds one thread between two instructions while the others run"],
    ["fail", /^fail$/, "a fault that makes one disk call return an I/O error"],
    ["chore", /\bchores?\b/i, "a maintenance task of the system, such as a compaction, that Ordeal starts like a fault"],
  ];
  /** The elements with Ordeal's own text. Others may quote the tested system. */
  const OWN_TEXT = ".state, .remarks li, h2, h3, dt, th, summary, .hint, #experiments li, #bounds li";

  /**
   * Wraps the first match of a pattern in an element that shows its meaning.
   *
   * @param {RegExp} pattern
   * @param {string} meaning
   * @returns {boolean} whether the page has the word
   */
  function explainFirst(pattern, meaning) {
    for (const element of document.querySelectorAll(OWN_TEXT)) {
      for (const text of element.childNodes) {
        const match = text instanceof Text && pattern.exec(text.data);
        if (!match) continue;
        const range = document.createRange();
        range.setStart(text, match.index);
        range.setEnd(text, match.index + match[0].length);
        range.surroundContents(Object.assign(document.createElement("abbr"), { title: meaning }));
        return true;
      }
    }
    return false;
  }

  const list = Object.assign(document.createElement("ul"), { className: "terms" });
  list.setAttribute("aria-label", "Words on this page");
  for (const [name, pattern, meaning] of TERMS) {
    if (!explainFirst(pattern, meaning)) continue;
    const item = list.appendChild(document.createElement("li"));
    item.append(Object.assign(document.createElement("b"), { textContent: name }), ": " + meaning);
  }
  if (list.children.length) document.querySelector("footer")?.prepend(list);
})();
