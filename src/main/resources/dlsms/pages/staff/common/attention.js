/**
 * Tracks the items that need staff attention and are counted in the menu: pending approvals, offline screens, seats to
 * clear, public numbers awaiting entry, and overdue keys.
 */

import { fetchAllRules, ask } from '../../shared/api/api.js';
import { desk, loadOptional, may, branchPath } from './desk.js';

/** @typedef {import('./desk.js').Schemas} Schemas */

/**
 * @typedef {object} Attention
 * @property {string} branch
 * @property {import('./desk.js').Reservation[]} [approvals] absent until they are loaded
 * @property {boolean} needsApproval whether a reservation waits for approval or a rule asks for it
 * @property {Schemas['AreaPresence'][]} screensOff
 */

const pollMillis = 15_000;

/** @type {Attention} */
const noAttention = { branch: '', needsApproval: false, screensOff: [] };

let latestAttention = noAttention;

/** Requests are numbered, so that a late response doesn't overwrite a newer one. */
const requestNumbers = { asked: 0, answered: 0 };

export const currentAttention = () => (latestAttention.branch === desk.branch ? latestAttention : noAttention);

export async function loadAttention() {
  const { branch } = desk;
  if (!branch || !may('desk')) {
    return;
  }
  const requestNumber = ++requestNumbers.asked;
  /** @type {[{reservations: import('./desk.js').Reservation[]}, Schemas['BookingRules'][]]} */
  const [{ reservations }, libraryRules] = await Promise.all([
    may('manage') ? ask(`${branchPath(branch)}/approvals`) : { reservations: [] },
    fetchAllRules(),
  ]);
  const rules = libraryRules.filter((each) => !each.branch || each.branch === branch);
  /** @type {Schemas['AreaPresence'][]} */
  const areas = rules.some((each) => each.presence === 'code')
    ? (await ask(`${branchPath(branch)}/presence`)).areas
    : [];
  if (requestNumber > requestNumbers.answered) {
    requestNumbers.answered = requestNumber;
    latestAttention = {
      branch,
      approvals: reservations,
      needsApproval: reservations.length > 0 || rules.some((each) => each.approval_hours),
      screensOff: areas.filter((each) => each.suspend_time),
    };
  }
}

/**
 * The maximum number of overdue keys that are counted. Counting is limited because the response includes a full loan
 * record for each key.
 */
export const overdueMax = 20;

/** The loan items that need attention. */
const lending = {
  branch: '',
  asked: 0,
  answered: 0,
  awaited: /** @type {Schemas['Allocation'][]} */ ([]),
  overdue: 0,
};

export async function loadLoanAttention() {
  const { branch } = desk;
  if (!branch || !may('desk')) {
    return;
  }
  const requestNumber = ++lending.asked;
  /** @type {[{allocations: Schemas['Allocation'][]}, {loans: Schemas['Loan'][]}]} */
  const [{ allocations }, { loans }] = await Promise.all([
    ask('/v1/allocations'),
    ask(`${branchPath(branch)}/loans?filter=OVERDUE&page_size=${overdueMax + 1}`),
  ]);
  if (requestNumber > lending.answered) {
    lending.answered = requestNumber;
    const awaitingNumber = allocations.filter((each) => each.stage === 'AWAITS_NUMBER' && each.terms.branch === branch);
    Object.assign(lending, { branch, awaited: may('manage') ? awaitingNumber : [], overdue: loans.length });
  }
}

export const loanAttention = () => (lending.branch === desk.branch ? lending : { awaited: [], overdue: 0 });

const clearing = { branch: '', asked: 0, answered: 0, seats: /** @type {Schemas['SeatToClear'][]} */ ([]) };

export async function loadSeatsToClear() {
  const { branch } = desk;
  if (!branch || !may('desk')) {
    return;
  }
  const requestNumber = ++clearing.asked;
  const { seats = [] } = await ask(`${branchPath(branch)}/seatsToClear`);
  if (requestNumber > clearing.answered) {
    Object.assign(clearing, { branch, answered: requestNumber, seats });
  }
}

export const seatsToClear = () => (clearing.branch === desk.branch ? clearing.seats : []);

export const refreshAttention = () =>
  Promise.all([loadAttention, loadLoanAttention, loadSeatsToClear].map((load) => loadOptional(load)));

setInterval(() => !document.hidden && refreshAttention(), pollMillis);
