/**
 * Makes the browser's Back button close an open sheet, such as the panel with a seat's details, and keeps the chosen
 * time across a reload.
 */

import { closeSheet } from './seats/dock.js';
import * as place from './state/place.js';
import { isDigitsFormShown, stopAsking } from './state/proof.js';
import { isPlanningAhead } from './state/requested-period.js';
import * as route from './state/route.js';
import * as selection from './state/selection.js';
import * as session from './state/session.js';

const timeKey = 'dlsms.chosen-time';

/** Returns the address of the current history entry if that was added when a sheet opened. */
const currentSheetAddress = () => history.state?.isSheet && location.href;

/** Its last value. The entry remains if the user closes the sheet without the Back button. */
let sheetAddress = currentSheetAddress();

/** The chosen time that was last written to session storage, as JSON. */
let storedTime = '';

const isSheetOpen = () =>
  document.querySelector('.lifted')
  || isDigitsFormShown()
  || (session.user && route.tab === 'seats' && !route.desk && (selection.isPickingTime || selection.chosen));

const timeToStore = () => ({
  start: selection.start,
  minutes: selection.minutes,
  together: selection.together,
  area: place.area,
});

/** Records the open sheet and the chosen time. Call it after each render. */
export function recordView() {
  if (isSheetOpen() && !history.state?.isSheet) {
    history.pushState({ isSheet: true }, '');
  }
  sheetAddress = currentSheetAddress();
  const chosenTime = JSON.stringify(isPlanningAhead() && !selection.changing ? timeToStore() : null);
  if (chosenTime !== storedTime) {
    storedTime = chosenTime;
    sessionStorage.setItem(timeKey, chosenTime);
  }
}

/** Handles Back navigation from a sheet's history entry. Returns false for any other navigation. */
export function leaveSheet() {
  const hasLeftSheet = sheetAddress === location.href && !history.state?.isSheet;
  sheetAddress = currentSheetAddress();
  if (hasLeftSheet && isSheetOpen()) {
    stopAsking();
    closeSheet();
    selection.clearSeat(); // close both sheets: browsers skip history entries added without a user gesture
  } else if (hasLeftSheet) {
    history.back();
  }
  return hasLeftSheet;
}

export function restoreTime() {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  const chosenTime = navigation?.type !== 'navigate' && JSON.parse(sessionStorage.getItem(timeKey) ?? 'null');
  if (chosenTime) {
    selection.chooseStart(new Date(chosenTime.start));
    selection.chooseMinutes(chosenTime.minutes);
    selection.chooseTogether(chosenTime.together);
    place.chooseArea(chosenTime.area);
  }
}
