/** Determines which notices still apply, and which of those are unread. */

import { isoDate, dayMillis, libraryNow, parseTime } from '../../shared/base/times.js';
import { hasOffer, overlaps } from '../../shared/domain/availability.js';
import { knownLoans } from './loan-data.js';
import * as mine from './mine.js';
import * as place from './place.js';
import * as session from './session.js';

/** @typedef {import('./types.js').Notice} Notice */
/** @typedef {(notice: Notice, later: Notice[]) => unknown} Check */

/** How long a notice about a past event is listed. */
const recentMillis = 14 * dayMillis;

/** @param {string | undefined} end */
const isInFuture = (end) => parseTime(end) > libraryNow();

/** @param {Notice} notice */
const isRecent = (notice) => +libraryNow() - +parseTime(notice.create_time) < recentMillis;

/**
 * Returns the reservation or invitation that a notice is about, provided that its start and end still match those in
 * the notice.
 * @param {Notice} notice
 */
const stayOf = (notice) =>
  [...mine.reservations, ...mine.invitations].find(
    (each) =>
      each.id === notice.reservation_id && each.start_time === notice.start_time && each.end_time === notice.end_time,
  );

/** @param {Notice} notice */
const isStillReserved = (notice) =>
  [...mine.reservations, ...mine.invitations].some(({ id }) => id === notice.reservation_id);

/** The page knows the reports of the current branch only. @param {Notice} notice */
function mayBeBroken(notice) {
  const seat = place.live?.seats.get(notice.seat_id ?? 0);
  return !seat || seat.report?.kind === 'BROKEN';
}

/** @param {Notice} notice */
const isWaiting = ({ start_time: start }) => mine.waiting.some((each) => !start || each.desired_time === start);

/** Whether the user still waits for the closed seats, and no offer has shown that they are open. @type {Check} */
const isAwaitedAndClosed = (notice, laterNotices) =>
  (notice.end_time ? isInFuture(notice.end_time) : isRecent(notice))
  && mine.waiting.some((each) => (each.seat_id || 0) === (notice.seat_id || 0))
  && !laterNotices.some((each) => each.kind === 'SEAT_FREE' && (!notice.seat_id || each.seat_id === notice.seat_id));

/** Whether no later notice is about the same allocation or loan. @type {Check} */
const isLatest = (notice, laterNotices) =>
  isRecent(notice)
  && !laterNotices.some((each) =>
    notice.loan_id ? each.loan_id === notice.loan_id : each.allocation_id === notice.allocation_id,
  );

/** @param {string[]} statuses @returns {Check} */
const hasApplication =
  (...statuses) =>
  (notice, laterNotices) =>
    isLatest(notice, laterNotices)
    && (knownLoans()?.applications.some(
      (each) => each.allocation_id === notice.allocation_id && statuses.includes(each.status),
    )
      ?? true);

/** The notices that replace an earlier one about a loan's end. */
const periodKinds = ['LOAN_MADE', 'LOAN_ENDS_SOON', 'LOAN_ENDED'];

/** @param {Notice} notice */
const loanOf = (notice) => knownLoans()?.loans.find(({ id }) => id === notice.loan_id);

/** @param {Notice} notice */
const hasDrawEntry = ({ start_time: start, end_time: end }) =>
  mine.overview?.draw_entries?.some((each) => !each.excluded && each.start_time === start && each.end_time === end);

/**
 * Whether the user still needs to replace the reservation that a notice is about. This is true until the reservation's
 * period is over or the user makes a new reservation in that period. A period that was already over at the time of the
 * notice is extended to 24 hours after it.
 * @param {Notice} notice
 */
function needsReplacement(notice) {
  const [noticeTime, end] = [parseTime(notice.create_time), parseTime(notice.end_time)];
  const until = end > noticeTime ? end : new Date(+noticeTime + dayMillis);
  return (
    until > libraryNow()
    && !mine.reservations.some(
      (each) => parseTime(each.create_time) > noticeTime && overlaps(each, parseTime(notice.start_time), until),
    )
  );
}

