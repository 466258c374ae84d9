/** Holds the saved booking rules and the unsaved edits of every scope (branch, area, group, period and weekdays). */

import { formatDate, weekdayList, weekdayOf, weekdays } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { areaName, branchName, desk, anyPlaceName } from '../common/desk.js';
import { ruleEffect, ruleNames } from '../common/rule-catalogue.js';

/** @typedef {import('../common/desk.js').Schemas} Schemas */
/** @typedef {Partial<Schemas['BookingRules']> & Record<string, any>} Rules */
/** @typedef {'branch' | 'area' | 'group' | 'first_day' | 'last_day' | 'weekdays'} ScopeField */
/** @typedef {Partial<Pick<Schemas['BookingRules'], ScopeField>>} Scope */
/** @typedef {import('../common/rule-catalogue.js').Value} Value */
/** @typedef {{text: string, unit?: import('../common/rule-catalogue.js').Unit}} Typed */

/**
 * The unsaved edits of one scope.
 * @typedef {object} Edits
 * @property {Scope} scope
 * @property {string} title the scope's name, which can't be looked up while another branch is selected
 * @property {Record<string, Value>} values the changed fields; an undefined value removes a rule
 * @property {Rules} seen the saved values that staff know they are replacing
 * @property {Record<string, Typed | undefined>} typed the inputs as staff left them
 */

const scopeFields = /** @type {const} */ (['branch', 'area', 'group', 'first_day', 'last_day']);

export const draft = {
  /** @type {Scope} */
  scope: {},
  /**
   * The saved rules of all scopes.
   * @type {Rules[]}
   */
  all: [],
  /** The revision with which `all` was read. */
  revision: '',
  /** The groups that the saved rules name, but that nobody is in. */
  emptyGroups: /** @type {string[]} */ ([]),
  /**
   * For each rule in effect in the selected scope, where and when that rule was set.
   * @type {Schemas['RuleSource'][]}
   */
  sources: [],
  /** @type {Map<string, Edits>} */
  edits: new Map(),
};

/** @param {Scope} scope */
export const scopeKey = (scope) => [...scopeFields.map((name) => scope[name]), scope.weekdays].join('\n');

/** @param {Scope} one @param {Scope} other */
export const isSameScope = (one, other) => scopeKey(one) === scopeKey(other);

/**
 * Extracts the scope of a rule set. `weekdays` is omitted if it covers all days.
 * @param {Scope} rules @returns {Scope}
 */
export const scopeOf = (rules) => ({
  ...Object.fromEntries(scopeFields.map((name) => [name, rules[name] ?? ''])),
  weekdays: daysOf(rules).length < weekdays.length ? rules.weekdays : undefined,
});

/** @param {Scope} scope @returns {readonly string[]} */
const daysOf = (scope) => (scope.weekdays?.length ? scope.weekdays : weekdays);

/** Whether a scope is limited to some dates or weekdays. @param {Scope} scope */
export const isLimitedToDays = (scope) => Boolean(scope.first_day || scope.weekdays?.length);

export const savedRulesOf = (scope = draft.scope) => draft.all.find((each) => isSameScope(each, scope));

/** Returns the saved values of all fields that staff can edit. @param {Scope} scope @returns {Rules} */
export const savedFieldsOf = (scope) => ({ explanation: '', ...savedRulesOf(scope), ...scope });

export const editsOf = (scope = draft.scope) => draft.edits.get(scopeKey(scope));

/**
 * Returns the saved rules with the edits applied. Fields unknown to this page keep their values.
 * @returns {Rules}
 */
export const editedRulesOf = (scope = draft.scope) => ({
  ...savedRulesOf(scope),
  ...scopeOf(scope),
  ...editsOf(scope)?.values,
});

/** @param {string} name @param {Value} value @param {Typed} [rawInput] */
export function editRule(name, value, rawInput, scope = draft.scope) {
  const savedRules = savedFieldsOf(scope);
  const previousEdits = editsOf(scope);
  const values = { ...previousEdits?.values, [name]: value };
  if (value === savedRules[name]) {
    delete values[name];
  }
  draft.edits.set(scopeKey(scope), {
    scope: scopeOf(scope),
    title: scopeName(scope),
    values,
    seen: { ...previousEdits?.seen, ...(name in (previousEdits?.values ?? {}) ? {} : { [name]: savedRules[name] }) },
    typed: { ...previousEdits?.typed, [name]: rawInput },
  });
}

export const changedFields = (scope = draft.scope) => Object.keys(editsOf(scope)?.values ?? {});

