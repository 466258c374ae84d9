/** Says why a user can't reserve, and has the form fields that block them. */

import { html, nothing } from '../../lib/lit-html.js';
import {
  dayMillis,
  formatDay,
  formatDayAndTime,
  formatFullDate,
  formatLastDay,
  isoDate,
  libraryNow,
  parseTime,
  toInstant,
} from '../../shared/base/times.js';
import { say, sayCount } from '../../shared/base/words.js';
import { blockEnd } from '../../shared/domain/suspensions.js';
import { checkbox, field } from '../common/components.js';
import { anyPlaceName, show } from '../common/desk.js';

/** @typedef {import('../common/desk.js').User} User */

/** @param {User} user */
const localSuspensions = (user) =>
  user.local_suspensions?.filter((each) => parseTime(each.end_time) > libraryNow()) ?? [];

/** @param {User} user */
export const hasPenalties = (user) =>
  Boolean(user.no_show_times?.length || user.paused_until_time || localSuspensions(user).length);

/** Renders the user's expiry date, and their block, suspensions and no-shows with the causes. @param {User} user */
export function standing(user) {
  const suspensionEnd = parseTime(user.paused_until_time);
  const noShows = user.no_show_times ?? [];
  return html`
    ${user.blocked ? blockNotice(user) : nothing}
    ${user.valid_until_time ? expiryNotice(parseTime(user.valid_until_time)) : nothing}
    ${
      suspensionEnd > libraryNow()
        ? suspensionNotice(say('staff.is-paused', { day: formatDay(suspensionEnd) }), user.paused_for_times)
        : nothing
    }
    ${localSuspensions(user).map((each) =>
      suspensionNotice(
        say('staff.is-paused-here', { place: anyPlaceName(each), day: formatDay(parseTime(each.end_time)) }),
        each.paused_for_times,
      ),
    )}
    ${noShows.length ? noShowList(noShows) : nothing}`;
}

/** @param {string[]} times */
const dates = (times) => times.map((each) => formatDayAndTime(parseTime(each))).join(' · ');

/** @param {string[]} times */
const noShowList = (times) => html`<p class="small">${sayCount('staff.missed', times.length)} ${dates(times)}</p>`;

/** @param {string} text @param {string[]} [causes] */
const suspensionNotice = (text, causes = []) => html`
  <p class="alert suspension">${text}
    ${causes.length ? html`<br>${say('staff.paused-for', { dates: dates(causes) })}` : nothing}</p>`;

/** @param {Date} end */
const expiryNotice = (end) =>
  html`<p class="small expiry">${say('staff.valid-until', { day: formatLastDay(end) })}</p>`;

/** @param {User} user */
function blockNotice(user) {
  const { block_reason: reason, block_columns: columns = [] } = user;
  const until = blockEnd(user);
  const lines = [
    ...columns.map((each) => say(/** @type {'staff.blocked-for-status'} */ (`staff.blocked-for-${each}`))),
    columns.length > 0
      && user.blocked_until_time
      && say('staff.block-by-staff-ends', { day: formatFullDate(parseTime(user.blocked_until_time)) }),
    reason && say('staff.block-reason', { reason }),
    until && say('staff.block-ends', { day: formatFullDate(until) }),
  ];
  return html`<p class="alert block-notice">${say(columns.length ? 'staff.is-blocked-by-import' : 'staff.is-blocked')}
    ${lines.filter(Boolean).map((line) => html`<br>${line}`)}</p>`;
}

/**
 * Creates the block fields for one dialog. Returns functions that render them and convert their values to request
 * fields.
 * @param {User} user
 * @param {() => boolean} hasReservations whether the user may have current or upcoming reservations
 */
export function blockFields(user, hasReservations) {
  const wasBlocked = Boolean(user.blocked);
  const isImported = wasBlocked && Boolean(user.block_columns?.length) && !user.blocked_until_time;
  const wasBlockedByStaff = wasBlocked && !isImported;
  const oldEnd = user.blocked_until_time ? isoDate(parseTime(user.blocked_until_time)) : '';
  const oldReason = user.block_reason ?? '';
  const endOptions = { type: 'date', least: isoDate(new Date(+libraryNow() + dayMillis)), most: '9999-12-31' };
  let isBlocked = wasBlocked;
  let addsStaffBlock = false;
  const isBlockedByStaff = () => isBlocked && (!isImported || addsStaffBlock);
  const toggle = () => {
    isBlocked = !isBlocked;
    show();
  };
  const toggleStaffBlock = () => {
    addsStaffBlock = !addsStaffBlock;
    show();
  };
  /** @param {'keep' | 'cancel'} value */
  const choice = (value) => html`
    <label class="box"><input type="radio" name="reservations" value=${value} required>
      ${say(`staff.block-${value}`)}</label>`;
  return {
    view: () => html`
      ${checkbox(say('staff.block'), 'blocked', isBlocked, toggle)}
      ${
        isBlocked && isImported
          ? checkbox(say('staff.block-by-staff'), 'block_by_staff', addsStaffBlock, toggleStaffBlock)
          : nothing
      }
      ${
        isBlocked && wasBlockedByStaff
          ? field(say('staff.block-reason-label'), 'block_reason', oldReason, { isNeeded: Boolean(oldReason) })
          : nothing
      }
      ${isBlockedByStaff() ? field(say('staff.block-end'), 'block_end', oldEnd, endOptions) : nothing}
      ${
        isBlockedByStaff() && !wasBlockedByStaff && hasReservations()
          ? html`<fieldset><legend>${say('staff.block-reservations')}</legend>
            ${choice('keep')}${choice('cancel')}</fieldset>`
          : nothing
      }`,
    /**
     * Returns only what staff have changed, so that a colleague's block isn't undone.
     * @param {Record<string, string>} values
     */
    changes({ block_end: end = '', block_reason: reason = '', reservations }) {
      if (!isBlocked) {
        return wasBlocked ? { blocked: false } : {};
      }
      const newEnd = end ? toInstant(end, '00:00').toISOString() : undefined;
      return !isBlockedByStaff() || (wasBlockedByStaff && end === oldEnd && reason === oldReason)
        ? {}
        : {
            blocked: true,
            ...(wasBlockedByStaff && { reason }),
            blocked_until_time: end === oldEnd ? user.blocked_until_time : newEnd,
            cancel_reservations: reservations === 'cancel' || undefined,
          };
    },
  };
}
