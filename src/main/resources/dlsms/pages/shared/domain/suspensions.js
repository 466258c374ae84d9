/** Finds a user's current suspensions. */

import { libraryNow, parseTime } from '../base/times.js';

/**
 * Returns the suspensions that have not ended. One without a branch applies to the whole library, and comes first.
 * @param {Partial<import('dlsms/api').components['schemas']['User']>} user
 * @returns {{branch?: string, area?: string, end_time?: string}[]}
 */
export const currentSuspensions = ({ paused_until_time: until, local_suspensions: local = [] }) =>
  [{ end_time: until }, ...local].filter(({ end_time: end }) => end && parseTime(end) > libraryNow());
