// @ts-check
/// <reference path="../../page/words.js" />
/// <reference path="operation-store.js" />
"use strict";
/**
 * @typedef {object} Row an event in the list of a report; see TimelineRows.java
 * @property {number} at
 * @property {string} kind
 * @property {string} [node]
 * @property {string} [to] the receiver of a message
 * @property {string} [text]
 * @property {string} [trouble]
 * @property {number} [operation] the index of the one that it belongs to
 * @property {string} [name] of the operation whose beginning or end it is
 * @property {number} [strike] the id of the one that it is about
 * @property {boolean} [evidence]
 * @property {boolean} [isContext] whether it is only near the chosen operation
 * @property {boolean} [isGap] whether it stands for rows that the page lacks
 */

/** What the reader of a report searches for. The chart of the operations and the list of rows both show what it accepts. */
class RowFilter {
  static KINDS = { operation: "operations", message: "messages", noise: "handshakes and polling", log: "logs", disk: "disk", fault: "faults", node: "node states" };
  static OUTCOMES = ["ok", "failed", "unknown"];
  static DEFAULT_KINDS = Object.keys(RowFilter.KINDS).filter((kind) => kind !== "noise");

  /**
   * @param {OperationStore} store
   * @param {(operation: Operation) => string} wordsOf gives the text in which the words are searched
   */
  constructor(store, wordsOf) {
    this.store = store;
    this.wordsOf = wordsOf;
    this.text = "";
    this.service = "";
    /** One of `OUTCOMES`; empty for all. */
    this.outcome = "";
    this.hasTransactions = store.initial.some(OperationStore.isTransaction);
    this.kinds = RowFilter.DEFAULT_KINDS;
    this.onlyEvidence = false;
    /** @type {{ key: string, operations: Operation[] }} */
    this.lastFound = { key: "", operations: [] };
  }

  /** Whether it rejects some operations, whatever kinds of rows are shown. */
  isSearching() {
    return this.text.trim() !== "" || this.service !== "" || this.outcome !== "";
  }

  /**
   * Splits the query. `#12` and `T12` mean that operation, because many values contain such a number too.
   *
   * @returns {{ index: ?number, words: string }}
   */
  parse() {
    const name = (this.hasTransactions ? /(?<!\S)(?:operation +)?[#T](\d*)(?!\S)/i : /(?<!\S)(?:operation +)?#(\d*)(?!\S)/i).exec(this.text);
    return { index: name?.[1] ? Number(name[1]) : null, words: name ? this.text.replace(name[0], "") : this.text };
  }

  /**
   * Makes the test for operations. A word such as `unknown` or `fail` chooses an outcome, and is not searched in errors.
   *
   * @returns {(operation: Operation) => boolean}
   */
  makeTest() {
    const { index, words } = this.parse(), line = /(?<!\S)line (\d+)(?!\S)/i.exec(words);
    const parts = words.replace(line?.[0] ?? "", "").split(/\s+/).map((word) => ({ word, outcome: RowFilter.findOutcome(word) }));
    const typed = parts.map((part) => part.outcome).filter(Boolean);
    const accepted = RowFilter.OUTCOMES.map((outcome) => (!typed.length || typed.includes(outcome)) && (!this.outcome || this.outcome === outcome));
    const hasWords = matchWords(parts.filter((part) => !part.outcome).map((part) => part.word).join(" "));
    return (operation) => (index === null || operation.index === index) && (!line || operation.line === Number(line[1])) && accepted[operation.outcome]
      && (!this.service || operation.node === this.service || operation.answerer === this.service) && hasWords(this.wordsOf(operation));
  }

  /**
   * @param {string} word
   * @returns {string | undefined} the outcome that it names, perhaps only by its first three letters
   */
  static findOutcome(word) {
    const typed = word.toLowerCase().replace(/:$/, "");
    return RowFilter.OUTCOMES.find((outcome) => outcome === typed || (typed.length >= 3 && outcome.startsWith(typed)));
  }

  /** @returns {Operation[]} the matches in the whole run, as far as its operations are loaded */
  findOperations() {
    const { loaded } = this.store, key = JSON.stringify([this.text, this.service, this.outcome, loaded.length]);
    if (!this.isSearching()) return loaded;
    if (key !== this.lastFound.key) this.lastFound = { key, operations: loaded.filter(this.makeTest()) };
    return this.lastFound.operations;
  }

  /**
   * @param {Row[]} rows
   * @returns {Row[]} the matches among them
   */
  findRows(rows) {
    const { index, words } = this.parse(), hasWords = matchWords(words);
    return rows.filter((row) => this.shows(row) && (row.evidence || !this.onlyEvidence) && (index === null || row.operation === index)
      && hasWords([RowFilter.describeSource(row), row.trouble, row.text].join(" ")));
  }

  /**
   * @param {Row} row
   * @returns {string} what the list shows before its text, such as `n1 → n2` or `n3 log`
   */
  static describeSource(row) {
    return row.to ? row.node + " → " + row.to : [row.node, ["log", "disk", "fault"].includes(row.kind) && row.kind].filter(Boolean).join(" ");
  }

  /**
   * Whether a row is of a chosen kind and service. One that names no node, such as a fault, concerns them all.
   *
   * @param {{ kind: string, node?: string, to?: unknown }} row
   */
  shows(row) {
    return this.kinds.includes(row.kind) && (!this.service || !row.node || row.node === this.service || row.to === this.service);
  }
}
