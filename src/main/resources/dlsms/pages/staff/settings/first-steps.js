/** The setup checklist for a new library. It detects completed steps from the library's data. */

import { html, nothing } from '../../lib/lit-html.js';
import { fetchAllRules, ask } from '../../shared/api/api.js';
import { dayMillis, libraryNow } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { helpLink } from '../../shared/ui/help.js';
import { checkbox, form, mailOffNotice } from '../common/components.js';
import { desk, loadOptional, may, showDialog, branchPath, seatCountText, show } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { setInStoredList, storedList } from '../common/stored-lists.js';
import { loadPageData, withPageData, loading, withSeats } from '../common/view-state.js';

/** @typedef {import('../common/desk.js').Schemas} Schemas */

const steps = /** @type {const} */ (['seats', 'hours', 'rules', 'people', 'codes', 'screen', 'sign-in']);

/** @typedef {typeof steps[number]} Step */

const pollMillis = 15_000;

/** The library counts as being in use if it has users and a reservation within this many days of now. */
const inUseWithinDays = 3;

/**
 * The storage key of the steps that staff checked off by hand. Dismissing the checklist adds the marker 'away' to the
 * same list.
 */
const checkedStepsKey = 'first-steps';

/**
 * The steps that were detected as completed for the selected branch.
 * @type {Partial<Record<Step, boolean>> | undefined}
 */
let detectedSteps;
let detectedBranch = '';

/** @type {Partial<Schemas['SignInWays']>} */
let methods = {};
let isMailOff = false;

/** Requests are numbered, so that a late response doesn't overwrite a newer one. */
let requestCount = 0;
let lastAppliedRequestNumber = 0;

const isKnown = () => detectedSteps !== undefined && detectedBranch === desk.branch;
const isDismissed = () => storedList(checkedStepsKey).includes('away');

/**
 * Returns a step's storage key. Steps are tracked per branch, except sign-in, which all branches share.
 * @param {Step} step
 */
const stepKey = (step) => (step === 'sign-in' ? step : `${step}/${desk.branch}`);

/** @param {Step} step */
const isDetected = (step) =>
  step === 'seats' ? Boolean(desk.live?.seats.size) : isKnown() && Boolean(detectedSteps?.[step]);

/** @param {Step} step */
const isDone = (step) => isDetected(step) || storedList(checkedStepsKey).includes(stepKey(step));

const doneCount = () => steps.filter(isDone).length;
const nextStep = () => steps.find((step) => !isDone(step));

/** @param {import('../common/desk.js').User} user */
const isScreen = (user) => /^(api:display:.+|screen-[0-9a-z]{10,})$/i.test(user.student_id ?? '');

/** @param {import('../common/desk.js').User} user */
const isStudent = (user) =>
  user.role === 'STUDENT'
  && Boolean(user.name)
  && !user.staff_role
  && !isScreen(user)
  && !user.student_id?.startsWith('api:');

async function read() {
  const { branch } = desk;
  const requestNumber = ++requestCount;
  const daysFromNow = (/** @type {number} */ days) => new Date(libraryNow().getTime() + days * dayMillis).toISOString();
  const [recentStart, recentEnd] = [daysFromNow(-inUseWithinDays), daysFromNow(inUseWithinDays)];
  const recentQuery = `start_time=${recentStart}&end_time=${recentEnd}&over=true&page_size=1`;
  const [hours, rules, people, screens, signIn, recentUsage, announcements] = await Promise.all([
    ask('/v1/openingHours'),
    fetchAllRules(),
    ask('/v1/users'),
    ask('/v1/users?query=screen-'),
    ask('/v1/sessions:ways'),
    branch ? ask(`${branchPath(branch)}/reservations?${recentQuery}`) : { reservations: [] },
    ask('/v1/announcements'),
  ]);
  if (requestNumber < lastAppliedRequestNumber) {
    return;
  }
  lastAppliedRequestNumber = requestNumber;
  const appliesToBranch = (/** @type {{branch?: string}} */ each) => !each.branch || each.branch === branch;
  methods = signIn;
  isMailOff = announcements.mail_off;
  detectedBranch = branch;
  detectedSteps = {
    hours: hours.opening_hours
      .filter(appliesToBranch)
      .some((/** @type {Schemas['OpeningHours']} */ each) => each.week?.length),
    rules: rules.some(appliesToBranch),
    people: people.users.some(isStudent),
    screen: screens.users.some(isScreen),
    'sign-in': signIn.university,
  };
  const isInUse = detectedSteps.people && recentUsage.reservations.length > 0;
  if (!branch || !detectedSteps.people) {
    // The checklist normally disappears once the library has users and reservations. Record that setup began in this
    // browser, so that the checklist stays even if staff make a test reservation.
    setInStoredList(checkedStepsKey, 'begun', true);
  }
  if (!nextStep() || (isInUse && !storedList(checkedStepsKey).includes('begun'))) {
    setInStoredList(checkedStepsKey, 'away', true);
  }
}

/** Loads the checklist's progress for the menu, unless the checklist has been dismissed. */
export function refreshSteps() {
  if (may('administer') && (!isDismissed() || desk.page === firstStepsPage || !desk.branch)) {
    loadOptional(read);
  }
}

let lastConfirmation = '';

/** Reloads the progress when a new confirmation appears, because the action may have completed a step. */
export function refreshStepsAfterAction() {
  if (feedback.statusMessage && feedback.statusMessage !== lastConfirmation) {
    refreshSteps();
  }
  lastConfirmation = feedback.statusMessage;
}

