/** Holds the booking rules of the selected scope (branch, area, group and period), plus any unsaved edits. */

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
  /**
   * The saved rules of all scopes.
   * @type {Rules[]}
   */
  all: [],
  /**
   * The rules that are in effect in the selected scope, including inherited ones.
   * @type {Rules}
   */
  inEffect: {},
  /**
   * The fields that staff have changed. An undefined value removes a rule.
   * @type {Record<string, Value>}
   */
  edits: {},
  /**
   * The rules that staff have added to the form but that have no value yet.
   * @type {Set<string>}
   */
  added: new Set(),
};

/** @param {Scope} one @param {Scope} other */
export const isSameScope = (one, other) => scopeNames.every((name) => (one[name] ?? '') === (other[name] ?? ''));

/** @param {Scope} rules @returns {Scope} */
export const scopeOf = (rules) => Object.fromEntries(scopeNames.map((name) => [name, rules[name] ?? '']));

export const saved = (scope = draft.scope) => draft.all.find((each) => isSameScope(each, scope));

/**
 * Returns the saved rules with the edits applied. Fields unknown to this page keep their values.
 * @returns {Rules & Record<string, unknown>}
 */
export const edited = () => ({ ...saved(), ...draft.scope, ...draft.edits });

/**
 * Returns a rule's inherited value and its source, or undefined if the scope sets the rule itself. Ignores values from
 * narrower scopes, which the API includes because it resolves the rules for a branch and, by default, the caller's
 * group.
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

/** Returns the rules that are set for the selected branch, its areas or all branches. */
export const ofBranch = () => draft.all.filter((each) => !each.branch || each.branch === desk.branch);

