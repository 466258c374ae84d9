/** The store of the branch and the area that the user is looking at: their seats, rules and opening hours. */

/** @typedef {import('./types.js').Schemas['Branch']} Branch */
/** @typedef {import('./types.js').Schemas['BookingDay']} BookingDay */
/** @typedef {import('./types.js').Area} Area */
/** @typedef {import('../../shared/api/live.js').LiveSeats} LiveSeats */
/** @typedef {import('../../shared/domain/availability.js').Period} Period */
/** @typedef {import('../../shared/domain/booking-rules.js').BookingRules} BookingRules */

/** @type {readonly Branch[]} */
export let branches = [];
export let branch = '';
/**
 * The areas of the current branch.
 * @type {readonly Area[]}
 */
export let areas = [];
export let area = '';
/**
 * The seats of the current branch.
 * @type {LiveSeats | undefined}
 */
export let live;
/**
 * The area's days from today on, as far as they are needed, or undefined if not loaded yet.
 * @type {readonly BookingDay[] | undefined}
 */
export let days;
/**
 * The opening periods of `days`.
 * @type {readonly Period[] | undefined}
 */
export let openPeriods;
/**
 * The booking rules of the current area.
 * @type {Readonly<BookingRules>}
 */
export let rules = {};
/**
 * The area's future rules, keyed by the date on which they take effect.
 * @type {Readonly<Record<string, BookingRules>>}
 */
export let laterRules = {};

/** @param {Branch[]} allBranches */
export function setBranches(allBranches) {
  branches = allBranches;
}

/** Switches to a branch, and forgets what was loaded for the previous one. @param {string} id */
export function chooseBranch(id) {
  watch(undefined);
  branch = id;
  areas = [];
  setDays(undefined);
  setRules({}, {});
}

/** Replaces the stream of seats. @param {LiveSeats | undefined} seats */
export function watch(seats) {
  live?.close();
  live = seats;
}

/** @param {Area[]} branchAreas */
export function setAreas(branchAreas) {
  areas = branchAreas;
}

/** @param {string} id */
export function chooseArea(id) {
  area = id;
}

/** @param {BookingRules} today @param {Record<string, BookingRules>} later */
export function setRules(today, later) {
  rules = today;
  laterRules = later;
}

/** @param {BookingDay[] | undefined} loadedDays */
export function setDays(loadedDays) {
  days = loadedDays;
  openPeriods = days?.flatMap((each) => each.open_periods);
}

/** Returns the date of the last day that is loaded. */
export const lastDate = () => days?.[days.length - 1].date ?? '';
