/** Finds and describes a user's suspensions. */

import { formatClock, formatDay, libraryNow, parseTime } from '../base/times.js';
import { say } from '../base/words.js';

/**
 * Returns the suspensions that have not ended. One without a branch applies to the whole library, and comes first.
 * @param {Partial<import('dlsms/api').components['schemas']['User']>} user
 * @returns {{branch?: string, area?: string, end_time?: string}[]}
 */
export const currentSuspensions = ({ paused_until_time: until, local_suspensions: local = [] }) =>
  [{ end_time: until }, ...local].filter(({ end_time: end }) => end && parseTime(end) > libraryNow());

/**
 * Doesn't promise that the user can reserve afterwards, because a block or another suspension may last longer.
 * @param {string | undefined} end
 * @param {string} [place] the branch or area, unless the suspension applies to the whole library
 */
export const suspensionText = (end, place = '') =>
  say(place ? 'me.suspended-here' : 'me.suspended', {
    place,
    until: `${formatDay(parseTime(end))}, ${formatClock(parseTime(end))}`,
  });
