// @ts-check
/// <reference path="../../page/address.js" />
/// <reference path="row-filter.js" />
"use strict";
/**
 * @typedef {object} SharedView what `page` has of the view that all panels share
 * @property {{ timed: boolean }} run
 * @property {{ from: number, to: number }} view
 * @property {{ operation: ?Operation }} choice
 * @property {RowFilter} filter
 * @property {OperationStore} store
 * @property {(from: number, to: number) => void} showTime
 * @property {(operation: Operation) => void} choose
 * @property {() => void} showOpeningView
 */

/** Writes the view of a report into its address, as in `#from=12.5&to=14&find=k1+failed` or `#operation-12`, and restores it from there. */
class ViewAddress {
  /** @param {SharedView} page */
  constructor(page) {
    this.page = page;
    /** Times are in seconds. A history without times counts its events. */
    this.unit = page.run.timed ? 1e9 : 1;
  }

  /**
   * @param {number} from
   * @param {number} to
   * @returns {string} the link to this time, without any filter
   */
  linkToTime(from, to) {
    return `#from=${Math.floor(from) / this.unit}&to=${Math.ceil(to) / this.unit}`;
  }

  write() {
    const { view, choice: { operation }, filter } = this.page;
    const filters = {
      find: filter.text.trim(), service: filter.service, outcome: filter.outcome, evidence: filter.onlyEvidence ? "only" : "",
      kinds: String(filter.kinds) === String(RowFilter.DEFAULT_KINDS) ? "" : String(filter.kinds) || "none",
    };
    const place = operation ? { operation: String(operation.index) } : { from: String(view.from / this.unit), to: String(view.to / this.unit) };
    address.write({ ...place, ...filters });
  }

  /** Shows the view that the address has. If it has none, the page looks as when it was opened. */
  async restore() {
    const { page } = this, { filter, store } = page, state = address.read();
    const index = state.get("operation") ?? /^#operation-(\d+)$/.exec(location.hash)?.[1];
    const [from, to] = ["from", "to"].map((name) => Math.round(parseFloat(state.get(name) ?? "") * this.unit));
    filter.text = state.get("find") ?? "";
    filter.service = state.get("service") ?? "";
    filter.outcome = RowFilter.OUTCOMES.find((outcome) => outcome === state.get("outcome")) ?? "";
    filter.kinds = state.get("kinds")?.split(",").filter((kind) => kind in RowFilter.KINDS) ?? RowFilter.DEFAULT_KINDS;
    if (index === undefined && !["from", "find", "service", "outcome", "kinds"].some((name) => state.has(name))) {
      page.showOpeningView();
      return;
    }
    filter.onlyEvidence = state.get("evidence") === "only";
    await store.unpack();
    const operation = index === undefined ? undefined : store.loaded.find((each) => each.index === Number(index));
    if (operation) {
      page.choose(operation);
    } else {
      // The list says why it does not have an operation that the page lacks.
      if (index !== undefined) filter.text = "#" + index;
      page.showTime(from < to ? from : 0, from < to ? to : Infinity);
    }
    const part = document.getElementById(from < to ? "timeline" : "trace");
    if (part) address.jumpTo(part);
  }
}
