/**
 * The booking rules page. It shows the rules as sentences, and the effect that edits would have had in recent weeks.
 */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../api.js';
import { date, libraryNow } from '../../times.js';
import { byName, count, say } from '../../words.js';
import { refreshAttention } from '../attention.js';
import { attempt, close, desk, look, open, path, show, worksEverywhere } from '../desk.js';
import { areaChoices, field, fields, form, value } from '../parts.js';
import { refreshPresence } from '../presence/presence.js';
import { draft, edited, isSameScope, ofBranch, saved, scopeName, scopeOf } from './rule-draft.js';
import { addRule, hasHiddenRules, lists, ruleNames, ruleText, sentences } from './rule-sentences.js';

/** @typedef {import('../desk.js').Schemas} Schemas */
/** @typedef {import('./rule-draft.js').Scope} Scope */
/** @typedef {import('../../words.js').Text} Text */

const debounceMillis = 400;
const weeksTried = 4;
const noDays = { first_day: '', last_day: '' };

const state = {
  branch: '',
  /** @type {Schemas['BookingRulesTrial'] | undefined} */
  trial: undefined,
  /** The validation error that prevents a dry run of the edited rules. */
  flaw: '',
  isKnown: false,
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  next: undefined,
};

const refresh = () => look(async () => {
  const { scope } = draft;
  if (!desk.branch) {
    return;
  }
  const query = new URLSearchParams({ area: scope.area ?? '', group: scope.group ?? '', day: scope.first_day ?? '' });
  const [all, inEffect] = await Promise.all([
    ask('/v1/bookingRules'), ask(`${path(desk.branch)}/bookingRules?${query}`), refreshPresence(),
  ]);
  if (scope === draft.scope) {
    Object.assign(draft, { all: all.booking_rules, inEffect });
    state.isKnown = true;
  }
});

/**
 * Switches to the rules of another scope: a branch or area, a group and a period.
 * @param {Scope} scope
 */
function turnTo(scope) {
  clearTimeout(state.next);
  Object.assign(draft, { scope: scopeOf(scope), inEffect: {}, edits: {}, added: new Set() });
  Object.assign(state, { trial: undefined, flaw: '' });
  show();
  return refresh();
}

/** @type {import('../desk.js').Page} */
export const rules = {
  enter() {
    Object.assign(state, { branch: desk.branch, isKnown: state.isKnown && state.branch === desk.branch });
    turnTo({ branch: desk.branch });
  },
  view: () => html`
    <div class="title"><h1>${say('staff.rules')}</h1>${placeChoice()}${groupChoice()}</div>
    <p class="lead">${say('staff.rules-how')}</p>
    ${state.isKnown ? html`${scopes()}${editor()}` : html`<div class="rules"></div>`}`,
};

// Places, groups and periods -----------------------------------------------------------------------------------------

function placeChoice() {
  const { branch } = desk;
  const places = [
    ...(worksEverywhere() ? [{ id: 'all', text: say('staff.all-libraries'), branch: '', area: '' }] : []),
    { id: 'branch', text: say('staff.whole-library'), branch, area: '' },
    ...areaChoices().map((each) => ({ id: `#${each.id}`, text: each.text, branch, area: each.id })),
  ];
  const chosen = (/** @type {Event} */ event) =>
    turnTo({ ...places.find((each) => each.id === value(event)), group: draft.scope.group });
  return html`
    <label class="field">${say('staff.place')}
      <select name="place" @change=${chosen}>${places.map((each) => html`
        <option value=${each.id} .selected=${each.branch === draft.scope.branch && each.area === draft.scope.area}
          >${each.text}</option>`)}</select></label>`;
}

function groupChoice() {
  const known = [...new Set(draft.all.map((each) => each.group ?? '').filter(Boolean))];
  const chosen = (/** @type {Event} */ event) => turnTo({ ...draft.scope, ...noDays, group: value(event).trim() });
  return html`
    <label class="field">${say('staff.group')}
      <input name="group" list="groups" maxlength="50" autocomplete="off" placeholder=${say('staff.everybody')}
        .value=${draft.scope.group ?? ''} @change=${chosen}></label>
    <datalist id="groups">${known.map((each) => html`<option value=${each}></option>`)}</datalist>`;
}