const user = () => mine.overview?.user;

/**
 * The condition under which each kind of notice is listed. Other kinds describe past events and are listed while
 * recent.
 * @type {[Notice['kind'][], Check][]}
 */
const relevanceChecks = [
  // Never listed: these get their own card with buttons while they apply, and approvals appear on the staff pages.
  [['SEAT_FREE', 'INVITED', 'PLACE_OFFERED', 'KEY_OVERDUE', 'APPROVAL_REQUESTED'], () => false],
  [['RESERVED', 'MOVED', 'CHANGED', 'SEAT_RESTORED', 'DRAW_WON', 'MEETING_MOVED', 'MEETING_CHANGED'], stayOf],
  [['ACCESSIBILITY_LOST', 'ROOM_TOO_SMALL'], isStillReserved],
  [['REPORTED_BROKEN'], (notice) => isStillReserved(notice) && mayBeBroken(notice)],
  [['REPORTED_EMPTY'], (notice) => stayOf(notice)?.reported_empty],
  [['APPROVED'], (notice) => stayOf(notice)?.party?.approved],
  [['GUESTS_CONFIRMED', 'MEETING_CONFIRMED'], (notice) => stayOf(notice) && !stayOf(notice)?.party?.confirm_deadline],
  [['GUEST_DECLINED'], (notice) => stayOf(notice)?.party?.guests.some((each) => each.answer === 'DECLINED')],
  [['CANCELLED', 'NOT_CONFIRMED', 'APPROVAL_REFUSED', 'NOT_APPROVED', 'DRAW_REFUSED'], needsReplacement],
  [
    ['MEETING_CANCELLED'],
    (notice) =>
      isInFuture(notice.end_time)
      && !mine.invitations.some((each) => each.seat_id === notice.seat_id && each.end_time === notice.end_time),
  ],
  [
    ['NO_SHOW', 'STAYED_AWAY'],
    (notice, laterNotices) =>
      isRecent(notice)
      && !laterNotices.some(
        (each) => ['SEAT_RESTORED', 'NO_SHOW_WITHDRAWN'].includes(each.kind) && each.end_time === notice.end_time,
      ),
  ],
  [['CLOSED_THEN', 'DRAW_LOST', 'WAIT_HAS_SEAT', 'WAIT_NO_MATCH', 'WAIT_SEAT_CHANGED'], isWaiting],
  [['WAIT_SEAT_CLOSED'], isAwaitedAndClosed],
  [['WAIT_EXPIRED', 'OFFER_TIME_OVER'], (notice) => +libraryNow() - +parseTime(notice.create_time) < dayMillis],
  [
    ['WAITS_ON'],
    (notice) => isWaiting(notice) && !mine.waiting.some((each) => each.available_seat_id === notice.seat_id),
  ],
  [
    ['WAIT_ENDED', 'TAKEN_OFF_WAITLIST'],
    (notice) =>
      isRecent(notice) && !mine.waiting.some((each) => parseTime(each.create_time) > parseTime(notice.create_time)),
  ],
  [
    ['DRAW_STOPPED'],
    (notice) => isRecent(notice) && !mine.overview?.draw_entries?.some((each) => each.weekdays.length),
  ],
  [
    ['WAIT_CHANGED'],
    (notice) =>
      mine.waiting.some((each) => each.desired_time === notice.start_time && each.desired_end_time === notice.end_time),
  ],
  [['DRAW_CHANGED'], hasDrawEntry],
  [['DRAW_SKIPPED'], (notice) => isInFuture(notice.end_time) && !hasDrawEntry(notice)],
  [['DRAW_PARTY_WON', 'DRAW_DAY_HAS_ENTRY'], (notice) => isInFuture(notice.end_time)],
  [['PAUSED'], ({ end_time: end }) => isInFuture(end) && isInFuture(user()?.paused_until_time)],
  [
    ['PAUSED_HERE'],
    ({ end_time: end }) => isInFuture(end) && user()?.local_suspensions.some((each) => each.end_time === end),
  ],
  [['BLOCKED'], (_, laterNotices) => user()?.blocked && !laterNotices.some(({ kind }) => kind === 'BLOCKED')],
  [
    ['UNBLOCKED', 'PAUSE_LIFTED'],
    (notice) => isRecent(notice) && !user()?.blocked && !isInFuture(user()?.paused_until_time),
  ],
  [['LENT_SEAT_CLOSED'], (notice) => isInFuture(notice.end_time)],
  [['APPLICATION_WAITS', 'PLACE_LOST'], hasApplication('WAITING')],
  [['PLACE_REPLACED'], hasApplication('OFFERED')],
  [['PLACE_IMPROVED'], hasApplication('OFFERED', 'ACCEPTED')],
  [['LOAN_MADE'], (notice, laterNotices) => isLatest(notice, laterNotices) && loanOf(notice)?.state !== 'OVER'],
  [
    ['LOAN_ENDS_SOON'],
    (notice, laterNotices) =>
      isInFuture(notice.end_time)
      && !laterNotices.some((each) => each.loan_id === notice.loan_id && periodKinds.includes(each.kind))
      && (!knownLoans() || (loanOf(notice)?.state ?? 'OVER') !== 'OVER')
      && (loanOf(notice)?.last_day ?? '') <= isoDate(parseTime(notice.end_time)),
  ],
  [
    ['LOAN_ENDED'],
    (notice, laterNotices) =>
      isRecent(notice)
      // A deleted loan comes back with another id, so compare the place and the first lost moment.
      && !laterNotices.some((each) => {
        const lost = Math.max(+parseTime(notice.start_time), +parseTime(each.create_time));
        return (
          each.kind === 'LOAN_MADE'
          && each.place_id === notice.place_id
          && +parseTime(each.start_time) <= lost
          && +parseTime(each.end_time) > lost
        );
      }),
  ],
  [['KEY_LOST'], (notice) => isRecent(notice) && (loanOf(notice)?.key_state ?? 'LOST') === 'LOST'],
];

