/** What the list of reservations says about a reservation or a person, on the page and in its file. */

import { currentZone, inZone, isoDate, isoTime, parseTime } from '../../shared/base/times.js';
import { locale, say } from '../../shared/base/words.js';
import { anyPlaceName, seatName } from '../common/desk.js';
import { userName } from './reservation.js';

/** @typedef {import('./list-data.js').Row} Row */
/** @typedef {import('./list-data.js').Rows} Rows */

export const statuses = /** @type {const} */ (['CONFIRMED', 'CHECKED_IN', 'COMPLETED', 'CANCELLED', 'NO_SHOW']);

/** @param {string} status */
export const statusText = (status) => say(`list.status-${/** @type {'CONFIRMED'} */ (status)}`);

/** @param {{seat_id: number, seat_label: string}} place */
export const seatText = (place) => seatName({ id: place.seat_id, label: place.seat_label });

/** @param {Row} row */
export const purposeOf = (row) => row.purpose || row.room_answer;

/** A move makes a new reservation, but staff want to know about the first. @param {Row} row */
const reservedAt = (row) => parseTime(row.first_create_time ?? row.create_time);

/** @param {Row} row */
const reservedBy = (row) => (row.reserved_by_staff ? say('list.by-desk') : row.source_id ? say('list.imported') : '');

/** @type {Map<string | undefined, Intl.DateTimeFormat>} */
const formatsByZone = new Map();

/** The seconds show whether a script has reserved. @param {Row} row */
export function reservedText(row) {
  const timeZone = row.zone ?? currentZone();
  const format =
    formatsByZone.get(timeZone)
    ?? new Intl.DateTimeFormat(locale, {
      timeZone,
      day: 'numeric',
      month: 'short',
      hour: 'numeric',
      minute: '2-digit',
      second: '2-digit',
    });
  formatsByZone.set(timeZone, format);
  return [format.format(reservedAt(row)), reservedBy(row)].filter(Boolean).join(', ');
}

/** @param {Date} moment */
const isoDateAndTime = (moment) => `${isoDate(moment)} ${isoTime(moment)}`;

/** @type {[import('../../shared/base/words.js').Text, (row: Row) => string][]} */
const fileColumns = [
  ['staff.from', (row) => isoDateAndTime(parseTime(row.start_time))],
  ['staff.until', (row) => isoDateAndTime(parseTime(row.end_time))],
  ['staff.branch', (row) => anyPlaceName({ branch: row.branch })],
  ['staff.area', anyPlaceName],
  ['staff.seat', seatText],
  ['staff.for-whom', userName],
  ['staff.id', (row) => row.student_id],
  ['list.purpose', purposeOf],
  ['list.series-column', (row) => String(row.series_id || '')],
  ['staff.standing', (row) => statusText(row.status)],
  ['list.reserved-on', (row) => `${isoDateAndTime(reservedAt(row))}:${reservedAt(row).toISOString().slice(17, 19)}`],
  ['list.reserved-by', reservedBy],
];

/** @param {number} minutes */
const hoursText = (minutes) => (minutes / 60).toLocaleString(locale, { maximumFractionDigits: 2, useGrouping: false });

/** @type {[import('../../shared/base/words.js').Text, (total: Rows['totals'][0]) => string][]} */
export const totalColumns = [
  ['staff.for-whom', (total) => total.user_name],
  ['staff.id', (total) => total.student_id],
  ['staff.reservations', (total) => String(total.reservation_count)],
  ['list.hours', (total) => hoursText(total.minutes)],
  ['list.status-CANCELLED', (total) => String(total.cancelled_count)],
  ['report.missed', (total) => String(total.no_show_count)],
];

/** @param {boolean} isByPerson */
export const fileTitles = (isByPerson) => (isByPerson ? totalColumns : fileColumns).map(([title]) => say(title));

/** @param {Rows} rows */
export const fileCells = ({ reservations, totals }) => [
  ...reservations.map((row) => inZone(row.zone, () => fileColumns.map(([, cell]) => cell(row)))),
  ...totals.map((total) => totalColumns.map(([, cell]) => cell(total))),
];