/** Lists the scopes that have their own rules. The list is omitted if the branch is the only such scope. */
function scopes() {
  const whole = { branch: desk.branch };
  const others = ofBranch().filter((each) => !isSameScope(each, whole)).sort((one, other) =>
    byName(Object.values(scopeOf(one)).join(' '), Object.values(scopeOf(other)).join(' ')));
  const link = (/** @type {Scope} */ each) => html`
    <button aria-pressed=${isSameScope(each, draft.scope)} ?disabled=${!each.branch && !worksEverywhere()}
      @click=${() => turnTo(each)}>${scopeName(each)}</button>`;
  return others.length || draft.scope.first_day ? html`
    <div class="scopes" role="group" aria-labelledby="scopes">
      <span id="scopes" class="small">${say('staff.own-rules')}</span>${[whole, ...others].map(link)}</div>` : nothing;
}

function addPeriod() {
  const today = date(libraryNow());
  open(() => form(say('staff.add-period'), html`
    <p>${say('staff.period-how', { scope: scopeName({ ...draft.scope, ...noDays }) })}</p>
    <div class="pair">
      ${field(say('staff.first-day'), 'first_day', today, { type: 'date', isNeeded: true })}
      ${field(say('staff.last-day'), 'last_day', '', { type: 'date', isNeeded: true })}</div>`, {
    text: say('staff.add'),
    send: async (days) => {
      checkDays(days);
      close();
      await turnTo({ ...draft.scope, ...days });
    },
  }));
}

/** @param {Scope} days */
function checkDays({ first_day: first = '', last_day: last = '' }) {
  if (last < first) {
    throw new Problem(400, { detail: say('staff.period-backwards') });
  }
}

const removePeriod = () => open(() => form(say('staff.remove-period'), html`
  <p>${say('staff.remove-period-what', { scope: scopeName(draft.scope) })}</p>`, {
  text: say('staff.remove'),
  said: say('staff.said-period-removed'),
  send: async () => {
    await set(draft.scope);
    close();
    await Promise.all([turnTo({ ...draft.scope, ...noDays }), refreshAttention()]);
  },
}));

/** @param {Text} label @param {'first_day' | 'last_day' | 'explanation'} name */
const textField = (label, name) => html`
  <label class="field">${say(label)}
    <input name=${name} type=${name === 'explanation' ? 'text' : 'date'} ?required=${name !== 'explanation'}
      maxlength="200" autocomplete="off" .value=${edited()[name] ?? ''}
      @input=${(/** @type {Event} */ event) => { draft.edits[name] = value(event); show(); }}></label>`;

const period = () => html`
  <section class="card period"><h2>${say('staff.period')}</h2>
    ${textField('staff.first-day', 'first_day')}${textField('staff.last-day', 'last_day')}
    ${saved() ? html`
      <button type="button" class="danger" @click=${removePeriod}>${say('staff.remove-period')}</button>` : nothing}
  </section>`;

// Trying and saving --------------------------------------------------------------------------------------------------

const editor = () => html`
  <form class="rules" @input=${changed} @submit=${save}>
    <div>
      <div class="row adding">
        ${hasHiddenRules() ? html`<button type="button" @click=${addRule}>${say('staff.add-rule')}</button>` : nothing}
        <button type="button" @click=${addPeriod}>${say('staff.add-period')}</button></div>
      ${draft.scope.first_day ? period() : nothing}
      ${sentences()}
      <section class="card">${textField('staff.explanation', 'explanation')}</section></div>
    <section class="card effect"><h2>${say('staff.effect')}</h2>
      <div aria-live="polite">${effect()}</div>
      ${field(say('staff.reason'), 'reason', '', { hint: say('staff.for-the-log') })}
      <button class="main">${say('staff.save')}</button></section>
  </form>`;

function changed() {
  clearTimeout(state.next);
  state.next = setTimeout(() => look(tryOut), debounceMillis);
}

/** Dry-runs the edited rules. Date-limited rules are merged over the undated rules and applied to all days. */
async function tryOut() {
  const { scope } = draft;
  const always = scope.first_day ? saved({ ...scope, ...noDays }) : {};
  const typed = Object.fromEntries(Object.entries(edited()).filter(([, each]) => each !== undefined));
  const body = { booking_rules: { ...always, ...typed, ...noDays }, day_count: weeksTried * 7 };
  const result = await ask('/v1/bookingRules:try', { verb: 'POST', body }).then((trial) => ({ trial }), (error) => {
    if (error instanceof Problem && error.status === 400) {
      return { trial: undefined, flaw: explained(error).message }; // the value may be incomplete
    }
    throw error;
  });
  if (scope === draft.scope) {
    Object.assign(state, result);
  }
}

/**
 * Rewrites the API's refusal of a list value so that it quotes the rule's sentence and gives an example.
 * @param {Problem} refused
 */
function explained(refused) {
  const example = lists[refused.field];
  return example
    ? new Problem(400, { detail: say('staff.list-wrong', { rule: ruleText(refused.field), example }) }) : refused;
}

