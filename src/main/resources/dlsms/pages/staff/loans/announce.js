/**
 * The form for a new allocation. Staff review a summary before announcing it, because the terms can't be changed later.
 */

import { html, nothing } from '../../lib/lit-html.js';
import { signInMethods } from '../../shared/api/session.js';
import { isoDate, dayMillis, libraryNow, toInstant, parseTime, currentZone } from '../../shared/base/times.js';
import { comparisonKey, say } from '../../shared/base/words.js';
import { showChangeDialog } from '../common/change-dialog.js';
import { field, submittedValues, select, formValues } from '../common/components.js';
import { dismissDialog, desk, show } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { withPageData } from '../common/view-state.js';
import { termFacts } from './allocations.js';
import { chosenGroups, resetPlaces, loadPlaces, placePicker } from './announce-places.js';
import { daysAfter, extensionField, factList, numberField, post, termFields, termError } from './loan-parts.js';
import { dateTimeField, parseDateTime, sourceFields, parseSource } from './number-source.js';

/** @typedef {import('../common/desk.js').Schemas['AllocationTerms']} Terms */
/** @typedef {import('./loan-parts.js').Group} Group */
/** @typedef {Record<string, string>} Values */

const hourMillis = 3_600_000;

/**
 * The form's defaults. The fallback number is published `substituteDays` after the public number, so that staff have
 * time to enter the public number even over a long weekend.
 */
const defaults = { applyDays: 14, beginDays: 28, substituteDays: 4, answerHours: 72 };

/** The API's limits. */
const groupsMax = 20;
const weightMax = 10;
const answerHoursMax = 720;

/** The summary lists a group's place labels only if it has at most this many places. */
const listedPlacesMax = 30;

const state = {
  /** The date on which the form was opened. */
  today: '',
  /** @type {Values} */
  values: {},
  weightRows: 0,
  /**
   * The suggested publication times of the public number and the fallback number. Each time moves with the application
   * deadline until staff edit that time.
   * @type {Record<string, Date | undefined>}
   */
  proposed: {},
  /**
   * The names of the fields that staff have edited.
   * @type {Set<string>}
   */
  touched: new Set(),
};

/** @type {import('./part.js').Part} */
export const announcementPage = {
  arrive() {
    const today = isoDate(libraryNow());
    const deadline = toInstant(daysAfter(today, defaults.applyDays), '12:00');
    Object.assign(state, { today, values: {}, weightRows: 0, proposed: { deadline }, touched: new Set() });
    resetPlaces();
  },
  read: loadPlaces,
  title: () => say('lending.announce'),
  view: () => html`
    <p class="lead">${say('lending.announce-how')}</p>
    <form class="announcement" @input=${onInput} @submit=${openSummary}>
      ${placesSection()}${applicantsSection()}${datesSection()}
      <p><button id="review" class="main">${say('lending.review')}</button></p>
    </form>`,
  drawn: syncForm,
};

/** @param {Event} event */
function onInput(event) {
  feedback.clearProblem(); // the error would cover the fields being corrected
  state.touched.add(/** @type {HTMLInputElement} */ (event.target).name);
  syncForm();
}

/**
 * Reads the form and renders it again if a value has changed, because hints and suggested times depend on the values.
 */
function syncForm() {
  const formElement = /** @type {HTMLFormElement | null} */ (document.querySelector('form.announcement'));
  const values = formElement ? formValues(formElement) : state.values;
  if (JSON.stringify(values) !== JSON.stringify(state.values)) {
    state.values = values;
    suggestTime('number', values.deadline, 1);
    suggestTime('substitute', values['number-time'], defaults.substituteDays);
    show();
  }
}

/**
 * Suggests the publication time of a public number if its source is drand. For a lottery, staff must enter the real
 * time: a suggested time could be later than the lottery's draw, so people would know the number earlier than
 * announced.
 * @param {string} name
 * @param {string} previousTime the value of the preceding time field
 * @param {number} days
 */
