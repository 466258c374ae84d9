/** Saves the pages and the user's reservations for offline use. */

import { textsAddress } from '../language.js';
import { staysSignedIn } from '../session.js';
import { areasOf, keptKey, learnSeat, names, page, seatName } from './page.js';

/** A cookie that ends with the browser, as a session does unless it stays signed in. */
const browserOpen = 'dlsms_kept=yes';

export function keep() {
  document.cookie = `${browserOpen}; Path=/; SameSite=Strict`;
  const called = page.mine.map((each) => [each.seat_id, seatName(each.seat_id)]);
  const areas = [...areasOf].map(([branch, all]) => [branch, all.map(({ id, name, floor }) => ({ id, name, floor }))]);
  const { user, mine, branches } = page;
  localStorage.setItem(keptKey, JSON.stringify({ user, mine, called, branches, areas, asOf: Date.now() }));
}

/**
 * Shows the saved reservations.
 * @returns {boolean} whether anything was saved
 */
export function showKept() {
  const text = localStorage.getItem(keptKey);
  if (!text || !(staysSignedIn() || document.cookie.includes(browserOpen))) {
    return false;
  }
  const { user, mine, called, branches = [], areas = [], asOf } = JSON.parse(text);
  mine.forEach(learnSeat);
  called.forEach((/** @type {[number, string]} */ [id, name]) => names.set(id, name));
  for (const [branch, all] of areas) {
    areasOf.set(branch, areasOf.get(branch) ?? all);
  }
  Object.assign(page, { user, mine, branches, asOf: new Date(asOf) });
  return true;
}

/** Registers the service worker. Browsers allow that only over HTTPS or on localhost. */
export async function startWorker() {
  await navigator.serviceWorker.register('/worker.js', { updateViaCache: 'all' });
  return navigator.serviceWorker.ready;
}

/** Has the service worker store this version of the pages. */
export async function keepPages() {
  const linked = [...document.querySelectorAll('link, script[src]')].map(
    (each) => each.getAttribute('href') ?? each.getAttribute('src'),
  );
  if (textsAddress) {
    (await startWorker()).active?.postMessage({ linked, textsAddress });
  }
}
