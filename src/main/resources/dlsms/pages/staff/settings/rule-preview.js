/** Previews unsaved booking rules: their effect on recent reservations, and the text that students will read. */

import { html, nothing } from '../../lib/lit-html.js';
import { Problem } from '../../shared/api/api.js';
import { formatDate, isoDate, libraryNow } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { ruleLists } from '../../shared/domain/rule-texts.js';
import { show } from '../common/desk.js';
import { catalogue, ruleLabel, ruleNames, valueError } from '../common/rule-catalogue.js';
import { runTrial } from './rule-changes.js';
import {
  changedFields,
  draft,
  editedRulesOf,
  selectedLayers,
  scopeName,
  scopeOf,
  ruleChangeTime,
  definingLayer,
  unsavedEdits,
} from './rule-draft.js';

/** @typedef {import('../../shared/base/words.js').Text} Text */

const debounceMillis = 400;

/** Maps the API's refusal reasons to text keys. */
const refusalTextKeys = /** @type {Record<string, Text>} */ ({
  TOO_SHORT: 'staff.because-short',
  LONGER_THAN_ALLOWED: 'staff.because-long',
  START_BETWEEN_STEPS: 'staff.because-start',
  NOT_OPEN_YET: 'staff.because-early',
  DAY_NOT_OPEN_YET: 'staff.because-early',
  DAY_TOO_LONG: 'staff.because-day',
  DAY_HAS_ENOUGH: 'staff.because-day',
  WEEK_TOO_LONG: 'staff.because-week',
  WEEK_HAS_ENOUGH: 'staff.because-week',
  TOO_MANY_OPEN: 'staff.because-many',
  OPEN_TOO_LONG: 'staff.because-held',
  HAS_SEAT_THEN: 'staff.because-two',
  PAUSED: 'staff.because-paused',
  NOT_A_SLOT: 'staff.because-slot',
  LENGTH_BETWEEN_STEPS: 'staff.because-length',
  TOO_LATE_TO_RESERVE: 'staff.because-late',
  ONLY_FOR_NOW: 'staff.because-early',
  RESERVATION_NEEDED: 'staff.because-sat',
  MONTH_TOO_LONG: 'staff.because-month',
  MONTH_HAS_ENOUGH: 'staff.because-month',
  TERM_TOO_LONG: 'staff.because-term',
  TERM_HAS_ENOUGH: 'staff.because-term',
  ONLY_FOR_GROUPS: 'staff.because-group',
  NOT_FOR_GROUP: 'staff.because-group',
  PAUSED_HERE: 'staff.because-paused',
  TOO_LATE_FOR_DAY: 'staff.because-late',
  GAP_TOO_SHORT: 'staff.because-gap',
  SEAT_TURNOVER: 'staff.because-turnover',
  EXTENDED_ENOUGH: 'staff.because-extended',
  TOO_FEW_PEOPLE: 'staff.because-few',
  TOO_FEW_GUESTS: 'staff.because-few',
  TOO_LATE_TO_CHECK_IN: 'staff.because-arrival',
  ONLY_SITTING_DOWN: 'staff.because-reserved',
});

/**
 * The latest trial, with the edits for which it was requested.
 * @type {{edits: string, trial?: import('../common/desk.js').Schemas['BookingRulesTrial'], error?: string}}
 */
let latestTrial = { edits: '' };

const fingerprint = () =>
  JSON.stringify(
    unsavedEdits().map((each) => editedRulesOf(each.scope)),
    (name, value) => (name === 'explanation' ? undefined : value),
  );

/** Schedules a trial if the edits have changed since the last one. */
export function scheduleTrial() {
  if (latestTrial.edits === fingerprint()) {
    return;
  }
  latestTrial = { edits: fingerprint() };
  const thisTrial = latestTrial;
  setTimeout(async () => {
    if (thisTrial !== latestTrial || !unsavedEdits().length) {
      return;
    }
    try {
      thisTrial.trial = await runTrial();
    } catch (error) {
      if (!(error instanceof Problem)) {
        throw error;
      }
      thisTrial.error = error.message;
    }
    show();
  }, debounceMillis);
}

