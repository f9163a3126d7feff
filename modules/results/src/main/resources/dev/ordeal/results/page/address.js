// @ts-check
"use strict";
/** Keeps the state of a page after the `#` of its address, so that a link and the Back button lead to the same view. */
const address = {
  /** @returns {URLSearchParams} */
  read: () => new URLSearchParams(location.hash.slice(1)),

  /**
   * Replaces the state, without a new entry in the browser's history.
   *
   * @param {Record<string, string>} state empty values are left out
   */
  write(state) {
    const hash = String(new URLSearchParams(Object.entries(state).filter(([, value]) => value))).replaceAll("%2C", ",");
    if (hash !== location.hash.slice(1)) history.replaceState(null, "", hash ? "#" + hash : location.pathname + location.search);
  },

  /** Keeps the present state in the browser's history, so that Back returns to it after the next `write`. */
  remember() {
    history.pushState(null, "", location.href);
  },

  /**
   * Scrolls to a part of the page and gives it the focus, so that the next Tab goes on from there.
   *
   * @param {HTMLElement} part
   * @param {ScrollLogicalPosition} [block] where in the window it comes to stand
   */
  jumpTo(part, block = "start") {
    part.tabIndex = -1;
    part.focus({ preventScroll: true });
    part.scrollIntoView({ block });
  },

  /**
   * Calls `restore` whenever the reader goes to a state. A link to a part of the page only scrolls there, so that the state stays.
   *
   * @param {() => void} restore
   */
  follow(restore) {
    addEventListener("hashchange", restore);
    addEventListener("click", (event) => {
      const hash = event.target instanceof Element && event.target.closest("a[href^='#']")?.getAttribute("href");
      if (!hash || event.ctrlKey || event.metaKey) return;
      const part = document.getElementById(hash.slice(1));
      if (part) {
        event.preventDefault();
        address.jumpTo(part);
      } else if (hash === location.hash) {
        restore();
      }
    });
  },
};
