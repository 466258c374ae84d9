/** Validates the unsaved edits of the booking rules and sends them to the API. */

import { ask, Problem } from '../../shared/api/api.js';
import { formatDate } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { conflictingFields, conflictText, guardedSave } from '../common/guarded-save.js';
import { catalogue, ruleLabel, ruleNames, valueError } from '../common/rule-catalogue.js';
import {
  draft,
  editedRulesOf,
  editsOf,
  effectText,
  hasNoRules,
  isSameScope,
  layersOf,
  scopeKey,
  savedFieldsOf,
  savedRulesOf,
  savedValueText,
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
  return post('try', { booking_rules: { ...first, expected_revision: draft.revision }, more_booking_rules: others });
}

/** Returns the revision of the rules. */
export async function loadRules() {
  const {
    booking_rules: regular = [],
    weekday_rules: byWeekday = [],
    revision,
    empty_groups: emptyGroups = [],
  } = await ask('/v1/bookingRules');
  draft.emptyGroups = emptyGroups;
  draft.all = [...regular, ...byWeekday];
  draft.revision = revision;
  return revision;
}

/** The labels of the fields that are not rules. @type {Record<string, import('../../shared/base/words.js').Text>} */
export const detailLabels = {
  first_day: 'staff.first-day',
  last_day: 'staff.last-day',
  explanation: 'staff.explanation',
};

/** Describes an edited field, with its saved and its new value. @param {string} name @param {Scope} scope */
export function describeEdit(name, scope) {
  if (name in detailLabels) {
    const [before, after] = [savedFieldsOf(scope), editedRulesOf(scope)].map(({ [name]: text }) =>
      text && name !== 'explanation' ? formatDate(text) : text || '–',
    );
    return { label: say(detailLabels[name]), before, after };
  }
  const after = valueError(name, editedRulesOf(scope)[name]) ? '?' : effectText(name, layersOf(scope));
  return { label: ruleLabel(name), before: savedValueText(name, scope), after };
}

/** Returns the edited fields that a colleague has changed too. Each is returned only once. @param {Edits} edits */
function takeConflicts(edits) {
  const saved = savedFieldsOf(edits.scope);
  const names = conflictingFields(edits.values, edits.seen, saved);
  edits.seen = saved;
  return names;
}

/** A save replaces all rules of a scope, so the edits are applied on top of colleagues' latest changes. */
async function reload() {
  const revision = await loadRules();
  const conflicts = unsavedEdits().flatMap((edits) =>
    takeConflicts(edits).map((name) => {
      const { label, before } = describeEdit(name, edits.scope);
      return /** @type {[string, string]} */ ([`${label} (${edits.title})`, before]);
    }),
  );
  return { revision, conflict: conflictText(conflicts) };
}

/**
 * Saves one scope after another. If one is refused, it and the remaining ones stay unsaved.
 * @param {string} reason
 */
export async function saveChanges(reason) {
  for (const { scope: next } of unsavedEdits()) {
    const { edits, savedRules } = await guardedSave(reload, async (precondition) => {
      unsavedEdits().forEach(editRequests); // saves nothing if any scope is invalid
      const current = editsOf(next);
      const [rules, ...removals] = current ? editRequests(current) : [];
      const saved = rules ? [await post('set', { ...rules, reason, ...precondition })] : [];
      for (const removal of removals) {
        saved.push(await post('set', { ...removal, reason }));
      }
      return { edits: current, savedRules: saved };
    });
    if (!edits) {
      return; // staff have discarded the edits meanwhile
    }
    const { scope } = edits;
    draft.all = [
      ...draft.all.filter((each) => !isSameScope(each, scope)),
      ...savedRules.filter((/** @type {import('./rule-draft.js').Rules} */ each) => !hasNoRules(each)),
    ];
    if (editsOf(scope) === edits || !isSameScope(savedRules[0], scope)) {
      // Discard the edits that were just saved. If staff edited this scope again during the save, the check above keeps
      // their input.
      draft.edits.delete(scopeKey(scope));
    }
    unsavedEdits()
      .filter((each) => isSameScope(each.scope, scope))
      .forEach(takeConflicts); // this user's own save is no conflict
    if (isSameScope(scope, draft.scope)) {
      draft.scope = scopeOf(scope.branch && hasNoRules(savedRules[0]) ? { branch: scope.branch } : savedRules[0]);
    }
  }
}
