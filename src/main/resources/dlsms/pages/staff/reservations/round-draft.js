/**
 * Keeps the round in progress in the browser's storage, so that no tap is lost to a reload, a lost connection or the
 * end of a session. It contains no names.
 */

import { readStored } from '../../shared/base/storage.js';
import { dayMillis, libraryNow, parseTime } from '../../shared/base/times.js';
import { desk } from '../common/desk.js';

/**
 * @typedef {object} Draft
 * @property {string} area
 * @property {string} startTime
 * @property {Record<number, {reservation_id: number, seen_time: string}>} empty by seat
 * @property {number[]} unreserved the free seats where somebody sits
 * @property {{key: string, body: object}} [request] set once staff have finished. It is repeated until it is answered
 */

const storageKey = () => `dlsms.round.${desk.user?.id}.${desk.branch}`;

/** A round without taps that is older than this starts again, so that reports count it at the right time. */
const untouchedMillisMax = 3_600_000;

/** @param {Draft} draft */
export const isUntouched = (draft) => !Object.keys(draft.empty).length && !draft.unreserved.length && !draft.request;

/**
 * Returns the user's round in this branch. It expires when the server would no longer recognize a repeated request.
 * @returns {Draft | undefined}
 */
export function storedRound() {
  /** @type {Draft | null} */
  const draft = JSON.parse(readStored('localStorage', storageKey()) ?? 'null');
  if (draft && +libraryNow() - +parseTime(draft.startTime) >= (isUntouched(draft) ? untouchedMillisMax : dayMillis)) {
    localStorage.removeItem(storageKey());
    return undefined;
  }
  return draft ?? undefined;
}

/**
 * Returns a function that stores or removes the round of the current user and branch, even after these have changed.
 * @returns {(draft: Draft | undefined) => void}
 */
export function roundStore() {
  const key = storageKey();
  return (draft) => (draft ? localStorage.setItem(key, JSON.stringify(draft)) : localStorage.removeItem(key));
}

/** @param {Draft | undefined} draft */
export const storeRound = (draft) => roundStore()(draft);