function suggestTime(name, previousTime, days) {
  const start = parseDateTime(previousTime);
  if (!state.touched.has(`${name}-time`)) {
    const isDrand = state.values[`${name}-from`] === 'drand';
    state.proposed[name] = start && isDrand ? new Date(start.getTime() + days * dayMillis) : undefined;
  }
}

/** @param {Values} values */
const loanPeriodOf = (values) => ({ first_day: values.first_day ?? '', last_day: values.last_day ?? '' });

const placesSection = () => html`
  <section class="card"><h2>${say('lending.what')}</h2>
    ${field(say('lending.title-field'), 'title', '', { isNeeded: true, max: 120, hint: say('lending.title-hint') })}
    ${termFields(daysAfter(state.today, defaults.beginDays))}
    <fieldset><legend>${say('lending.places')}</legend>
      ${withPageData(() => html`${placePicker(loanPeriodOf(state.values))}`)}</fieldset>
    <div class="pair">
      ${numberField(say('lending.answer-hours'), 'answer_hours', defaults.answerHours, [1, answerHoursMax])}
      ${extensionField()}</div>
    <label class="field">${say('lending.note')}
      <textarea name="note" rows="3" maxlength="1000" placeholder=${say('lending.note-hint')}></textarea></label>
  </section>`;

const applicantsSection = () => html`
  <section class="card"><h2>${say('lending.who')}</h2>
    ${select(say('lending.accounts'), 'accounts', [
      { id: 'confirmed', text: say('lending.confirmed-only') },
      { id: 'all', text: say('lending.all-accounts') },
    ])}
    <div role="status">${
      state.values.accounts === 'all'
        ? html`<p class="small">${say('lending.all-accounts-risk')}</p>`
        : noApplicantsWarning()
    }</div>
    ${field(say('lending.groups-field'), 'groups', '', { max: 1_100, hint: say('lending.everybody') })}
    <p class="small">${say('lending.weights-how')}</p>
    ${Array.from(
      { length: state.weightRows },
      (_, at) => html`<div class="pair">
      ${field(`${say('staff.group')} ${at + 1}`, `group-${at}`, '', { max: 50, hint: say('staff.group-hint') })}
      ${numberField(`${say('lending.weight')} ${at + 1}`, `weight-${at}`, 2, [1, weightMax])}</div>`,
    )}
    ${
      state.weightRows < groupsMax
        ? html`
      <p><button type="button" id="add-weight" @click=${addWeight}>${say('lending.add-weight')}</button></p>`
        : nothing
    }
  </section>`;

function addWeight() {
  state.weightRows += 1;
  show();
  /** @type {HTMLElement | null} */ (document.querySelector(`[name=group-${state.weightRows - 1}]`))?.focus();
}

function noApplicantsWarning() {
  const methods = signInMethods(show);
  return methods?.university === false && !methods.directory
    ? html`<p class="alert no-applicants">${say('lending.no-university')}</p>`
    : nothing;
}

const datesSection = () => html`
  <section class="card"><h2>${say('lending.when')}</h2>
    <p class="small">${say('lending.number-how', { zone: currentZone() ?? '' })}</p>
    ${dateTimeField(say('lending.deadline'), 'deadline', state.proposed.deadline)}
    <fieldset><legend>${say('lending.number')}</legend>
      ${sourceFields('number', state.values, state.proposed.number)}</fieldset>
    <fieldset><legend>${say('lending.substitute')}</legend>
      <p class="small">${say('lending.substitute-how')}</p>
      ${sourceFields('substitute', state.values, state.proposed.substitute)}</fieldset>
  </section>`;

// The summary --------------------------------------------------------------------------------------------------------

