/** Offers a time that would work after the requested time was refused. */

import { ask } from '../../shared/api/api.js';
import { refusalText } from '../../shared/api/refusals.js';
import { parseTime } from '../../shared/base/times.js';
import { isTaken } from '../../shared/domain/availability.js';
import { askAlternatives } from '../state/ask-alternatives.js';
import * as feedback from '../state/feedback.js';
import * as place from '../state/place.js';
import { currentSelection } from '../state/refusal.js';
import { show } from '../state/render.js';
import { laterStartAction } from '../state/requested-period.js';
import * as route from '../state/route.js';
import { afterAction } from './attempt.js';

/** @typedef {import('../../shared/api/api.js').Problem} Problem */
/** @typedef {import('../state/types.js').Reservation} Reservation */
/** @typedef {import('../state/types.js').Wanted} Wanted */
/** @typedef {{text: string, act: () => void}} WayOut */
/**
 * @typedef {object} Request
 * @property {Wanted & Partial<import('../state/types.js').People>} wanted
 * @property {Reservation[]} [old] the reservations that are being moved or extended
 * @property {boolean} [isMove]
 * @property {boolean} [isBatch] whether it is one of several new reservations, for which no earlier end is offered
 * @property {(end: Date) => WayOut} until returns the offer for an earlier end
 * @property {(refusal: Problem) => WayOut | undefined} [otherwise] returns the offer if no earlier end works
 */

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
    !request.isBatch && (endDependentRefusals.test(refusal.reason) || (request.old && isTaken(refusal)))
      ? await findLatestEnd(request)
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
 * Asks for the later ends of reservations or, with `move`, for the ends at another seat or start.
 * @param {Reservation[]} group @param {Wanted} [move]
 * @returns {Promise<{ends: Date[], refusal?: import('../state/types.js').Schemas['ChangeObstacle']}>}
 */
export async function possibleEnds([{ id }, ...others], move) {
  const query = move
    ? `seat_id=${move.seat_id}&start_time=${move.start_time.toISOString()}`
    : others.map((each) => `further_reservation_ids=${each.id}`).join('&');
  const { end_times: ends, refusal } = await ask(`/v1/reservations/${id}/possibleEnds?${query}`);
  return { ends: ends.map(parseTime), refusal };
}

/** Returns the latest end before the refused one that the server would accept. @param {Request} request */
async function findLatestEnd({ wanted, old: group, isMove }) {
  const { start_time: from, end_time: until } = wanted;
  if (group) {
    const { ends } = await possibleEnds(group, isMove ? wanted : undefined);
    const end = ends.filter((each) => each < until).pop();
    const [{ seat_id: seat, start_time: start, end_time: oldEnd }] = group;
    const isUnchanged = seat === wanted.seat_id && +parseTime(start) === +from && +parseTime(oldEnd) === Number(end);
    return isUnchanged ? undefined : end;
  }
  const { seat_id: seat, people } = wanted;
  const { shorter } = await askAlternatives(place.branch, { seat_id: seat, start_time: from, end_time: until, people });
  const [part] = shorter?.reservations ?? [];
  return part && part.seat_id === seat ? parseTime(part.end_time) : undefined;
}