setInterval(() => !document.hidden && refreshSteps(), pollMillis);
addEventListener('focus', refreshSteps); // a screen may have been set up in another tab

/** @type {import('../common/desk.js').Page} */
export const firstStepsPage = {
  enter: () => loadPageData(read),
  view: () => html`
    <div class="title"><h1>${say('steps.title')}</h1>
      ${isDismissed() ? nothing : html`<button @click=${dismiss}>${say('steps.put-away')}</button>`}</div>
    ${withPageData(() =>
      withSeats(
        () => html`
      <p class="lead">${say(nextStep() ? 'steps.how' : 'steps.all-done')}</p>
      ${stepList()}`,
      ),
    )}`,
};

function dismiss() {
  setInStoredList(checkedStepsKey, 'away', true);
  show();
  /** @type {HTMLElement | null} */ (document.querySelector('.menu [href="#start"]'))?.focus();
}

/**
 * Renders the checklist's menu link, which shows the progress until the library is in use.
 * @param {boolean} isShown
 */
export function stepsLink(isShown) {
  const pendingStep = nextStep();
  const isInProgress = pendingStep && !isDismissed() && isKnown() && (!desk.branch || desk.live?.isKnown);
  return html`
    <a class="to-steps ${isInProgress ? 'open' : ''}" href="#start" aria-current=${isShown ? 'page' : nothing}>
      ${say('steps.title')}
      ${
        isInProgress
          ? html`${progress()}<small>${say('steps.next', { step: say(`steps.${pendingStep}`) })}</small>`
          : nothing
      }</a>`;
}

const progress = () => html`
  <span class="progress" aria-hidden="true">${steps.map((step) => html`<i class=${isDone(step) ? 'done' : ''}></i>`)}
  </span><small class="count">${say('steps.count', { done: doneCount(), all: steps.length })}</small>`;

export const stepList = () =>
  !isKnown()
    ? loading()
    : html`
  ${isMailOff ? mailOffNotice() : nothing}
  <div class="steps"><p role="status">${progress()}</p>
    <ol>${steps.map(item)}</ol></div>
  <p class="lead"><a href="#import">${say('steps.switching')}</a></p>`;

/** @param {Step} step @param {number} at */
function item(step, at) {
  const onToggle = (/** @type {Event} */ event) => {
    setInStoredList(checkedStepsKey, stepKey(step), /** @type {HTMLInputElement} */ (event.target).checked);
    show();
  };
  const needsBranch = !desk.branch && !['seats', 'people', 'sign-in'].includes(step);
  const canCheckManually = step !== 'seats' && step !== 'people' && !needsBranch && !isDetected(step);
  return html`
    <li data-step=${step} class=${isDone(step) ? 'done' : step === nextStep() ? 'next' : ''}>
      <i aria-hidden="true">${isDone(step) ? '✓' : at + 1}</i>
      <div><h2>${say(`steps.${step}`)}<span class="unseen">: ${say(isDone(step) ? 'steps.done' : 'steps.to-do')}</span>
        </h2><p>${stepStatus(step)} ${step === 'people' ? accessHint() : ''}</p>
        ${canCheckManually ? checkbox(say(`steps.${step}-tick`), step, isDone(step), onToggle) : nothing}</div>
      ${needsBranch ? html`<small>${say('steps.seats-first')}</small>` : stepButton(step)}</li>`;
}

/** Says how students get an account. */
const accessHint = () =>
  say(
    methods.university || methods.directory
      ? 'steps.people-university'
      : methods.registration
        ? 'steps.people-register'
        : 'steps.people-codes',
  );

/** @param {Step} step */
function stepStatus(step) {
  if (step === 'codes' || !isDetected(step)) {
    return say(`steps.${step}-how`);
  }
  return step !== 'seats'
    ? say(`steps.${step}-done`)
    : [seatCountText([...(desk.live?.seats.values() ?? [])]), sayCount('steps.area', desk.areas.length)].join(' · ');
}

/** @param {Step} step */
function stepButton(step) {
  const className = `button ${step === nextStep() ? 'first' : ''}`;
  const text = say(`steps.${step}-go`);
  if (step === 'sign-in') {
    return html`<button class=${className} @click=${explainSignIn}>${text}</button>`;
  }
  if (step === 'seats' && !desk.branch) {
    return html`<a class=${className} href="#seats/new">${say('staff.add-branch')}</a>`;
  }
  return step === 'codes'
    ? html`<a class=${className} href="/hall/codes.html?branch=${encodeURIComponent(desk.branch)}"
    target="_blank" rel="noopener">${text}<span class="unseen"> ${say('steps.new-tab')}</span></a>`
    : html`<a class=${className} href="#${step === 'screen' ? 'screens' : step}">${text}</a>`;
}

// Shows the enabled sign-in methods. They are server options, so they can't be changed here.
function explainSignIn() {
  showDialog(() =>
    form(
      say('steps.sign-in'),
      html`
    <ul class="ways">${
      /** @type {const} */ (['university', 'passwords', 'registration']).map(
        (each) => html`
      <li>${say(`steps.way-${each}`)} <b>${say(methods[each] ? 'steps.on' : 'steps.off')}</b></li>`,
      )
    }</ul>
    <p>${say('steps.ways-how')}</p>
    <p>${helpLink('docs/running/sign-in.md', say('steps.ways-help'))}</p>`,
    ),
  );
}