/** @param {object} body */
const set = (body) => ask('/v1/bookingRules:set', { verb: 'POST', body }).catch((error) => {
  throw error instanceof Problem ? explained(error) : error;
});

/** @param {SubmitEvent} event */
function save(event) {
  const { reason } = fields(event);
  const { scope } = draft;
  clearTimeout(state.next);
  return attempt(async () => {
    // The API replaces all rules of a scope, so reload first and apply the edits on top of colleagues' changes.
    draft.all = (await ask('/v1/bookingRules')).booking_rules;
    if (scope !== draft.scope) {
      throw new Problem(400, { detail: say('staff.rules-not-saved') });
    }
    const body = { ...edited(), reason };
    const isEmpty = ruleNames.every((name) => edited()[name] === undefined);
    const isMoved = !isSameScope(body, scope);
    checkDays(body);
    if (isMoved && saved(body)) {
      throw new Problem(400, { detail: say('staff.period-taken') });
    } else if (isEmpty && (scope.first_day && !saved() || draft.edits.explanation)) {
      throw new Problem(400, { detail: say('staff.rules-empty') });
    }
    const isLeftBehind = isMoved && saved();
    const stored = await set(body);
    if (isLeftBehind) {
      await set({ ...scope, reason });
    }
    if (scope === draft.scope) {
      draft.all = [...draft.all.filter((each) => !isSameScope(each, scope)), stored];
      await Promise.all([turnTo(stored), refreshAttention()]);
    }
  }, say('staff.said-rules'));
}

/** Maps the API's refusal reasons to text keys. */
const reasons = /** @type {Record<string, Text>} */ ({
  TOO_SHORT: 'staff.because-short', LONGER_THAN_ALLOWED: 'staff.because-long',
  START_BETWEEN_STEPS: 'staff.because-start',
  NOT_OPEN_YET: 'staff.because-early', DAY_NOT_OPEN_YET: 'staff.because-early', DAY_TOO_LONG: 'staff.because-day',
  DAY_HAS_ENOUGH: 'staff.because-day', WEEK_TOO_LONG: 'staff.because-week', WEEK_HAS_ENOUGH: 'staff.because-week',
  TOO_MANY_OPEN: 'staff.because-many', HAS_SEAT_THEN: 'staff.because-two', PAUSED: 'staff.because-paused',
  NOT_A_SLOT: 'staff.because-slot', LENGTH_BETWEEN_STEPS: 'staff.because-length',
  TOO_LATE_TO_RESERVE: 'staff.because-late', ONLY_FOR_NOW: 'staff.because-early',
  RESERVATION_NEEDED: 'staff.because-sat', MONTH_TOO_LONG: 'staff.because-month',
  MONTH_HAS_ENOUGH: 'staff.because-month', TERM_TOO_LONG: 'staff.because-term', TERM_HAS_ENOUGH: 'staff.because-term',
  ONLY_FOR_GROUPS: 'staff.because-group', NOT_FOR_GROUP: 'staff.because-group',
  PAUSED_HERE: 'staff.because-paused', TOO_LATE_FOR_DAY: 'staff.because-late', GAP_TOO_SHORT: 'staff.because-gap',
  EXTENDED_ENOUGH: 'staff.because-extended', TOO_FEW_PEOPLE: 'staff.because-few', TOO_FEW_GUESTS: 'staff.because-few',
  TOO_LATE_TO_CHECK_IN: 'staff.because-arrival',
});

function effect() {
  const { trial } = state;
  if (!trial) {
    return html`<p class="small">${state.flaw || say('staff.effect-how')}</p>`;
  }
  const all = trial.reservation_count ?? 0;
  if (!all) {
    return html`<p>${say('staff.effect-unknown')}</p>`;
  }
  const hours = Math.round(Number(trial.freed_minutes ?? 0) / 60);
  return html`
    ${draft.scope.first_day ? html`<p class="small">${say('staff.effect-all-days')}</p>` : nothing}
    <p>${trial.refused_count ? count('staff.effect-count', trial.refused_count, { all })
      : say('staff.effect-none', { all })}</p>
    ${trial.refused_count ? html`<p>${count('staff.freed', hours)}</p>
      <ul>${trial.reasons?.map((each) => html`<li>
        ${say(reasons[each.reason ?? ''] ?? 'staff.because-other')} <b>${each.count}</b></li>`)}</ul>` : nothing}
    ${trial.untried_rules?.length ? html`<details><summary class="small">${say('staff.effect-untried')}</summary>
      ${trial.untried_rules.map((each) => html`<p class="small">${ruleText(each)}</p>`)}</details>` : nothing}`;
}
