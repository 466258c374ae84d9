/** Holds the rules of the place, group and period that the page shows, with what staff have typed since. */

import { calendarDay } from '../../times.js';
import { say } from '../../words.js';
import { areaName, branchName, desk } from '../desk.js';

/** @typedef {import('../desk.js').Schemas} Schemas */
/** @typedef {Partial<Schemas['BookingRules']>} Rules */
/** @typedef {Pick<Rules, 'branch' | 'area' | 'group' | 'first_day' | 'last_day'>} Scope */
/** @typedef {string | number | boolean | undefined} Value */

const scopeNames = /** @type {const} */ (['branch', 'area', 'group', 'first_day', 'last_day']);

export const draft = {
  /** @type {Scope} */
  scope: {},
  /** The rules of all places. @type {Rules[]} */
  all: [],
  /** The rules that apply in the scope, wherever they are set. @type {Rules} */
  inEffect: {},
  /** The fields that staff have changed. An undefined value removes a rule. @type {Record<string, Value>} */
  edits: {},
  /** The rules that are shown although they have no value. @type {Set<string>} */
  added: new Set(),
};

/** @param {Scope} one @param {Scope} other */
export const isSameScope = (one, other) => scopeNames.every((name) => (one[name] ?? '') === (other[name] ?? ''));

/** @param {Scope} rules @returns {Scope} */
export const scopeOf = (rules) => Object.fromEntries(scopeNames.map((name) => [name, rules[name] ?? '']));

export const saved = (scope = draft.scope) => draft.all.find((each) => isSameScope(each, scope));

/**
 * Returns the saved rules with the edits. Fields that this page doesn't know keep their values.
 *
 * @returns {Rules & Record<string, unknown>}
 */
export const edited = () => ({ ...saved(), ...draft.scope, ...draft.edits });

/**
 * Returns the value that applies in the scope, unless it is set in the scope itself. The API answers for a branch and,
 * by default, for the caller's group, so values of a narrower scope are left out.
 *
 * @param {string} name
 */
export function fromElsewhere(name) {
  const source = draft.inEffect.sources?.find((each) => each.rule === name);
  const isNarrower = source?.branch && !draft.scope.branch || source?.group && !draft.scope.group;
  return !source || isNarrower || isSameScope(source, draft.scope) ? undefined
    : { source, value: /** @type {Record<string, Value>} */ (draft.inEffect)[name] };
}

/** @param {Scope} scope */
export const scopeName = (scope) => [
  scope.area ? areaName(scope.area) : scope.branch ? branchName() : say('staff.all-libraries'),
  scope.group && say('staff.group-named', { group: scope.group }),
  scope.first_day && `${calendarDay(scope.first_day)} – ${calendarDay(scope.last_day ?? '')}`,
].filter(Boolean).join(' · ');

/** The rules that are set for the chosen branch, its areas or all branches. */
export const ofBranch = () => draft.all.filter((each) => !each.branch || each.branch === desk.branch);

