/** Keeps the public notices on a device in the hall up to date. */

import { ask } from '../shared/api/api.js';
import { noticeBanners } from '../shared/ui/public-notices.js';

const reloadMillis = 60_000;
const retryMillis = 10_000;

/** @type {import('../shared/ui/public-notices.js').PublicNotice[]} */
let notices = [];

/** The value of `performance.now` at which the notices are loaded again. */
let reloadAt = 0;

/**
 * Reloads the notices if that is due, and returns whether it did. After a failure, the old ones stay until their end.
 * @param {(path: string) => Promise<any>} read
 */
export async function reloadNoticesIfDue(read = (path) => ask(path, { token: '' })) {
  if (performance.now() < reloadAt) {
    return false;
  }
  reloadAt = performance.now() + retryMillis;
  try {
    notices = (await read('/v1/publicNotices')).public_notices;
  } catch {
    return false;
  }
  reloadAt = performance.now() + reloadMillis;
  return true;
}

/**
 * Renders the notices of the whole library and of a branch. Addresses stay text, because a link would lead a shared
 * device to another site, and leave it there.
 * @param {string} [branch]
 */
export const deviceNotices = (branch = '') => noticeBanners(notices, ['', branch], (text) => text);
