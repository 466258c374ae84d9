/** Offers a time that would work after the requested time was refused. */

import { ask, Problem } from '../../shared/api/api.js';
import { refusalText } from '../../shared/api/refusals.js';
import { dayMillis, parseTime } from '../../shared/base/times.js';
import { overlaps, isTaken } from '../../shared/domain/availability.js';
import { elapsedMillisMax } from '../../shared/domain/slots.js';
import * as feedback from '../state/feedback.js';
import { currentSelection } from '../state/refusal.js';
import { show } from '../state/render.js';
import { endChoices, laterStartAction, rulesForStart } from '../state/requested-period.js';
import * as route from '../state/route.js';
import { afterAction } from './attempt.js';

/** @typedef {import('../state/types.js').Wanted} Wanted */
/** @typedef {{text: string, act: () => void}} WayOut */
/**
 * @typedef {object} Request
 * @property {Wanted & Partial<import('../state/types.js').People>} wanted
 * @property {import('../state/types.js').Reservation} [old] the reservation that is being changed or extended
 * @property {Date[]} [ends] the earlier ends to consider, in order; by default those of the time sheet
 * @property {(end: Date) => WayOut} until returns the offer for an earlier end
 * @property {(refusal: Problem) => WayOut | undefined} [otherwise] returns the offer if no earlier end works
 */

const minute = 60_000;

/** The refusals that an earlier end time may avoid. */
const endDependentRefusals = /TOO_LONG$|^(GAP_TOO_SHORT|HAS_SEAT_THEN|CLOSED|SEAT_CLOSED_THEN|LONGER_THAN_ALLOWED)$/;

/** The quota refusals. Their details include the start of the next quota period. */
const quotaRefusals = /^(DAY|WEEK|MONTH|TERM)_(TOO_LONG|HAS_ENOUGH)$/;

/**
 * Returns a handler that rethrows a refusal, and looks for an alternative once the action has finished.
 * @param {Request} request
 * @returns {(refusal: Problem) => never}
 */
export function alternativeOfferHandler(request) {
  const fingerprint = currentSelection();
  return (refusal) => {
    afterAction(() => offerAlternative(refusal, request, fingerprint).catch(() => {})); // the offer is optional
    throw refusal;
  };
}

/**
 * Offers the latest end that would be accepted, or else the first start after a quota has been renewed.
 * @param {Problem} refusal @param {Request} request @param {string} fingerprint the user's selection when asking
 */
async function offerAlternative(refusal, request, fingerprint) {
  const end =
    endDependentRefusals.test(refusal.reason) || (request.old && isTaken(refusal))
      ? await findLatestEnd(refusal, request)
      : undefined;
  if (feedback.notice !== refusal.message || fingerprint !== currentSelection()) {
    return;
  }
  if (end) {
    const details = { ...refusal.details };
    delete details.possible_from_time; // the offered alternative starts before that time
    feedback.suggest(request.until(end));
    if (quotaRefusals.test(refusal.reason)) {
      feedback.showNotice(refusalText({ reason: refusal.reason, details }));
    }
  } else if (!feedback.suggestion) {
    feedback.suggest((request.otherwise ?? nextQuotaPeriodOffer)(refusal));
  }
  show();
  // The offer replaces the button that has the focus.
  requestAnimationFrame(() => /** @type {HTMLElement | null} */ (document.querySelector('.notice button'))?.focus());
}

/** @param {Problem} refusal */
const nextQuotaPeriodOffer = ({ reason, details }) =>
  quotaRefusals.test(reason) && route.tab === 'seats' && !route.desk
    ? laterStartAction(parseTime(details.possible_from_time))
    : undefined;

/**
 * Finds the latest accepted end time by binary search, because only the server knows how much of a quota is left.
 * @param {Problem} refusal @param {Request} request
 */
async function findLatestEnd(refusal, { wanted: requestedStay, old: oldReservation, ends: candidateEnds }) {
  const { start_time: from, end_time: until } = requestedStay;
  const ends = (candidateEnds ?? endChoices({ from, until, closing: until })).filter((end) => end < until);
  let [lastAllowedIndex, firstRefusedIndex] = [-1, ends.length];
  while (firstRefusedIndex - lastAllowedIndex > 1) {
    const middle = Math.floor((lastAllowedIndex + firstRefusedIndex) / 2);
    const shorterRequest = { ...requestedStay, end_time: ends[middle] };
    if (await (oldReservation ? mayChange(oldReservation, shorterRequest, refusal) : isAllowed(shorterRequest))) {
      lastAllowedIndex = middle;
    } else {
      firstRefusedIndex = middle;
    }
  }
  const isUnchanged =
    oldReservation
    && oldReservation.seat_id === requestedStay.seat_id
    && +parseTime(oldReservation.start_time) === +from
    && +parseTime(oldReservation.end_time) === +ends[lastAllowedIndex];
  return isUnchanged ? undefined : ends[lastAllowedIndex];
}

/**
 * Predicts whether the server would accept changing `oldReservation` to `requestedStay`, a shortened version of the
 * change that was just refused. The API can validate new reservations but not changes. To check a quota, this function
 * therefore validates only the added time, as if it were a new reservation.
 * @param {import('../state/types.js').Reservation} oldReservation
 * @param {Wanted} requestedStay
 * @param {Problem} refusal
 */
function mayChange(oldReservation, requestedStay, { reason, details }) {
  const [start, end] = [+requestedStay.start_time, +requestedStay.end_time];
  if (!quotaRefusals.test(reason)) {
    return (
      end
      <= (details.start_time
        ? +parseTime(details.start_time) - Number(details.gap_minutes ?? 0) * minute
        : start + elapsedMillisMax(rulesForStart(new Date(start)), new Date(start), Number(details.minutes_max ?? 0)))
    );
  }
  // Estimate whether the old reservation starts within the quota's period, and so already counts towards the quota. The
  // refusal gives only the period's end, so assume that the period lasts one day for a daily quota and seven days for
  // any other.
  const millisUntilRenewal = +parseTime(details.possible_from_time) - +parseTime(oldReservation.start_time);
  const isCounted = millisUntilRenewal > 0 && millisUntilRenewal <= (reason.startsWith('DAY') ? 1 : 7) * dayMillis;
  const addedMillis =
    end - start - (isCounted ? +parseTime(oldReservation.end_time) - +parseTime(oldReservation.start_time) : 0);
  const from = overlaps(oldReservation, new Date(start), new Date(start + addedMillis))
    ? +parseTime(oldReservation.end_time)
    : start;
  return (
    addedMillis <= 0
    || isAllowed({ ...requestedStay, start_time: new Date(from), end_time: new Date(from + addedMillis) })
  );
}

/** @param {Wanted} requestedStay */
const isAllowed = (requestedStay) =>
  ask('/v1/reservations', { verb: 'POST', body: { ...requestedStay, validate_only: true } }).then(
    () => true,
    (error) => (error instanceof Problem && !error.isTemporary ? false : Promise.reject(error)),
  );
