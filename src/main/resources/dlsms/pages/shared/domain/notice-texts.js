/** Turns a notice into a sentence. */

import { featureName } from './features.js';
import {
  formatDatedPeriod,
  formatDayAndTime,
  formatFullDate,
  formatLastDay,
  formatShortDay,
  shownDeadline,
  parseTime,
} from '../base/times.js';
import { say } from '../base/words.js';
import { suspensionText } from './suspensions.js';

/** @typedef {import('dlsms/api').components['schemas']['Notice']} Notice */

/** @param {string | undefined} end */
const blockText = (end) =>
  end ? say('me.blocked-until', { day: formatFullDate(parseTime(end)) }) : say('news.blocked');

/**
 * Names the seat that the library has given instead. A request that is still pending isn't the user's room yet.
 * @param {{pending?: boolean}} moved
 * @param {import('../base/words.js').Values} values
 */
export const relocationHeadline = ({ pending }, values) => say(pending ? 'news.moved' : 'news.relocated', values);

/** Says why the library has changed a seat, and that cancelling is free. */
export const relocationAdvice = (reason = '') =>
  say(reason ? 'news.relocated-why' : 'news.relocated-why-short', { reason: reason.replace(/[.。]$/, '') });

/**
 * @param {Notice} notice
 * @param {import('../base/words.js').Values} seatValues the values that name the seat or room
 */
