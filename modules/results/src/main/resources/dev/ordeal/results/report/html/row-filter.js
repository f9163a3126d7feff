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
 * @property {number} [strike] the id of the one that it is about
 * @property {boolean} [evidence]
 * @property {boolean} [isContext] whether it is only near the chosen operation
 * @property {boolean} [isGap] whether it stands for rows that the page lacks
 */

/** What the reader of a report searches for. The chart of the operations and the list of rows both show what it accepts. */
class RowFilter {
  static KINDS = { operation: "operations", message: "messages", noise: "handshakes and polling", log: "logs", disk: "disk", fault: "faults", node: "node states" };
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
    this.kinds = RowFilter.DEFAULT_KINDS;
    this.onlyEvidence = false;
    /** @type {{ key: string, operations: Operation[] }} */
    this.lastFound = { key: "", operations: [] };
  }

  /** Whether it rejects some operations, whatever kinds of rows are shown. */
  isSearching() {
    return this.text.trim() !== "" || this.service !== "";
  }

  /**
   * Splits the query. `#12` means that operation, because many values contain such a number too.
   *
   * @returns {{ index: ?number, hasWords: (text: string) => boolean }}
   */
  parse() {
    const number = /(?<!\S)#(\d+)(?!\S)/.exec(this.text);
    return { index: number && Number(number[1]), hasWords: matchWords(number ? this.text.replace(number[0], "") : this.text) };
  }

  /** @returns {Operation[]} the matches in the whole run, as far as its operations are loaded */
  findOperations() {
    const { loaded } = this.store, key = JSON.stringify([this.text, this.service, loaded.length]);
    if (!this.isSearching()) return loaded;
    if (key !== this.lastFound.key) {
      const { index, hasWords } = this.parse();
      const operations = loaded.filter((operation) => (index === null || operation.index === index)
        && (!this.service || operation.node === this.service || operation.answerer === this.service) && hasWords(this.wordsOf(operation)));
      this.lastFound = { key, operations };
    }
    return this.lastFound.operations;
  }

  /**
   * @param {Row[]} rows
   * @returns {Row[]} the matches among them
   */
  findRows(rows) {
    const { index, hasWords } = this.parse();
    return rows.filter((row) => this.shows(row) && (row.evidence || !this.onlyEvidence) && (index === null || row.operation === index)
      && hasWords([row.node, row.to, row.trouble, row.text].join(" ")));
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
