/** The booking rules page. Edits stay unsaved across scopes, branches and pages until staff save or discard them. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { isoDate, libraryNow } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { firstDateOn } from '../../shared/domain/slots.js';
import { refreshAttention } from '../common/attention.js';
import { field, saveButton, submittedValues, inputValue } from '../common/components.js';
import { attempt, selectBranch, desk, refreshInBackground, branchPath, show } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { ruleNames } from '../common/rule-catalogue.js';
import { loadPageData, withPageData } from '../common/view-state.js';
import { refreshSteps } from './first-steps.js';
import { describeEdit, detailLabels, loadRules, saveChanges } from './rule-changes.js';
import {
  changedFields,
  draft,
  editRule,
  editedRulesOf,
  isLimitedToDays,
  hasNoRules,
  scopeOf,
  unsavedEdits,
} from './rule-draft.js';
import { clearFilter, ruleList, ruleSearch } from './rule-list.js';
import { choosePreset } from './rule-presets.js';
import { trialView, savedGroupWarnings, scheduleTrial, studentPreview } from './rule-preview.js';
import { scopeChips } from './rule-scopes.js';

/** @typedef {import('./rule-draft.js').Scope} Scope */

const state = {
  /**
   * The id of the user who made the edits.
   * @type {number | undefined}
   */
  editor: undefined,
};

/** @type {import('../common/desk.js').Page} */
export const rulesPage = {
  enter() {
    if (state.editor !== desk.user?.id) {
      state.editor = desk.user?.id;
      draft.edits.clear();
    }
    selectScope({ branch: desk.branch }, loadPageData);
  },
  saveButtons: () => saveButton('rule-editor', !unsavedEdits().length),
  view: () => withPageData(() => html`${scopeChips(selectScope)}${editor()}`),
  drawn: scheduleTrial,
};

addEventListener('beforeunload', (event) => {
  if (state.editor === desk.user?.id && unsavedEdits().length) {
    event.preventDefault();
  }
});

/** @param {Scope} scope */
function selectScope(scope, request = refreshInBackground) {
  draft.scope = scopeOf(scope);
  clearFilter();
  show();
  return desk.branch ? request(refresh) : undefined;
}

async function refresh() {
  const { scope } = draft;
  const day = isLimitedToDays(scope) ? firstDateOn(scope.first_day || isoDate(libraryNow()), scope.weekdays) : '';
  const query = new URLSearchParams({ area: scope.area ?? '', group: scope.group ?? '', day });
  const [effectiveRules] = await Promise.all([ask(`${branchPath(desk.branch)}/bookingRules?${query}`), loadRules()]);
  if (scope === draft.scope) {
    draft.sources = effectiveRules.sources ?? [];
  }
}

function editor() {
  const changeCount = unsavedEdits().flatMap((each) => changedFields(each.scope)).length;
  const status = changeCount ? sayCount('rules.unsaved', changeCount) : say('rules.saved');
  return html`
    <form id="rule-editor" class="rule-editor" novalidate @submit=${save}>
      <div>
        <div class="rule-tools">${ruleSearch()}
          <button type="button" @click=${() => choosePreset(selectScope)}>${say('rules.presets')}</button></div>
        ${ruleList()}
        ${
          draft.scope.first_day || !hasNoRules(editedRulesOf()) || editedRulesOf().explanation
            ? scopeDetails()
            : nothing
        }
        ${
          changeCount
            ? html`
          <button type="button" class="rule-jump" @click=${focusStatus}>${status}</button>`
            : nothing
        }
      </div>
      <div class="rule-side">
        <section class="card effect" id="rule-status" tabindex="-1"><h2>${status}</h2>
          ${changeCount ? changeList() : nothing}
          <div aria-live="polite">${changeCount ? trialView() : savedGroupWarnings()}</div>
          <p class="small">${say('rules.who-is-affected')}</p>
          ${
            changeCount
              ? html`
            ${field(say('rules.reason'), 'reason')}
            <div><button type="button" @click=${discard}>${say('rules.discard')}</button></div>`
              : nothing
          }</section>
        <section class="card student-text" tabindex="0" aria-labelledby="student-text">
          <h2 id="student-text">${say('rules.student-text')}</h2>${studentPreview()}</section></div>
    </form>`;
}

const focusStatus = () => document.getElementById('rule-status')?.focus();

const scopeDetails = () => html`
  <section class="card columns rule-details">
    ${
      draft.scope.first_day
        ? html`<div class="pair">
      ${textField('first_day')}${textField('last_day')}</div>`
        : nothing
    }
    ${textField('explanation')}
    ${
      hasNoRules(editedRulesOf())
        ? nothing
        : html`
      <p><button type="button" class="rule-link" @click=${removeAll}>${say('rules.remove-all')}</button></p>`
    }
  </section>`;

/** @param {'first_day' | 'last_day' | 'explanation'} name */
function textField(name) {
  const isDate = name !== 'explanation';
  const onInput = (/** @type {Event} */ event) => {
    editRule(name, inputValue(event));
    show();
  };
  // Assigning a date input's value would interrupt typing, so it is assigned only if it differs.
  const text = editedRulesOf()[name] ?? '';
  const input = /** @type {HTMLInputElement | null} */ (document.getElementById(`rule-${name}`));
  if (input && input.value !== text) {
    input.value = text;
  }
  return html`
    <label class="field">${say(detailLabels[name])}
      <input id="rule-${name}" name=${name} type=${isDate ? 'date' : 'text'} max=${isDate ? '9999-12-31' : nothing}
        maxlength="200" autocomplete="off" value=${text} @input=${onInput}></label>`;
}

function removeAll() {
  ruleNames.filter((name) => editedRulesOf()[name] !== undefined).forEach((name) => editRule(name, undefined));
  editRule('explanation', '');
  show();
  focusStatus();
}

/** Lists the unsaved edits by scope. */
const changeList = () => html`
  <ul class="changed-scopes">${unsavedEdits().map(
    ({ scope, title }) => html`
    <li><button type="button" class="rule-link" @click=${() => openScope(scope)}>${title}</button>
      <ul>${changedFields(scope).map((name) => {
        const { label, before, after } = describeEdit(name, scope);
        return html`<li>${say('rules.change', { rule: label, before, after })}</li>`;
      })}</ul></li>`,
  )}</ul>`;

/** @param {Scope} scope */
const openScope = (scope) =>
  attempt(async () => {
    if (scope.branch && scope.branch !== desk.branch) {
      await selectBranch(scope.branch);
      refreshAttention();
    }
    await selectScope(scope);
    focusStatus();
  });

/** @param {SubmitEvent} event */
function save(event) {
  const { reason } = submittedValues(event);
  return (
    unsavedEdits().length
    && attempt(async () => {
      await saveChanges(reason);
      focusStatus();
      refreshSteps();
      await Promise.all([selectScope(draft.scope), refreshAttention()]);
    }, say('staff.said-rules'))
  );
}

function discard() {
  draft.edits.clear();
  feedback.clearProblem();
  show();
  focusStatus();
}