export function noticeText(notice, seatValues) {
  const from = formatDayAndTime(parseTime(notice.start_time));
  const when = formatDatedPeriod(notice.start_time, notice.end_time);
  const until = formatDayAndTime(shownDeadline(parseTime(notice.end_time)));
  const reasonSuffix = notice.reason ? ` ${say('news.reason', { reason: notice.reason })}` : '';
  switch (notice.kind) {
    case 'SEAT_FREE':
      return say('news.free', seatValues);
    case 'RESERVED':
      return say('news.reserved', { ...seatValues, when });
    case 'CANCELLED':
      return say('news.cancelled', { ...seatValues, when }) + reasonSuffix;
    case 'MOVED':
      return notice.interrupted
        ? `${relocationHeadline(notice, { ...seatValues, when })} ${relocationAdvice(notice.reason)}`
        : say('news.moved', { ...seatValues, when }) + reasonSuffix;
    case 'CHANGED':
      return say('news.changed', { ...seatValues, when }) + reasonSuffix;
    case 'ACCESSIBILITY_LOST':
      return say('news.accessibility-lost', { ...seatValues, when }) + reasonSuffix;
    case 'ROOM_TOO_SMALL':
      return say('news.too-small', { ...seatValues, when }) + reasonSuffix;
    case 'REPORTED_BROKEN':
      return say('news.reported-broken', { ...seatValues, when });
    case 'LENT_SEAT_CLOSED':
      return say('news.lent-seat-closed', { ...seatValues, from, until }) + reasonSuffix;
    case 'WAITS_ON':
      return say('news.waits-on', seatValues) + reasonSuffix;
    case 'WAIT_ENDED':
      return (notice.seat_id ? say('news.wait-ended-seat', seatValues) : say('news.wait-no-match')) + reasonSuffix;
    case 'WAIT_EXPIRED':
      return say('news.wait-expired', { when });
    case 'OFFER_TIME_OVER':
      return say('news.offer-time-over', seatValues);
    case 'WAIT_SEAT_CLOSED': {
      const what = notice.seat_id ? say('news.awaited-closed', seatValues) : say('news.awaited-all-closed');
      const howLong = say(notice.end_time ? 'news.awaited-closed-when' : 'news.awaited-closed-indefinitely', { when });
      return `${what} ${howLong}${reasonSuffix}`;
    }
    case 'WAIT_SEAT_CHANGED': {
      const features = notice.reason ? notice.reason.split(',').map(featureName).join(', ') : '';
      const how = say(features ? 'news.awaited-features' : 'news.awaited-smaller', { features });
      return `${say('news.awaited-changed', seatValues)} ${how}`;
    }
    case 'WAIT_NO_MATCH':
      return say('news.awaited-no-match') + reasonSuffix;
    case 'WAIT_HAS_SEAT':
      return say('news.wait-has-seat', { when });
    case 'CLOSED_THEN':
      return say('news.closed-then', { when }) + reasonSuffix;
    case 'TAKEN_OFF_WAITLIST':
      return say('news.taken-off') + reasonSuffix;
    case 'NO_SHOW':
      return say('news.no-show', { ...seatValues, when });
    case 'STAYED_AWAY':
      return say('news.stayed-away', seatValues);
    case 'PAUSED':
    case 'PAUSED_HERE':
      return suspensionText(notice.end_time, notice.reason);
    case 'SEAT_RESTORED':
      return say('news.seat-restored', { ...seatValues, when });
    case 'NO_SHOW_WITHDRAWN':
      return say('news.no-show-removed', { ...seatValues, when }) + reasonSuffix;
    case 'PAUSE_LIFTED':
      return say('news.suspension-lifted') + reasonSuffix;
    case 'BLOCKED':
      return blockText(notice.end_time) + reasonSuffix;
    case 'UNBLOCKED':
      return say('news.block-lifted') + reasonSuffix;
    case 'PASSWORD_SET':
      return say('news.password-set') + reasonSuffix;
    case 'ACCOUNT_ENDS':
      return say('news.account-stays');
    case 'INVITED':
      return say(notice.reason ? 'news.invited' : 'news.invited-short', {
        name: notice.reason ?? '',
        ...seatValues,
        when,
      });
    case 'MEETING_MOVED':
      return say('news.meeting-moved', { ...seatValues, when });
    case 'MEETING_CANCELLED':
      return say('news.meeting-cancelled', { ...seatValues, when });
    case 'MEETING_CHANGED':
      return say('news.meeting-changed', { ...seatValues, when });
    case 'MEETING_CONFIRMED':
      return say('news.meeting-confirmed', { ...seatValues, when });
    case 'APPROVAL_REQUESTED':
      return say('news.approval-requested', { ...seatValues, when });
    case 'GUEST_DECLINED':
      return say('news.guest-declined', { ...seatValues, when });
    case 'GUESTS_CONFIRMED':
      return say('news.guests-confirmed', { ...seatValues, when });
    case 'NOT_CONFIRMED':
      return say('news.not-confirmed', { ...seatValues, when });
    case 'APPROVED':
      return say('news.approved', { ...seatValues, when }) + reasonSuffix;
    case 'APPROVAL_REFUSED':
      return say('news.approval-refused', { ...seatValues, when }) + reasonSuffix;
    case 'NOT_APPROVED':
      return say('news.not-approved', { ...seatValues, when });
    case 'DRAW_REFUSED':
      return say('news.draw-refused', { when });
    case 'DRAW_STOPPED':
      return say('news.draw-stopped');
    case 'DRAW_WON':
    case 'DRAW_LOST':
    case 'DRAW_PARTY_WON':
      return say(`news.${notice.kind}`, { ...seatValues, when });
    case 'DRAW_CHANGED':
    case 'WAIT_CHANGED':
      return say(`news.${notice.kind}`, { when }) + reasonSuffix;
    case 'DRAW_SKIPPED':
    case 'DRAW_DAY_HAS_ENTRY':
      return (
        say(`news.${notice.kind}`, { when })
        + (notice.resume_time
          ? ` ${say('news.draw-resumes', { day: formatShortDay(parseTime(notice.resume_time)) })}`
          : '')
        + reasonSuffix
      );
    case 'REPORTED_EMPTY':
      return say('news.reported-empty', seatValues);
    case 'PLACE_OFFERED':
    case 'PLACE_REPLACED':
      return say(`news.${notice.kind}`, { until }) + reasonSuffix;
    case 'LOAN_ENDS_SOON':
      return say('news.LOAN_ENDS_SOON', { day: formatLastDay(parseTime(notice.end_time)) });
    case 'APPLICATION_WAITS':
    case 'PLACE_IMPROVED':
    case 'PLACE_LOST':
    case 'OFFER_LAPSED':
    case 'TICKET_REMOVED':
    case 'ALLOCATION_CANCELLED':
    case 'LOAN_MADE':
    case 'LOAN_ENDED':
    case 'KEY_LOST':
    case 'KEY_OVERDUE':
      return say(`news.${notice.kind}`) + reasonSuffix;
    default:
      return say('news.other');
  }
}
