/** Previews unsaved booking rules: their effect on recent reservations, and the text that students will read. */

import { html, nothing } from '../../lib/lit-html.js';
import { Problem } from '../../shared/api/api.js';
import { formatDate, isoDate, libraryNow } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { ruleLists } from '../../shared/domain/rule-texts.js';
import { splitList } from '../../shared/domain/slots.js';
import { show } from '../common/desk.js';
import { refusalLabel } from '../common/refusal-labels.js';
import { catalogue, ruleLabel, ruleNames, valueError } from '../common/rule-catalogue.js';
import { runTrial } from './rule-changes.js';
import {
  changedFields,
  draft,
  editedRulesOf,
  layersOf,
  savedRulesOf,
  scopeName,
  scopeOf,
  ruleChangeTime,
  definingLayer,
  unsavedEdits,
} from './rule-draft.js';

const debounceMillis = 400;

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
  return html`${trial.conflicts?.map(conflictWarning)}${emptyGroupWarnings(trial.empty_groups)}
    ${desksWarning(trial)}${effectView(trial)}`;
}

/** Warns of the groups that the selected scope's saved rules name, but that nobody is in. */
export function savedGroupWarnings() {
  const { group, groups_only: admitted, groups_excluded: excluded } = savedRulesOf() ?? {};
  const named = [group, ...splitList(admitted), ...splitList(excluded)];
  return emptyGroupWarnings(draft.emptyGroups.filter((each) => named.includes(each)));
}

/** @param {string[]} [groups] */
const emptyGroupWarnings = (groups = []) =>
  groups.map((group) => html`<p class="warning empty-group">${say('rules.empty-group', { group })}</p>`);

/**
 * Says which rules for rooms also reach desks.
 * @param {import('../common/desk.js').Schemas['BookingRulesTrial']} trial
 */
const desksWarning = (trial) =>
  Object.entries(trial.desks_reached ?? {}).map(
    ([rule, count]) =>
      html`<p class="warning desks-reached">${sayCount('rules.reaches-desks', count, { rule: ruleLabel(rule) })}</p>`,
  );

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
      <li>${refusalLabel(each.reason)} <b>${each.count}</b></li>`,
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
  const ruleLayers = layersOf();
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
  return ruleLists(/** @type {import('../common/desk.js').Schemas['BookingRules']} */ (rules), [
    draft.scope.group ?? '',
  ]);
}

/** @param {string} name @param {string} text */
const normaliseList = (name, text) =>
  text
    .split(/[,;]/)
    .map((item) => item.trim())
    .filter((item) => (name === 'term_starts' ? /^\d\d-\d\d$/.test(item) && Date.parse(`2000-${item}`) : item))
    .join(', ');
