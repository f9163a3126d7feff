// @ts-check
"use strict";
/**
 * Makes the test of a search box. A text matches if it has each word of the query as a whole word, so `k1` does not find `k10`.
 * The last word may be unfinished, unless it ends with a digit. A number that follows its noun, as in `seed 5`, must follow it in the text too.
 * A comma or semicolon after a word only separates it from the next, so that a label such as `client 1, n2` can be typed as it is shown.
 *
 * @param {string} query
 * @returns {(text: string) => boolean}
 */
function matchWords(query) {
  const LETTER = "[\\p{L}\\p{N}_]";
  const words = query.replace(/[,;](?!\S)/g, "").match(/\b(?:seed|process|client|fault|term|key|index) -?\d+(?!\S)|\S+/gi) || [];
  const patterns = words.map((word, place) => {
    const before = new RegExp("^" + LETTER, "u").test(word) ? `(?<!${LETTER})` : "";
    const mayGoOn = place === words.length - 1 && !/\d$/.test(word);
    const after = !mayGoOn && new RegExp(LETTER + "$", "u").test(word) ? `(?!${LETTER})` : "";
    return new RegExp(before + word.replace(/[\\^$.*+?()[\]{}|/]/g, "\\$&") + after, "iu");
  });
  return (text) => patterns.every((pattern) => pattern.test(text));
}
