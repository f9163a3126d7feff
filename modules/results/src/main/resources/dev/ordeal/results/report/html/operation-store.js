// @ts-check
"use strict";
/**
 * @typedef {object} Operation
 * @property {number} index
 * @property {number} line of its invocation in the file of the history; 0 if it is unknown
 * @property {number} lane
 * @property {string} process
 * @property {string} what
 * @property {number | number[]} key its number; a transaction has a list of them
 * @property {string} node the one that was asked; empty if it is unknown
 * @property {string} answerer the node that answered in its place; otherwise empty
 * @property {number} outcome its place in `page.OUTCOMES`
 * @property {number} invoked
 * @property {?number} completed when the client got its answer or gave up; null if the history has no such time
 * @property {?number} ended the latest time at which it took effect; null if its outcome is unknown
 * @property {number} until the end of its bar: without a completion, when its client went on
 * @property {string} error
 * @property {number} place in the order of its key; 0 if it has none
 * @property {string} state after it
 *
 * @typedef {{ operations: Record<string, number[]> & { what: string[] }, strings: string[] }} Columns see PageData.java
 */

/** The operations of a report. Of a long history, a page opens with only some, and unpacks the others when the reader asks for them. */
class OperationStore {
  static UNKNOWN = 2;

  /**
   * @param {Columns} columns the operations that the page opens with
   * @param {number} total their number in the history
   * @param {() => string} readPacked gives all of them, compressed; empty if they did not fit into the page
   */
  constructor(columns, total, readPacked) {
    this.initial = OperationStore.decode(columns);
    this.loaded = this.initial;
    this.total = total;
    this.readPacked = readPacked;
    /** @type {?Promise<void>} */
    this.unpacking = null;
  }

  /**
   * @param {Columns} columns
   * @returns {Operation[]}
   */
  static decode({ operations: column, strings }) {
    let index = 0, line = 0, invoked = 0;
    return column.took.map((took, i) => {
      index += column.index[i];
      line += column.line[i];
      invoked += column.invoked[i];
      // Below zero, it has no completion, and the number says when its client went on.
      const completed = took < 0 ? null : invoked + took, outcome = column.outcome[i];
      return {
        index, line, invoked, completed, outcome, ended: outcome === OperationStore.UNKNOWN ? null : completed, until: completed ?? invoked - 1 - took,
        lane: column.lane[i], process: strings[column.process[i]], what: column.what[i], key: column.key[i], node: strings[column.node[i]],
        answerer: strings[column.answerer[i]], error: strings[column.error[i]], place: column.place[i], state: strings[column.state[i]],
      };
    });
  }

  /** @param {Operation} operation */
  static isTransaction(operation) {
    return Array.isArray(operation.key);
  }

  /**
   * @param {Operation} operation
   * @returns {string} `#12`, or `T12` for a transaction, as in the sentences of a verdict
   */
  static nameOf(operation) {
    return (OperationStore.isTransaction(operation) ? "T" : "#") + operation.index;
  }

  isComplete() {
    return this.loaded.length === this.total;
  }

  canUnpack() {
    return !this.isComplete() && this.readPacked() !== "";
  }

  isUnpacking() {
    return this.unpacking !== null && !this.isComplete();
  }

  /** Loads all operations, if the page has them. Those that it opened with stay the same objects. */
  async unpack() {
    if (!this.canUnpack()) return;
    this.unpacking ??= (async () => {
      const text = atob(this.readPacked()), bytes = new Uint8Array(text.length);
      for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
      const all = OperationStore.decode(await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).json());
      for (const operation of this.initial) all[operation.index] = operation;
      this.loaded = all;
    })();
    await this.unpacking;
  }
}
