/** Turns a notice into a sentence. */

import { clock, day, deadline, formatEnd, time } from './times.js';
import { say } from './words.js';

/** @typedef {import('dlsms/api').components['schemas']['Notice']} Notice */

/**
 * @param {Notice} notice
 * @param {import('./words.js').Values} seat the values that name the seat or room
 */
export function sentence(notice, seat) {
  const from = `${day(time(notice.start_time))}, ${clock(time(notice.start_time))}`;
  const when = `${from} – ${formatEnd(time(notice.end_time), time(notice.start_time))}`;
  const end = deadline(time(notice.end_time));
  const until = `${day(end)}, ${clock(end)}`;
  const why = notice.reason ? ` ${say('news.reason', { reason: notice.reason })}` : '';
  switch (notice.kind) {
    case 'SEAT_FREE':
      return say('news.free', seat);
    case 'RESERVED':
      return say('news.reserved', { ...seat, when });
    case 'CANCELLED':
      return say('news.cancelled', { ...seat, when }) + why;
    case 'MOVED':
      return say('news.moved', { ...seat, when }) + why;
    case 'CHANGED':
      return say('news.changed', { ...seat, when }) + why;
    case 'LENT_SEAT_CLOSED':
      return say('news.lent-seat-closed', { ...seat, from, until }) + why;
    case 'WAITS_ON':
      return say('news.waits-on', seat) + why;
    case 'WAIT_ENDED':
      return (notice.seat_id ? say('news.wait-ended-seat', seat) : say('news.wait-ended')) + why;
    case 'CLOSED_THEN':
      return say('news.closed-then', { when }) + why;
    case 'TAKEN_OFF_WAITLIST':
      return say('news.taken-off') + why;
    case 'NO_SHOW':
      return say('news.no-show', { ...seat, when });
    case 'STAYED_AWAY':
      return say('news.stayed-away', seat);
    case 'PAUSED':
      return say('news.paused', { day: day(time(notice.end_time)) });
    case 'PAUSED_HERE':
      return say('me.paused-here', { place: notice.reason ?? '', day: day(time(notice.end_time)) });
    case 'SEAT_RESTORED':
      return say('news.seat-restored', { ...seat, when });
    case 'NO_SHOW_WITHDRAWN':
      return say('news.no-show-withdrawn', { ...seat, when });
    case 'PAUSE_LIFTED':
      return say('news.pause-lifted') + why;
    case 'BLOCKED':
      return say('news.blocked') + why;
    case 'UNBLOCKED':
      return say('news.unblocked') + why;
    case 'PASSWORD_SET':
      return say('news.password-set') + why;
    case 'ACCOUNT_ENDS':
      return say('news.account-kept');
    case 'INVITED':
      return say(notice.reason ? 'news.invited' : 'news.invited-short', { name: notice.reason ?? '', ...seat, when });
    case 'MEETING_MOVED':
      return say('news.meeting-moved', { ...seat, when });
    case 'MEETING_CANCELLED':
      return say('news.meeting-cancelled', { ...seat, when });
    case 'MEETING_CHANGED':
      return say('news.meeting-changed', { ...seat, when });
    case 'MEETING_CONFIRMED':
      return say('news.meeting-confirmed', { ...seat, when });
    case 'APPROVAL_REQUESTED':
      return say('news.approval-requested', { ...seat, when });
    case 'GUEST_DECLINED':
      return say('news.guest-declined', { ...seat, when });
    case 'GUESTS_CONFIRMED':
      return say('news.guests-confirmed', { ...seat, when });
    case 'NOT_CONFIRMED':
      return say('news.not-confirmed', { ...seat, when });
    case 'APPROVED':
      return say('news.approved', { ...seat, when }) + why;
    case 'APPROVAL_REFUSED':
      return say('news.approval-refused', { ...seat, when }) + why;
    case 'NOT_APPROVED':
      return say('news.not-approved', { ...seat, when });
    case 'DRAW_WON':
    case 'DRAW_LOST':
    case 'DRAW_REFUSED':
    case 'DRAW_STOPPED':
    case 'DRAW_PARTY_WON':
      return say(`news.${notice.kind}`, { ...seat, when });
    case 'DRAW_CHANGED':
    case 'WAIT_CHANGED':
      return say(`news.${notice.kind}`, { when }) + why;
    case 'DRAW_SKIPPED':
      return (
        say('news.DRAW_SKIPPED', { when })
        + (notice.resume_time ? ` ${say('news.draw-resumes', { day: day(time(notice.resume_time)) })}` : '')
        + why
      );
    case 'REPORTED_EMPTY':
      return say('news.reported-empty', seat);
    case 'PLACE_OFFERED':
    case 'PLACE_REPLACED':
      return say(`news.${notice.kind}`, { until }) + why;
    case 'LOAN_ENDS_SOON':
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
      return say(`news.${notice.kind}`) + why;
    default:
      return say('news.other');
  }
}
