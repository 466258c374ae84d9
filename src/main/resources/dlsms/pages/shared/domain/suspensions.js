/** Finds and describes a user's suspensions, and finds the end of their block. */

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

/**
 * Returns when a blocked user can reserve again, or undefined if any block has no end or the account expires first.
 * @param {Partial<import('dlsms/api').components['schemas']['User']>} user
 */
export function blockEnd({ block_columns: columns = [], ...user }) {
  const importedEnds = columns.map((each) => (each === 'blocked_until' ? user.imported_block_end_time : undefined));
  const ends = user.blocked_until_time ? [user.blocked_until_time, ...importedEnds] : importedEnds;
  if (!ends.length || ends.includes(undefined)) {
    return undefined;
  }
  const last = new Date(Math.max(...ends.map((each) => +parseTime(each))));
  return user.valid_until_time && parseTime(user.valid_until_time) <= last ? undefined : last;
}
