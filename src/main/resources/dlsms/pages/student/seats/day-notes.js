/** Says why a day can't be reserved now. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatDayAndTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { dayStatus, releaseOfDay } from '../../shared/domain/booking-times.js';
import * as place from '../state/place.js';
import { currentSchedule, requestedDay } from '../state/requested-period.js';
import * as selection from '../state/selection.js';

/** @typedef {ReturnType<typeof dayStatus>} Status */

const textKeys = /** @type {const} */ ({
  CLOSED: 'when.closed',
  OTHER_GROUPS: 'when.other-groups',
  WALK_IN_ONLY: 'rule.only-sitting-down',
  ONLY_FOR_NOW: 'ONLY_FOR_NOW',
  NO_TIME_FITS: 'when.no-time',
  TOO_LATE: 'when.too-late',
  UNRELEASED: 'when.released',
  DRAW: 'daily.result-at',
});

/**
 * Returns an empty string for a day that can be reserved.
 * @param {Status} status @param {string} reason the library's
 */
export function statusText({ kind, time, drawFrom }, reason) {
  if (time && drawFrom) {
    return say('when.draw-later', { time: formatDayAndTime(time), from: formatDayAndTime(drawFrom) });
  }
  const key = kind === 'CLOSED' && reason ? 'when.closed-for' : textKeys[/** @type {'DRAW'} */ (kind)];
  return key ? say(key, { reason, time: time ? formatDayAndTime(time) : '' }) : '';
}

/**
 * Returns a `note` if the requested time is closed or not released yet, and a `refusal` if it can't be reserved for
 * another reason. The button for a time that is not released stays, so that the user can press it at that moment.
 */
export function requestedDayNotes() {
  const [schedule, day] = [currentSchedule(), requestedDay()];
  if (!day) {
    return {};
  }
  const release = new Date(releaseOfDay(place.rules, day.date));
  /** @type {Status} */
  const status =
    selection.start || (day.state === 'CLOSED' && day.reason)
      ? dayStatus(schedule, day, selection.start)
      : { kind: release > schedule.now ? 'UNRELEASED' : 'RESERVABLE', time: release };
  const text = status.kind === 'OTHER_GROUPS' ? '' : statusText(status, day.reason); // `barred.js` names the groups
  return ['CLOSED', 'UNRELEASED', 'DRAW'].includes(status.kind)
    ? { note: html`<p class="offline day-note" role="status">${text}</p>` }
    : { note: nothing, refusal: text || undefined };
}
