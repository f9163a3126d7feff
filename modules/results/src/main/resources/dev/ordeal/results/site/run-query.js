// @ts-check
"use strict";
/**
 * Makes the test of the index's search box. `RunQuery.java` explains the rule, and applies it for `ordeal results list`.
 *
 * @param {string} typed
 * @returns {(run: {text: string, verdict: string}) => boolean} takes the text that `RunQuery.describe` has made
 */
function matchRuns(typed) {
  const VERDICTS = ["valid", "violated", "undecided", "failed", "unfinished"];
  const query = typed.toLowerCase()
    .replace(/\s+/g, " ")
    .replace(/--nodes[ =](\d+)|\b(\d+) nodes?\b/g, "$1$2 node")
    .replace(/--seed[ =]?/g, "seed ")
    .replace(/--(system|cluster|faults)[ =]?/g, "")
    .trim();
  /** @type {string[]} */
  const words = query.match(/(?:seed|process|client|strike|term) -?\d+(?![^\s,])|\d+ node|no faults|[^\s,]+/g) || [];
  const verdicts = words.filter((word) => VERDICTS.includes(word));
  const terms = words.map((word) => {
    const before = /^[\p{L}\p{N}]/u.test(word) ? "(?<![\\p{L}\\p{N}])" : "";
    const after = /^\p{L}.*\d$/u.test(word) ? "(?!\\d)" : "";
    return new RegExp(before + word.replace(/[\\^$.*+?()[\]{}|/]/g, "\\$&") + after, "u");
  });
  return ({ text, verdict }) => {
    const isQuote = query.includes(" ") && text.includes(query);
    return (isQuote || verdicts.every((word) => word === verdict)) && terms.every((term) => term.test(text));
  };
}
