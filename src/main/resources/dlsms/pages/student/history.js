/**
 * Makes the browser's Back button close an open sheet, such as the panel with a seat's details, and keeps the chosen
 * time across a reload.
 */

import { page } from './state/page.js';
import { isPlanningAhead } from './state/requested-period.js';
import { closeSheet } from './seats/dock.js';

const timeKey = 'dlsms.chosen-time';

/**
 * Whether the current history entry was added when a sheet opened. The entry remains if the user closes the sheet
 * without the Back button.
 */
let isSheetEntry = Boolean(history.state?.isSheet);

/** The chosen time that was last written to session storage, as JSON. */
let storedTime = '';

const isSheetOpen = () =>
  Boolean(page.user && page.tab === 'seats' && !page.desk && (page.isPickingTime || page.chosen));

/** Records the open sheet and the chosen time. Call it after each render. */
export function recordView() {
  if (isSheetOpen() && !history.state?.isSheet) {
    history.pushState({ isSheet: true }, '');
  }
  isSheetEntry = Boolean(history.state?.isSheet);
  const { start, minutes, weeks, intervalWeeks, together, area } = page;
  const chosenTime = JSON.stringify(
    isPlanningAhead() && !page.changing ? { start, minutes, weeks, intervalWeeks, together, area } : null,
  );
  if (chosenTime !== storedTime) {
    storedTime = chosenTime;
    sessionStorage.setItem(timeKey, chosenTime);
  }
}

/** Handles Back navigation from a sheet's history entry. Returns false for any other navigation. */
export function leaveSheet() {
  const hasLeftSheet = isSheetEntry && !history.state?.isSheet && location.pathname + location.hash === '/';
  isSheetEntry = Boolean(history.state?.isSheet);
  if (hasLeftSheet && isSheetOpen()) {
    closeSheet();
    page.chosen = undefined; // close both sheets: browsers skip history entries added without a user gesture
  } else if (hasLeftSheet) {
    history.back();
  }
  return hasLeftSheet;
}

export function restoreTime() {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  const chosenTime = navigation?.type !== 'navigate' && JSON.parse(sessionStorage.getItem(timeKey) ?? 'null');
  if (chosenTime) {
    Object.assign(page, chosenTime, { start: new Date(chosenTime.start) });
  }
}
