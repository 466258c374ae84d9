/** Copies an example rule set from /presets into the unsaved edits. Staff supply its areas, groups and days. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { say, texts } from '../../shared/base/words.js';
import { areaChoices, field, form, select } from '../common/components.js';
import { attempt, dismissDialog, desk, showDialog } from '../common/desk.js';
import { ruleLabel, ruleNames, valueText } from '../common/rule-catalogue.js';
import { checkDays, validationProblem } from './rule-changes.js';
import { draft, editRule, scopeName, scopeOf } from './rule-draft.js';
import { dayFields, checkedWeekdays, weekdayBoxes } from './rule-scopes.js';

/** @typedef {import('./rule-draft.js').Rules} Rules */
/** @typedef {import('./rule-draft.js').Scope} Scope */
/** @typedef {{name: string, title: string, parts: Rules[]}} Preset */

/** The prefix of the text keys for preset titles. The preset's file name completes the key. */
const titlePrefix = 'preset.';

const summaryRulesMax = 3;

/** The presets that are shown first. */
const commonPresets = ['two-hours-at-a-time', 'today-and-tomorrow', 'before-the-exams', 'be-on-time'];

/** @type {Preset[] | undefined} */
let presets;

/** @param {(scope: Scope) => unknown} selectScope */
export const choosePreset = (selectScope) =>
  attempt(async () => {
    presets ??= await Promise.all(
      Object.keys(texts)
        .filter((key) => key.startsWith(titlePrefix))
        .map(load),
    );
    const loadedPresets = presets;
    const list = (/** @type {boolean} */ areCommon) => html`
    <ul class="people rule-presets">${loadedPresets
      .filter(({ name }) => commonPresets.includes(name) === areCommon)
      .map(
        (each) => html`
      <li><button type="button" value=${each.name} ?autofocus=${each.name === commonPresets[0]}
        @click=${() => showPreset(each, selectScope)}>${each.title} <small>${summary(each)}</small></button></li>`,
      )}</ul>`;
    showDialog(() =>
      form(
        say('rules.presets'),
        html`${list(true)}
    <details class="more-presets"><summary>${say('rules.more-presets')}</summary>${list(false)}</details>`,
      ),
    );
  });

/** @param {string} key @returns {Promise<Preset>} */
async function load(key) {
  const name = key.slice(titlePrefix.length);
  return { name, title: texts[key], parts: [await ask(`/presets/${name}.json`)].flat() };
}

/** @param {Rules} part */
const namesIn = (part) => ruleNames.filter((name) => name in part);

/** @param {Rules} part */
const lines = (part) =>
  namesIn(part).map((name) => say('rules.with-value', { rule: ruleLabel(name), value: valueText(name, part[name]) }));

/**
 * Returns a one-line summary of a preset. A preset has one part per scope, and the summary lists the first few rules of
 * the part with the most rules.
 * @param {Preset} preset
 */
function summary({ parts }) {
  const [largestPart] = parts.map(lines).sort((one, other) => other.length - one.length);
  return (
    largestPart.slice(0, summaryRulesMax).join(' · ') + (parts.length > 1 || largestPart[summaryRulesMax] ? ' …' : '')
  );
}

/** @param {Preset} preset @param {(scope: Scope) => unknown} selectScope */
const showPreset = ({ title, parts }, selectScope) =>
  showDialog(() =>
    form(
      title,
      html`
  <p>${say('rules.preset-how')}</p>
  ${parts.map(
    (part, index) => html`
    <div class="card columns rule-part">${targetFields(part, `${index}-`)}
      <ul>${lines(part).map((line) => html`<li>${line}</li>`)}</ul>
      ${
        parts.length > 1 && placeholders(part).length
          ? html`<p class="small">${say('rules.preset-optional')}</p>`
          : nothing
      }</div>`,
  )}`,
      {
        text: say('rules.use-preset'),
        send: async (values) => {
          const chosenParts = parts.flatMap((part, index) => {
            const scope = chosenScope(part, (name) => values[`${index}-${name}`]);
            const weekdays = part.weekdays ? checkedWeekdays(values, `${index}-`) : draft.scope.weekdays;
            return scope && (!part.weekdays || weekdays?.length)
              ? [{ part, scope: scopeOf({ ...scope, weekdays }) }]
              : [];
          });
          if (!chosenParts.length) {
            throw validationProblem(say('rules.preset-incomplete'));
          }
          chosenParts.forEach(({ part, scope }) =>
            namesIn(part).forEach((name) => editRule(name, part[name], undefined, scope)),
          );
          dismissDialog();
          await selectScope(chosenParts[0].scope);
        },
      },
      html`<button type="button" @click=${() => choosePreset(selectScope)}>${say('rules.other-presets')}</button>`,
    ),
  );

/**
 * Returns the fields of a part's scope that hold placeholder values.
 * @param {Rules} part
 */
const placeholders = (part) => ['area', 'group', 'first_day', 'last_day'].filter((name) => part[name]);

/** @param {Rules} part @param {string} prefix */
const targetFields = (part, prefix) => html`
  ${
    part.area
      ? select(say('rules.area'), `${prefix}area`, [{ id: '', text: '–' }, ...areaChoices()])
      : html`<h3>${scopeName(draft.scope)}</h3>`
  }
  ${part.group ? field(say('staff.group'), `${prefix}group`, part.group, { max: 50 }) : nothing}
  ${part.first_day ? dayFields(prefix) : nothing}
  ${part.weekdays ? weekdayBoxes(prefix, part.weekdays) : nothing}`;

/**
 * Returns the scope that staff chose for a part, or undefined if they left its fields empty.
 * @param {Rules} part @param {(name: string) => string} readField
 * @returns {Scope | undefined}
 */
function chosenScope(part, readField) {
  const names = placeholders(part);
  if (names.length && !names.some(readField)) {
    return undefined;
  }
  const scope = { ...draft.scope, ...Object.fromEntries(names.map((name) => [name, readField(name)])) };
  if (part.first_day) {
    checkDays(scope);
  }
  return part.area ? { ...scope, branch: desk.branch } : scope;
}
