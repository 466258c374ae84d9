/** The store of the user's own records. */

import { parseTime } from '../../shared/base/times.js';

/** @typedef {import('./types.js').Reservation} Reservation */
/** @typedef {import('./types.js').WaitlistEntry} WaitlistEntry */
/** @typedef {import('./types.js').Notice} Notice */
/** @typedef {import('./types.js').Overview} Overview */

/**
 * The user's current and future reservations.
 * @type {readonly Reservation[]}
 */
export let reservations = [];
/**
 * The reservations to which the user is invited.
 * @type {readonly Reservation[]}
 */
export let invitations = [];
/** @type {readonly WaitlistEntry[]} */
export let waiting = [];
/** @type {readonly Notice[]} */
export let notices = [];
/**
 * The latest response with the user's data.
 * @type {Readonly<Overview> | undefined}
 */
export let overview;
/** Counts the reloads not caused by a user action. Data outside the overview is reloaded when this changes. */
export let refreshes = 0;
/**
 * The time at which the cached data was fetched. Set only while the page is offline.
 * @type {Date | undefined}
 */
export let cachedAt;

/** @param {Overview} response */
export function useOverview(response) {
  overview = response;
  reservations = response.reservations;
  cachedAt = undefined;
}

/** Uses the reservations that were saved for offline use. @param {Reservation[]} saved @param {Date} savedAt */
export function useSaved(saved, savedAt) {
  reservations = saved;
  cachedAt = savedAt;
}

/** Adds reservations, or replaces those with the same ids. @param {Reservation[]} added */
export function addReservations(added) {
  reservations = [...reservations.filter((old) => !added.some(({ id }) => id === old.id)), ...added].sort(
    (one, other) => +parseTime(one.start_time) - +parseTime(other.start_time) || one.id - other.id,
  );
}

/** @param {Reservation[]} all */
export function setInvitations(all) {
  invitations = all;
}

/** @param {WaitlistEntry[]} all */
export function setWaiting(all) {
  waiting = all;
}

/** @param {Notice[]} all */
export function setNotices(all) {
  notices = all;
}

export function countRefresh() {
  refreshes += 1;
}
