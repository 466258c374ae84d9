/** Lets staff choose whose booking rules they edit: those of a place, a group of users, a period or weekdays. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatWeekday, weekdays, mapWeek } from '../../shared/base/times.js';
import { byName, say } from '../../shared/base/words.js';
import { areaChoices, checkbox, field, form, select } from '../common/components.js';
import { branchName, dismissDialog, desk, showDialog, worksEverywhere } from '../common/desk.js';
import { checkDays } from './rule-changes.js';
import { changedFields, draft, isSameScope, scopeKey, knownScopes, scopeName } from './rule-draft.js';

/** @typedef {import('./rule-draft.js').Scope} Scope */

/** @param {(scope: Scope) => unknown} selectScope */
export function scopeChips(selectScope) {
  const scopes = knownScopes({ branch: desk.branch }, draft.scope, ...(desk.branches.length > 1 ? [{}] : []))
    .filter((each) => (each.branch ? each.branch === desk.branch : worksEverywhere()))
    .sort((one, other) => byName(scopeKey(one), scopeKey(other)));
  return html`
    <div class="rule-scopes" role="group" aria-label=${say('rules.scopes')}>
      ${scopes.map(
        (each) => html`
        <button class="chip" aria-pressed=${isSameScope(
          each,
          draft.scope,
        )} @click=${() => selectScope(each)}>${scopeName(
          each,
        )}${changedFields(each).length ? unsavedMark() : nothing}</button>`,
      )}
      <button class="chip add-scope" @click=${() => addScope(selectScope)}>+ ${say('rules.add-scope')}</button></div>`;
}

const unsavedMark = () => html`<i role="img" aria-label=${say('rules.unsaved-mark')}></i>`;

/** @param {(scope: Scope) => unknown} selectScope */
function addScope(selectScope) {
  const { branch } = desk;
  const places = [
    ...(worksEverywhere() ? [{ id: 'all', text: say('staff.all-libraries'), branch: '', area: '' }] : []),
    { id: 'branch', text: branchName(), branch, area: '' },
    ...areaChoices().map((each) => ({ id: `#${each.id}`, text: each.text, branch, area: each.id })),
  ];
  const currentPlace = places.find((each) => each.branch === draft.scope.branch && each.area === draft.scope.area);
  const groups = [
    ...new Set(
      knownScopes()
        .map((each) => each.group ?? '')
        .filter(Boolean),
    ),
  ];
  showDialog(() =>
    form(
      say('rules.add-scope'),
      html`
    <p>${say('rules.exception-how')}</p>
    ${select(say('staff.place'), 'place', places, currentPlace?.id)}
    <label class="field">${say('staff.group')}
      <input name="group" list="groups" maxlength="50" autocomplete="off" placeholder=${say('staff.everybody')}></label>
    <datalist id="groups">${groups.map((each) => html`<option value=${each}></option>`)}</datalist>
    ${dayFields()}
    <p class="small">${say('rules.days-how')}</p>
    ${weekdayBoxes()}`,
      {
        text: say('rules.continue'),
        send: async ({ place, ...rest }) => {
          if (rest.first_day || rest.last_day) {
            checkDays(rest);
          }
          dismissDialog();
          await selectScope({ ...places.find((each) => each.id === place), ...rest, weekdays: checkedWeekdays(rest) });
        },
      },
    ),
  );
}

export const dayFields = (prefix = '') => html`
  <div class="pair">
    ${field(say('staff.first-day'), `${prefix}first_day`, '', { type: 'date' })}
    ${field(say('staff.last-day'), `${prefix}last_day`, '', { type: 'date' })}</div>`;

/** @param {string} prefix @param {readonly string[]} checkedDays */
export const weekdayBoxes = (prefix = '', checkedDays = []) => html`
  <fieldset class="rule-weekdays"><legend>${say('rules.weekdays')}</legend>
    ${mapWeek((day, at) =>
      checkbox(formatWeekday(at + 1, 'short'), prefix + day, checkedDays.includes(day)),
    )}</fieldset>`;

/** Returns the days that staff have ticked in `weekdayBoxes`. @param {Record<string, string>} values */
export const checkedWeekdays = (values, prefix = '') => weekdays.filter((day) => values[prefix + day]);
