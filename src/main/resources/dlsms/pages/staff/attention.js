/** Keeps track of what needs staff on every page: reservations that wait for approval, and screens that are off. */

import { ask } from '../api.js';
import { desk, glance, isStaff, path } from './desk.js';

/** @typedef {import('./desk.js').Schemas} Schemas */

/**
 * @typedef {object} Attention
 * @property {string} branch
 * @property {import('./desk.js').Reservation[]} [approvals] absent until they are loaded
 * @property {boolean} needsApproval whether a reservation waits for approval or a rule asks for it
 * @property {Schemas['AreaPresence'][]} screensOff
 */

const everyMillis = 15_000;

/** @type {Attention} */
const none = { branch: '', needsApproval: false, screensOff: [] };

let known = none;

/** Requests are numbered, so that a late answer doesn't replace a newer one. */
const numbers = { asked: 0, answered: 0 };

export const attention = () => (known.branch === desk.branch ? known : none);

export async function loadAttention() {
  const { branch } = desk;
  if (!branch || !isStaff(desk.user)) {
    return;
  }
  const number = ++numbers.asked;
  /** @type {[{reservations: import('./desk.js').Reservation[]}, {booking_rules: Schemas['BookingRules'][]}]} */
  const [{ reservations }, all] = await Promise.all([ask(`${path(branch)}/approvals`), ask('/v1/bookingRules')]);
  const rules = all.booking_rules.filter((each) => !each.branch || each.branch === branch);
  /** @type {Schemas['AreaPresence'][]} */
  const areas = rules.some((each) => each.presence === 'code') ? (await ask(`${path(branch)}/presence`)).areas : [];
  if (number > numbers.answered) {
    numbers.answered = number;
    known = {
      branch,
      approvals: reservations,
      needsApproval: reservations.length > 0 || rules.some((each) => each.approval_hours),
      screensOff: areas.filter((each) => each.suspend_time),
    };
  }
}

export const refreshAttention = () => glance(loadAttention);

setInterval(() => !document.hidden && refreshAttention(), everyMillis);