/** @param {SubmitEvent} event */
function openSummary(event) {
  const values = submittedValues(event);
  const terms = termsOf(values);
  const groups = chosenGroups(terms);
  feedback.showProblem(termError(values) || (groups.length ? termsError(terms) : say('lending.place-missing')));
  if (feedback.problem) {
    show();
  } else {
    showSummary(terms, groups);
    // Focus the top of the summary, so that reading starts there and a second Enter can't announce the allocation.
    /** @type {HTMLElement | null} */ (document.querySelector('dialog .close'))?.focus();
  }
}

/** @param {Values} values @returns {Terms} */
function termsOf(values) {
  const at = (/** @type {string} */ name) => parseDateTime(values[name]) ?? new Date(0);
  return {
    ...loanPeriodOf(values),
    title: values.title,
    note: values.note,
    branch: desk.branch,
    apply_until_time: at('deadline').toISOString(),
    groups: values.groups
      .split(/[,，、]/)
      .map((each) => each.trim())
      .filter(Boolean),
    unconfirmed_accounts: values.accounts === 'all',
    weights: Array.from({ length: state.weightRows }, (_, row) => ({
      group: values[`group-${row}`],
      weight: Number(values[`weight-${row}`]),
    })).filter((each) => each.group),
    number: parseSource('number', values, at('number-time')),
    substitute: parseSource('substitute', values, at('substitute-time')),
    answer_hours: Number(values.answer_hours),
    extension_days: Number(values.extension_days),
  };
}

/**
 * Validates the terms as the API would. Returns a localised error message, or an empty string if they are valid.
 * @param {Terms} terms
 */
function termsError(terms) {
  const [deadline, number, substitute] = [terms.apply_until_time, terms.number.time, terms.substitute.time].map(
    (each) => parseTime(each).getTime(),
  );
  const lastAnswerDay = new Date(substitute + dayMillis + terms.answer_hours * hourMillis).toISOString().slice(0, 10);
  /** @type {[boolean, import('../../shared/base/words.js').Text][]} */
  const problems = [
    [
      new Set(terms.weights.map((each) => comparisonKey(each.group))).size < terms.weights.length,
      'lending.bad-weights',
    ],
    [deadline <= libraryNow().getTime(), 'lending.bad-deadline'],
    [number < deadline + dayMillis, 'lending.bad-number'],
    [substitute < number + dayMillis, 'lending.bad-substitute'],
    [lastAnswerDay >= terms.last_day, 'lending.bad-last-day'],
  ];
  const firstProblem = problems.find(([isViolated]) => isViolated);
  return firstProblem ? say(firstProblem[1]) : '';
}

/** @param {Group} group */
const groupFact = ({ name, places }) =>
  html`<p>${name}: ${places.length}${
    places.length <= listedPlacesMax ? ` (${places.map((each) => each.label).join(', ')})` : ''
  }</p>`;

/** @param {Terms} terms @param {Group[]} groups */
function showSummary(terms, groups) {
  const body = { terms, place_ids: groups.flatMap((group) => group.places.map((each) => each.id)) };
  showChangeDialog({
    title: terms.title,
    content: () =>
      html`
  <p class="warning">${say('lending.is-final')}</p>
  ${terms.unconfirmed_accounts ? nothing : noApplicantsWarning()}
  ${
    isoDate(parseTime(terms.number.time)) >= terms.first_day
      ? html`
    <p class="warning">${say('lending.begins-early')}</p>`
      : nothing
  }
  ${factList([['lending.places', html`${groups.map(groupFact)}`], ...termFacts(terms)])}`,
    action: () => say('lending.announce-now'),
    said: say('lending.said-announced'),
    previewRequest: () => ({ path: '/v1/allocations:preview', body }),
    send: async (_, displaces) => {
      const { id } = await post('/v1/allocations', { ...body, cancel_reservations: displaces });
      dismissDialog();
      location.hash = `loans/allocations/${id}`;
    },
    extraButtons: html`<button type="button" @click=${dismissDialog}>${say('staff.back')}</button>`,
  });
}
