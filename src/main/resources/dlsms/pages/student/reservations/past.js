/** The user's past reservations, newest first. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatDatedPeriod, libraryNow, parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { failureView } from '../../shared/ui/view-state.js';
import { loadAreaNames } from '../state/load.js';
import * as mine from '../state/mine.js';
import { locationText, rememberSeatName, seatTextValues } from '../state/names.js';
import { createReader } from '../state/reads.js';
import { show } from '../state/render.js';
import * as route from '../state/route.js';

/** @typedef {import('../state/types.js').Reservation} Reservation */

const statusTextKeys = /** @type {const} */ ({
  COMPLETED: 'mine.was-completed',
  CANCELLED: 'mine.was-cancelled',
  NO_SHOW: 'mine.was-no-show',
});

/**
 * Maps a notice kind to the key of a text that explains why a reservation ended without the user's action. Only recent
 * notices are loaded, so the cause is unknown for older reservations. These use the texts in `statusTextKeys`, which
 * therefore must not say who ended a reservation.
 * @type {Record<string, import('../../shared/base/words.js').Text>}
 */
const causeTextKeys = {
  CANCELLED: 'mine.was-cancelled-by-library',
  APPROVAL_REFUSED: 'mine.was-not-approved',
  NOT_APPROVED: 'mine.was-not-approved',
  NOT_CONFIRMED: 'mine.was-not-confirmed',
  STAYED_AWAY: 'mine.was-released',
};

const rowsPerStep = 20;

/** The API's limit. */
const pageSizeMax = 1_000;

let requestedRows = rowsPerStep;

/** @param {string} start @param {string} end */
const isMomentary = (start, end) => +parseTime(end) - +parseTime(start) < 60_000;

/**
 * Leaves out cancelled dates that are still to come, and what a change has replaced before it was really used.
 * @param {Reservation} reservation
 */
const isListed = ({ status, continued, start_time: start, end_time: end }) =>
  status === 'COMPLETED' ? !(continued && isMomentary(start, end)) : !continued && parseTime(start) <= libraryNow();

/** Reads pages until they hold one row more than is requested, which shows that there are more. */
const read = createReader(async () => {
  const rowCount = requestedRows;
  const filter = 'statuses=COMPLETED&statuses=CANCELLED&statuses=NO_SHOW';
  const path = `/v1/users/me/reservations?page_size=${Math.min(2 * rowCount, pageSizeMax)}&${filter}`;
  /** @type {Reservation[]} */
  const reservations = [];
  let token = '';
  do {
    const page = await ask(path + (token && `&page_token=${encodeURIComponent(token)}`));
    reservations.push(...page.reservations);
    token = page.next_page_token;
  } while (token && reservations.filter(isListed).length <= rowCount);
  reservations.forEach(rememberSeatName);
  loadAreaNames(reservations);
  return { reservations, rowCount };
});

/**
 * Returns the request for the reservations that have ended or were cancelled. They are reloaded on each visit to the
 * page, and whenever the list of current and future reservations changes.
 */
export const pastReservationsRequest = () =>
  read({ version: [route.visit, requestedRows, ...mine.reservations.map((each) => each.id)].join() });

export function pastList() {
  const request = pastReservationsRequest();
  const { reservations = [], rowCount = 0 } = request.value ?? {};
  const rows = reservations.filter(isListed);
  const showMore = () => {
    requestedRows = rowCount + rowsPerStep;
    show();
  };
  return rows.length
    ? html`<h2>${say('mine.past')}</h2><ul class="plain past">${rows.slice(0, rowCount).map(pastReservation)}</ul>
      ${
        rows.length <= rowCount
          ? nothing
          : request.problem
            ? failureView(request)
            : html`<button class="earlier" @click=${showMore}>${say('mine.earlier')}</button>`
      }`
    : nothing;
}

/** @param {Reservation} reservation */
export function pastReservation({ id, seat_id: seat, start_time: start, end_time: end, status, ...where }) {
  const cause = mine.notices.find((each) => each.reservation_id === id && each.kind in causeTextKeys);
  const outcomeText = say(cause ? causeTextKeys[cause.kind] : statusTextKeys[/** @type {'COMPLETED'} */ (status)]);
  return html`
    <li><small>${formatDatedPeriod(start, isMomentary(start, end) ? start : end)}</small>
      ${say('mine.was', { ...seatTextValues(seat), what: outcomeText })}
      ${cause?.reason ? html`<small>${say('news.reason', { reason: cause.reason })}</small>` : nothing}
      <small>${locationText(where)}</small></li>`;
}
