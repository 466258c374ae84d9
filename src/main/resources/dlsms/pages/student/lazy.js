/** Loads the parts that the first view doesn't need, because phones may be slow. */

import { show } from './page.js';

/** @type {(() => Promise<void>)[]} */
const all = [];

/**
 * Returns a function that gives a module, or undefined until it is loaded. The page is drawn again then.
 *
 * @template T
 * @param {() => Promise<T>} load
 * @returns {() => T | undefined}
 */
export function lazily(load) {
  /** @type {T | undefined} */
  let module;
  const fetch = () => load().then((loaded) => { module = loaded; show(); }, () => {}); // the page works without it
  all.push(fetch);
  return () => {
    if (!module) {
      fetch();
    }
    return module;
  };
}

/** Loads all parts in advance. */
export const loadParts = () => Promise.all(all.map((each) => each()));
