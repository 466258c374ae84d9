/** The store of which view is open. navigation.js keeps it equal to the browser's address. */

/** @typedef {import('./types.js').Tab} Tab */

/** @type {Tab} */
export let tab = 'seats';
/**
 * The id of the seat whose code was scanned. Its page is shown instead of the tab.
 * @type {number | undefined}
 */
export let desk;
/** A counter that is incremented on every navigation. */
export let visit = 0;

/** @param {Tab} nextTab @param {number} [scannedSeat] */
export function setView(nextTab, scannedSeat) {
  tab = nextTab;
  desk = scannedSeat;
}

export function countVisit() {
  visit += 1;
}