export const unsavedEdits = () => [...draft.edits.values()].filter((each) => changedFields(each.scope).length);

/** @param {Rules} rules */
export const hasNoRules = (rules) => ruleNames.every((name) => rules[name] === undefined);

/**
 * Returns the scopes that have rules or edits, and the given ones.
 * @param {Scope[]} extraScopes
 */
export const knownScopes = (...extraScopes) => [
  ...new Map(
    [...draft.all, ...unsavedEdits().map((each) => each.scope), ...extraScopes].map((each) => [
      scopeKey(each),
      scopeOf(each),
    ]),
  ).values(),
];

/** @param {Scope} scope */
const rank = (scope) => (scope.group ? 3 : 0) + (scope.area ? 2 : scope.branch ? 1 : 0);

/**
 * Orders scopes as the server's RuleBook does, highest precedence first.
 * @param {Scope} one @param {Scope} other
 */
const byPrecedence = (one, other) =>
  rank(other) - rank(one)
  || (other.first_day ?? '').localeCompare(one.first_day ?? '')
  || (one.last_day ?? '').localeCompare(other.last_day ?? '')
  || daysOf(one).length - daysOf(other).length
  || dayNumbers(one).localeCompare(dayNumbers(other));

/** @param {Scope} scope */
const dayNumbers = (scope) =>
  daysOf(scope)
    .map((day) => weekdays.findIndex((each) => each === day))
    .join('');

/**
 * Returns the rule sets that apply to the selected place and group on a day, including unsaved edits, highest
 * precedence first.
 * @param {string} day empty for only the undated rules
 * @param {readonly string[]} days the weekdays, all of which the rules must cover
 */
export const layersOn = (day, days = [weekdayOf(day)], scope = draft.scope, rulesOf = editedRulesOf) =>
  knownScopes()
    .map((each) => rulesOf(each))
    .filter((each) => scopeFields.slice(0, 3).every((name) => !each[name] || each[name] === scope[name]))
    .filter((each) => !each.first_day || (each.first_day <= day && day <= (each.last_day ?? '')))
    .filter((each) => days.every((name) => daysOf(each).includes(name)))
    .sort(byPrecedence);

/** Returns a scope's rule set, followed by those from which it inherits. By default, unsaved edits are included. */
export function layersOf(scope = draft.scope, rulesOf = editedRulesOf) {
  const ownRules = rulesOf(scope);
  const applying = layersOn(ownRules.first_day ?? '', daysOf(ownRules), scope, rulesOf);
  return [ownRules, ...applying.filter((each) => byPrecedence(ownRules, each) < 0)];
}

/** @param {string} name @param {Rules[]} ruleLayers */
export const definingLayer = (name, ruleLayers) => ruleLayers.find((each) => each[name] !== undefined);

/** @param {Rules[]} layers @returns {(name: string) => Value} */
const valuesIn = (layers) => (name) => definingLayer(name, layers)?.[name];

/** Returns what applies if the first layer doesn't set the rule. @param {string} name @param {Rules[]} layers */
export const fallbackOf = (name, layers) => ruleEffect(name, valuesIn(layers.slice(1))(name), valuesIn(layers));

/** Describes a rule's value, or what applies without one. @param {string} name @param {Rules[]} layers */
export const effectText = (name, layers) => ruleEffect(name, valuesIn(layers)(name), valuesIn(layers)).text;

/** Describes what applies without the unsaved edits. @param {string} name */
export const savedValueText = (name, scope = draft.scope) =>
  effectText(
    name,
    layersOf(scope, (each = scope) => savedFieldsOf(each)),
  );

/** @param {string} name @param {Scope} scope */
export const ruleChangeTime = (name, scope) =>
  draft.sources.find((each) => each.rule === name && isSameScope(each, scope))?.set_time;

/** @param {Scope} scope */
export const scopeName = (scope) =>
  [
    placeName(scope),
    scope.group && say('staff.group-named', { group: scope.group }),
    scope.first_day && scope.last_day && `${formatDate(scope.first_day)} – ${formatDate(scope.last_day)}`,
    scope.weekdays && weekdayList(scope.weekdays, 'short'),
  ]
    .filter(Boolean)
    .join(' · ');

/** @param {Scope} scope */
function placeName({ branch, area }) {
  if (branch && branch !== desk.branch) {
    return [anyPlaceName({ branch }), area && anyPlaceName({ branch, area })].filter(Boolean).join(' · ');
  }
  return area ? areaName(area) : branch ? branchName() : say('staff.all-libraries');
}