/** @param {Notice} notice */
const subjectOf = (notice) =>
  [notice.kind, notice.reservation_id, notice.seat_id, notice.loan_id, notice.allocation_id, notice.end_time].join();

/** Returns the notices that still apply, newest first and without duplicates. */
export const currentNotices = () =>
  mine.notices.filter((notice, at) => {
    const laterNotices = mine.notices.slice(0, at);
    const isRelevant = relevanceChecks.find(([kinds]) => kinds.includes(notice.kind))?.[1] ?? isRecent;
    return isRelevant(notice, laterNotices) && !laterNotices.some((each) => subjectOf(each) === subjectOf(notice));
  });

/** Groups the notices about the dates at one seat that one action has changed. @param {Notice[]} notices */
export function byAction(notices) {
  const actionOf = (/** @type {Notice} */ each) =>
    each.reservation_id ? [each.kind, each.create_time, each.seat_id].join() : each.id;
  return [...new Set(notices.map(actionOf))].map((action) => notices.filter((each) => actionOf(each) === action));
}

const lastReadStorageKey = () => `dlsms.seen.${session.user?.id}`;

/** Returns the time of the newest notice that the user has read on this device. */
export const lastReadTime = () => Number(localStorage.getItem(lastReadStorageKey()));

export const noticesUnreadSince = (since = lastReadTime()) =>
  currentNotices().filter((each) => +parseTime(each.create_time) > since);

export function markRead() {
  if (mine.notices.length) {
    localStorage.setItem(lastReadStorageKey(), String(+parseTime(mine.notices[0].create_time)));
  }
}

/** @param {import('./types.js').Reservation} invitation */
export const isUnanswered = ({ party }) => party?.guests[0]?.answer === 'INVITED';

/** Counts the unread notices, the offers and the unanswered invitations. A series counts once. */
export const newsCount = () =>
  byAction(noticesUnreadSince()).length
  + mine.waiting.filter(hasOffer).length
  + new Set(mine.invitations.filter(isUnanswered).map((each) => each.series_id || each.id)).size;