export function trialView() {
  const { trial, error } = latestTrial.edits === fingerprint() ? latestTrial : { trial: undefined, error: undefined };
  if (!trial) {
    return html`<p class="small">${error ?? say('rules.trying')}</p>`;
  }
  return html`${trial.conflicts?.map(conflictWarning)}${effectView(trial)}`;
}

/** @param {import('../common/desk.js').Schemas['BookingRulesTrial']['conflicts'][number]} conflict */
const conflictWarning = ({ rules, day, ...scope }) => html`
  <div class="warning rule-conflict"><b>${say('rules.conflict')}</b>
    ${rules.map((each) => html`<p>${ruleLabel(each)}</p>`)}
    <p class="small">${scopeName(scope)}
      ${day ? `· ${say('rules.conflict-day', { day: formatDate(day) })}` : ''}</p></div>`;

/** @param {import('../common/desk.js').Schemas['BookingRulesTrial']} trial */
function effectView(trial) {
  const { reservation_count: totalCount, refused_count: refusedCount } = trial;
  if (!totalCount || (trial.conflicts?.length && !refusedCount)) {
    return nothing;
  }
  const hours = Math.round(Number(trial.freed_minutes ?? 0) / 60);
  const hasFutureDays = unsavedEdits().some(
    (each) => (editedRulesOf(each.scope).first_day ?? '') > isoDate(libraryNow()),
  );
  return html`
    ${hasFutureDays ? html`<p class="small">${say('staff.effect-all-days')}</p>` : nothing}
    <p>${refusedCount ? sayCount('rules.effect', totalCount, { refused: refusedCount }) : say('rules.effect-none')}</p>
    ${
      refusedCount
        ? html`<ul>${trial.reasons?.map(
            (each) => html`
      <li>${say(refusalTextKeys[each.reason ?? ''] ?? 'staff.because-other')} <b>${each.count}</b></li>`,
          )}</ul>`
        : nothing
    }
    ${hours ? html`<p class="small">${sayCount('staff.freed', hours)}</p>` : nothing}
    ${
      trial.untried_rules?.length
        ? html`<details><summary class="small">${say('staff.effect-untried')}</summary>
      ${trial.untried_rules.map((each) => html`<p class="small">${ruleLabel(each)}</p>`)}</details>`
        : nothing
    }`;
}

/** Renders the selected scope's rules as the students' page will, leaving out values that are still being typed. */
export function studentPreview() {
  const ruleLayers = selectedLayers();
  /** @type {import('./rule-draft.js').Rules} */
  const rules = { sources: [] };
  const placeLayers = ruleLayers.filter((each) => !each.group);
  for (const name of ruleNames) {
    const source = definingLayer(name, name === 'turnover_minutes' ? placeLayers : ruleLayers);
    if (source && !valueError(name, source[name])) {
      const setAt = changedFields(source).includes(name) ? undefined : ruleChangeTime(name, source);
      rules[name] = catalogue[name].kind === 'list' ? normaliseList(name, source[name]) : source[name];
      rules.sources?.push(
        /** @type {import('../common/desk.js').Schemas['RuleSource']} */ ({
          ...scopeOf(source),
          rule: name,
          explanation: source.explanation,
          set_time: setAt,
        }),
      );
    }
  }
  return ruleLists(/** @type {import('../common/desk.js').Schemas['BookingRules']} */ (rules), draft.scope.group ?? '');
}

/** @param {string} name @param {string} text */
const normaliseList = (name, text) =>
  text
    .split(/[,;]/)
    .map((item) => item.trim())
    .filter((item) => (name === 'term_starts' ? /^\d\d-\d\d$/.test(item) && Date.parse(`2000-${item}`) : item))
    .join(', ');
