/** Offers a time that would work after the requested time was refused. */

import { ask, Problem } from '../../api.js';
import { sentence } from '../../refusals.js';
import { overlaps } from '../../standing.js';
import { dayMillis, time } from '../../times.js';
import { afterAction, page, show } from '../page.js';
import { currentSelection } from '../refusal.js';
import { endsToChoose, laterStart } from './wish.js';

/** @typedef {import('../page.js').Wanted} Wanted */
/** @typedef {{text: string, act: () => void}} WayOut */
/**
 * @typedef {object} Request
 * @property {Wanted & Partial<import('../page.js').People>} wanted
 * @property {import('../page.js').Reservation} [old] the reservation that is being changed or extended
 * @property {Date[]} [ends] the earlier ends to consider, in order; by default those of the time sheet
 * @property {(end: Date) => WayOut} until returns the offer for an earlier end
 * @property {(refusal: Problem) => WayOut | undefined} [otherwise] returns the offer if no earlier end works
 */

const minute = 60_000;

/** The refusals that an earlier end time may avoid. */
const endDependentRefusals = /TOO_LONG$|^(GAP_TOO_SHORT|HAS_SEAT_THEN|CLOSED|SEAT_CLOSED_THEN|LONGER_THAN_ALLOWED)$/;

/** The quota refusals. Their details include the start of the next quota period. */
const quotaRefusals = /^(DAY|WEEK|MONTH|TERM)_(TOO_LONG|HAS_ENOUGH)$/;

/** @param {Problem} refusal */
export const isTaken = ({ reason }) => ['SEAT_TAKEN', 'OFFERED'].includes(reason);

/**
 * Returns a handler that rethrows a refusal, and looks for an alternative once the action has finished.
 * @param {Request} request
 * @returns {(refusal: Problem) => never}
 */
export function alternativeOfferHandler(request) {
  const selection = currentSelection();
  return (refusal) => {
    afterAction(() => offerAlternative(refusal, request, selection).catch(() => {})); // the offer is optional
    throw refusal;
  };
}

/**
 * Offers the latest end that would be accepted, or else the first start after a quota has been renewed.
 * @param {Problem} refusal @param {Request} request @param {string} selection the user's selection when asking
 */
async function offerAlternative(refusal, request, selection) {
  const end =
    endDependentRefusals.test(refusal.reason) || (request.old && isTaken(refusal))
      ? await latestEnd(refusal, request)
      : undefined;
  if (page.notice !== refusal.message || selection !== currentSelection()) {
    return;
  }
  if (end) {
    const details = { ...refusal.details };
    delete details.possible_from_time; // the offered alternative starts before that time
    page.wayOut = request.until(end);
    page.notice = quotaRefusals.test(refusal.reason) ? sentence({ reason: refusal.reason, details }) : page.notice;
  } else {
    page.wayOut ??= (request.otherwise ?? nextQuotaPeriodOffer)(refusal);
  }
  show();
  // The offer replaces the button that has the focus.
  requestAnimationFrame(() => /** @type {HTMLElement | null} */ (document.querySelector('.notice button'))?.focus());
}

/** @param {Problem} refusal */
const nextQuotaPeriodOffer = ({ reason, details }) =>
  quotaRefusals.test(reason) && page.tab === 'seats' && !page.desk
    ? laterStart(time(details.possible_from_time))
    : undefined;

/**
 * Finds the end by bisection, because only the server knows how much of a quota is left.
 * @param {Problem} refusal @param {Request} request
 */
async function latestEnd(refusal, { wanted, old, ends: given }) {
  const { start_time: from, end_time: until } = wanted;
  const ends = (given ?? endsToChoose({ from, until, closing: until })).filter((end) => end < until);
  let [allowed, refused] = [-1, ends.length];
  while (refused - allowed > 1) {
    const middle = Math.floor((allowed + refused) / 2);
    const shorter = { ...wanted, end_time: ends[middle] };
    if (await (old ? mayChange(old, shorter, refusal) : isAllowed(shorter))) {
      allowed = middle;
    } else {
      refused = middle;
    }
  }
  const isUnchanged =
    old && old.seat_id === wanted.seat_id && +time(old.start_time) === +from && +time(old.end_time) === +ends[allowed];
  return isUnchanged ? undefined : ends[allowed];
}

/**
 * Whether the change would be accepted with an earlier end. The API can't validate changes, so quotas are checked by
 * validating the added time as a separate reservation.
 * @param {import('../page.js').Reservation} old @param {Wanted} wanted @param {Problem} refusal
 */
function mayChange(old, wanted, { reason, details }) {
  const [start, end] = [+wanted.start_time, +wanted.end_time];
  if (!quotaRefusals.test(reason)) {
    return (
      end
      <= (details.start_time
        ? +time(details.start_time) - Number(details.gap_minutes ?? 0) * minute
        : start + Number(details.minutes_max ?? 0) * minute)
    );
  }
  // Only the end of the quota's period is known. Any period other than a day is taken to be at least a week long.
  const beforeRenewal = +time(details.possible_from_time) - +time(old.start_time);
  const isCounted = beforeRenewal > 0 && beforeRenewal <= (reason.startsWith('DAY') ? 1 : 7) * dayMillis;
  const added = end - start - (isCounted ? +time(old.end_time) - +time(old.start_time) : 0);
  const from = overlaps(old, new Date(start), new Date(start + added)) ? +time(old.end_time) : start;
  return added <= 0 || isAllowed({ ...wanted, start_time: new Date(from), end_time: new Date(from + added) });
}

/** @param {Wanted} wanted */
const isAllowed = (wanted) =>
  ask('/v1/reservations', { verb: 'POST', body: { ...wanted, validate_only: true } }).then(
    () => true,
    (error) => (error instanceof Problem && !error.isTemporary ? false : Promise.reject(error)),
  );
