/** The store of what the list of reservations shows. */

import { isoDate, libraryNow } from '../../shared/base/times.js';
import { dismissDialog } from '../common/desk.js';

/**
 * @typedef {object} Filter
 * @property {string} from the first day, or empty for no limit
 * @property {string} until the last day, or empty for no limit
 * @property {string} area an area of the chosen library, `allLibraries`, or empty for the whole library
 * @property {{id: number, name: string} | undefined} person
 * @property {string} status the API's name of a status, or empty for any
 * @property {number} series the number of a series, or 0 for any
 * @property {boolean} isByPerson whether to show totals instead of the reservations
 */

/** The value of `area` for all libraries in which the user works. An area's name can't be a space. */
export const allLibraries = ' ';

/** @type {Filter} */
const everything = { from: '', until: '', area: '', person: undefined, status: '', series: 0, isByPerson: false };

/**
 * Undefined while the list is not shown.
 * @type {Filter | undefined}
 */
export let filter;

/** Shows the list with one day's reservations. @param {string} date */
export function chooseList(date) {
  filter = { ...everything, from: date, until: date };
}

export function leaveList() {
  filter = undefined;
}

/** @param {Partial<Filter>} values */
export function changeFilter(values) {
  filter = { ...everything, ...filter, ...values };
}

/**
 * Closes any dialog and opens the list, with all dates of a series, or with a person's reservations from today on.
 * @param {{series: number} | {person: {id: number, name: string}}} subject
 */
export function openList(subject) {
  const from = 'series' in subject ? '' : isoDate(libraryNow());
  filter = { ...everything, from, area: allLibraries, ...subject };
  location.hash = 'today';
  dismissDialog();
}
