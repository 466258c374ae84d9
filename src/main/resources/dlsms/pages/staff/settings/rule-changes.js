/** Validates the unsaved edits of the booking rules and sends them to the API. */

import { fetchAllRules, ask, Problem } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { catalogue, ruleLabel, ruleNames, valueError } from '../common/rule-catalogue.js';
import {
  draft,
  editedRulesOf,
  editsOf,
  hasNoRules,
  isSameScope,
  scopeKey,
  savedRulesOf,
  scopeOf,
  unsavedEdits,
} from './rule-draft.js';

/** @typedef {import('./rule-draft.js').Edits} Edits */
/** @typedef {import('./rule-draft.js').Scope} Scope */

/** @param {string} detail */
export const validationProblem = (detail) => new Problem(400, { detail });

/** @param {Scope} days */
export function checkDays({ first_day: first, last_day: last }) {
  if (!first || !last) {
    throw validationProblem(say('rules.both-days'));
  } else if (last < first) {
    throw validationProblem(say('staff.period-backwards'));
  }
}

/**
 * Returns the requests that apply a scope's edits. If staff have changed the scope's dates, the requests also remove
 * the rules that were saved under the old dates.
 * @param {Edits} edits
 * @returns {import('./rule-draft.js').Rules[]}
 */
function editRequests({ scope, title, values }) {
  const rules = editedRulesOf(scope);
  const invalidRule = ruleNames.find((name) => valueError(name, rules[name]));
  const isMoved = !isSameScope(rules, scope);
  const targetsSameScope = (/** @type {Edits} */ other) =>
    other.scope !== scope && isSameScope(editedRulesOf(other.scope), rules);
  if (scope.first_day) {
    checkDays(rules);
  }
  if (invalidRule) {
    throw validationProblem(
      say('rules.wrong', {
        rule: ruleLabel(invalidRule),
        scope: title,
        error: valueError(invalidRule, rules[invalidRule]),
      }),
    );
  } else if (isMoved && (savedRulesOf(rules) || unsavedEdits().some(targetsSameScope))) {
    throw validationProblem(say('staff.period-taken'));
  } else if (hasNoRules(rules) && ((isMoved && !savedRulesOf(scope)) || values.explanation)) {
    throw validationProblem(say('staff.rules-empty'));
  }
  return isMoved && savedRulesOf(scope) ? [rules, scope] : [rules];
}

/**
 * Sends a request. If a list is refused, the error names the rule and gives an example.
 * @param {'set' | 'try'} method @param {object} body
 */
const post = (method, body) =>
  ask(`/v1/bookingRules:${method}`, { verb: 'POST', body }).catch((error) => {
    const example = error instanceof Problem && catalogue[error.field]?.example;
    throw example ? validationProblem(say('staff.list-wrong', { rule: ruleLabel(error.field), example })) : error;
  });

/**
 * Tests all edits against the reservations of the last four weeks.
 * @returns {Promise<import('../common/desk.js').Schemas['BookingRulesTrial']>}
 */
export async function runTrial() {
  const [first, ...others] = unsavedEdits().flatMap(editRequests);
  return post('try', { booking_rules: first, more_booking_rules: others });
}

export async function loadRules() {
  draft.all = await fetchAllRules();
}

/**
 * Saves one scope after another. If one is refused, it and the remaining ones stay unsaved.
 * @param {string} reason
 */
export async function saveChanges(reason) {
  // The API replaces all rules of a scope, so apply the edits on top of colleagues' latest changes.
  await loadRules();
  for (const { edits, bodies } of unsavedEdits().map((each) => ({ edits: each, bodies: editRequests(each) }))) {
    const savedRules = [];
    for (const body of bodies) {
      savedRules.push(await post('set', { ...body, reason }));
    }
    const { scope } = edits;
    draft.all = [
      ...draft.all.filter((each) => !isSameScope(each, scope)),
      ...savedRules.filter((each) => !hasNoRules(each)),
    ];
    if (editsOf(scope) === edits || !isSameScope(savedRules[0], scope)) {
      // Discard the edits that were just saved. If staff edited this scope again during the save, the check above keeps
      // their input.
      draft.edits.delete(scopeKey(scope));
    }
    if (isSameScope(scope, draft.scope)) {
      draft.scope = scopeOf(scope.branch && hasNoRules(savedRules[0]) ? { branch: scope.branch } : savedRules[0]);
    }
  }
}
