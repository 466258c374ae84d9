/** Offers a time that would work after the requested time was refused. */

import { ask, Problem } from '../../api.js';
import { sentence } from '../../refusals.js';
import { period, time } from '../../times.js';
import { say } from '../../words.js';
import { page, show } from '../page.js';
import { currentSelection } from '../refusal.js';
import { endsToChoose, laterStart } from './wish.js';

/** The refusals that an earlier end may overcome. */
const dependsOnEnd = /TOO_LONG$|^(GAP_TOO_SHORT|HAS_SEAT_THEN|CLOSED|SEAT_CLOSED_THEN|LONGER_THAN_ALLOWED)$/;

/** The refusals by a quota, which name the start of its next period. */
const usedUp = /^(DAY|WEEK|MONTH|TERM)_(TOO_LONG|HAS_ENOUGH)$/;

/**
 * Offers the latest end that the server would accept, or else the first start after a quota has been renewed.
 * @param {Problem} refusal
 * @param {{wanted: import('../act.js').Wanted, selection: string}} request what the user had selected when asking
 * @param {(end: Date) => void} reserveUntil
 */
export async function offerInstead(refusal, { wanted, selection }, reserveUntil) {
  const end = dependsOnEnd.test(refusal.reason) ? await latestEnd(wanted) : undefined;
  if (page.notice !== refusal.message || selection !== currentSelection()) {
    return;
  }
  const { possible_from_time: renewal, ...details } = refusal.details;
  if (end) {
    const text = say('out.instead', { when: period(wanted.start_time, end) });
    page.wayOut = { text, act: () => reserveUntil(end) };
    page.notice = usedUp.test(refusal.reason) ? sentence({ reason: refusal.reason, details }) : page.notice;
  } else if (usedUp.test(refusal.reason) && !page.desk) {
    page.wayOut = laterStart(time(renewal));
  }
  show();
  // The offer replaces the button that has the focus.
  requestAnimationFrame(() => /** @type {HTMLElement | null} */ (document.querySelector('.notice button'))?.focus());
}

/**
 * Finds the end by bisection, because only the server knows how much of a quota is left.
 * @param {import('../act.js').Wanted} wanted
 */
async function latestEnd(wanted) {
  const { start_time: from, end_time: until } = wanted;
  const ends = endsToChoose({ from, until, closing: until }).filter((end) => end < until);
  let [allowed, refused] = [-1, ends.length];
  while (refused - allowed > 1) {
    const middle = Math.floor((allowed + refused) / 2);
    if (await isAllowed({ ...wanted, end_time: ends[middle] })) {
      allowed = middle;
    } else {
      refused = middle;
    }
  }
  return ends[allowed];
}

/** @param {import('../act.js').Wanted} wanted */
const isAllowed = (wanted) => ask('/v1/reservations', { verb: 'POST', body: { ...wanted, validate_only: true } })
  .then(() => true, (error) => (error instanceof Problem && !error.isTemporary ? false : Promise.reject(error)));
