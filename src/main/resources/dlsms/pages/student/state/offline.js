/** Saves the pages and the user's reservations for offline use. */

import { holdSession, mayHaveSession, staysSignedIn } from '../../shared/api/session.js';
import { textsAddress } from '../../shared/base/language.js';
import * as mine from './mine.js';
import { seatName, rememberSeatName, areasByBranch, rememberSeatNames, rememberAreas } from './names.js';
import * as place from './place.js';
import * as session from './session.js';

/** The storage key of the saved data. */
const offlineDataKey = 'dlsms.kept';

/** A cookie that expires when the browser closes, like the session of a user who didn't choose to stay signed in. */
const browserSessionCookie = 'dlsms_kept=yes';

export function saveForOffline() {
  if (!mayHaveSession()) {
    return; // another tab has just ended the session
  }
  document.cookie = `${browserSessionCookie}; Path=/; SameSite=Strict`;
  const seatNames = mine.reservations.map((each) => [each.seat_id, seatName(each.seat_id)]);
  const areas = [...areasByBranch].map(([branch, branchAreas]) => [
    branch,
    branchAreas.map(({ id, name, floor }) => ({ id, name, floor })),
  ]);
  localStorage.setItem(
    offlineDataKey,
    JSON.stringify({
      user: session.user,
      mine: mine.reservations,
      called: seatNames,
      branches: place.branches,
      areas,
      asOf: Date.now(),
    }),
  );
}

/**
 * Shows the saved reservations.
 * @returns {boolean} whether anything was saved
 */
export function showOfflineData() {
  const text = localStorage.getItem(offlineDataKey);
  if (!text || !(staysSignedIn() || document.cookie.includes(browserSessionCookie))) {
    return false;
  }
  const { user, mine: reservations, called: savedSeatNames, branches = [], areas = [], asOf } = JSON.parse(text);
  holdSession();
  reservations.forEach(rememberSeatName);
  rememberSeatNames(savedSeatNames);
  for (const [branch, branchAreas] of areas) {
    rememberAreas(branch, areasByBranch.get(branch) ?? branchAreas);
  }
  session.setUser(user);
  place.setBranches(branches);
  mine.useSaved(reservations, new Date(asOf));
  return true;
}

/** Registers the service worker. Browsers allow that only over HTTPS or on localhost. */
export async function startWorker() {
  await navigator.serviceWorker.register('/worker.js', { updateViaCache: 'all' });
  return navigator.serviceWorker.ready;
}

/** Tells the service worker to cache this version of the pages. */
export async function cachePages() {
  const linkedFiles = [...document.querySelectorAll('link, script[src]')].map(
    (each) => each.getAttribute('href') ?? each.getAttribute('src'),
  );
  if (textsAddress) {
    (await startWorker()).active?.postMessage({ linked: linkedFiles, textsAddress });
  }
}
