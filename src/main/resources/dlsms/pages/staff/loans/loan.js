/** The dialog for one loan, with the staff actions for the loan and its key. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatDate, isoDate, parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { checkbox, field, form } from '../common/components.js';
import { attempt, may, showDialog, show } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { recipientText } from '../common/recipients.js';
import {
  submitChange,
  daysAfter,
  factList,
  holderName,
  formatDateTime,
  placeInArea,
  placeName,
  publicReasonField,
  formatTerm,
  enumLabel,
} from './loan-parts.js';

/** @typedef {import('../common/desk.js').Schemas['Loan']} Loan */

/**
 * @typedef {object} Action
 * @property {string} name
 * @property {string} text
 * @property {() => unknown} act
 */

const keyCharsMax = 20;

/** @param {Loan} loan @param {string} method @param {object} [body] */
const post = (loan, method, body) => submitChange(`/v1/loans/${loan.id}:${method}`, body);

/** @param {Loan} loan */
const textValues = (loan) => ({ name: holderName(loan), place: placeName(loan.place) });

/**
 * Describes the status of a loan's key or lock code.
 * @param {Loan} loan
 */
export function keyState(loan) {
  const isCode = loan.is_code && loan.key_state !== 'NOT_GIVEN';
  const state = enumLabel(isCode ? 'code' : 'key', loan.overdue ? 'OVERDUE' : loan.key_state);
  return loan.key ? `${state} (${loan.key})` : state;
}

/** @param {Loan} loan */
export const loanState = (loan) =>
  loan.ended_time
    ? say('lending.ended-on', { day: formatDate(isoDate(parseTime(loan.ended_time))) })
    : enumLabel('loan', loan.state);

/**
 * Returns the day on which the holder last scanned a lent seat. Empty for other places, which have no code to scan.
 * @param {Loan} loan @param {(day: string) => string} format
 */
export function lastUse(loan, format = formatDate) {
  if (loan.last_use_time) {
    return format(isoDate(parseTime(loan.last_use_time)));
  }
  return loan.place.seat_id && loan.user_name && loan.state !== 'UPCOMING' ? say('lending.no-use') : '';
}

/**
 * Returns the most likely next action for a loan at the desk.
 * @param {Loan} loan
 * @returns {Action | undefined}
 */
export function nextAction(loan) {
  if (loan.state !== 'OVER' && loan.key_state !== 'OUT') {
    return { name: 'hand-over', text: say('lending.hand-over'), act: () => openHandOverDialog(loan) };
  }
  return loan.overdue ? takeBackAction(loan) : undefined;
}

/** @param {Loan} loan @returns {Action} */
const takeBackAction = (loan) => ({
  name: 'take-back',
  text: say(loan.is_code ? 'lending.code-changed' : 'lending.key-back'),
  act: () =>
    attempt(
      () => post(loan, 'takeBack'),
      say(loan.is_code ? 'lending.said-code-changed' : 'lending.said-key-back', textValues(loan)),
    ),
});

/** @param {Loan} loan */
const remind = (loan) =>
  attempt(async () => {
    const { reminder_recipients: recipients } = await post(loan, 'remind');
    feedback.confirm(`${say('lending.said-reminder')} ${recipientText(holderName(loan), recipients)}`);
  });

/** @param {Loan} loan @returns {Action[]} */
function actions(loan) {
  const isOngoing = loan.state !== 'OVER';
  const mayExtend = (loan.state === 'ACTIVE' || loan.overdue) && Boolean(loan.extend_until_day);
  const isKeyOut = loan.key_state === 'OUT';
  const hasKey = isKeyOut && !loan.is_code;
  return [
    isKeyOut ? takeBackAction(loan) : nextAction(loan),
    hasKey && { name: 'lost', text: say('lending.key-lost'), act: () => reportLostKey(loan) },
    hasKey && loan.overdue && { name: 'remind', text: say('lending.remind'), act: () => remind(loan) },
    mayExtend && { name: 'extend', text: say('lending.extend'), act: () => openExtendDialog(loan) },
    isOngoing && { name: 'give-back', text: say('lending.give-back'), act: () => openGiveBackDialog(loan) },
    isOngoing && { name: 'end', text: say('lending.end'), act: () => openEndDialog(loan) },
  ].flatMap((each) => each || []);
}

/**
 * @param {Action | undefined} action
 * @param {string} [labelSuffix] distinguishes the buttons of a list for screen readers
 */
export const actionButton = (action, labelSuffix) =>
  action
    ? html`
  <button type="button" data-does=${action.name} class=${action.name === 'end' ? 'danger' : nothing}
    aria-label=${labelSuffix ? `${action.text}: ${labelSuffix}` : nothing} @click=${action.act}>${action.text}</button>`
    : nothing;

/** @param {Loan} loan */
export function openLoan(loan) {
  showDialog(() =>
    form(
      placeInArea(loan.place),
      factList([
        ['lending.holder', [holderName(loan), loan.student_id].filter(Boolean).join(' · ')],
        ['lending.term', formatTerm(loan)],
        ['staff.standing', loan.extended ? `${loanState(loan)} · ${say('lending.is-extended')}` : loanState(loan)],
        ['lending.last-use', lastUse(loan)],
        ['lending.key', loan.key_time ? `${keyState(loan)} · ${formatDateTime(loan.key_time)}` : keyState(loan)],
        ['lending.reminders', loan.remind_times.map(formatDateTime).join('; ')],
        ['lending.given-by', loan.allocation_id ? allocationLink(loan.allocation_id) : say('lending.given-directly')],
      ]),
      undefined,
      html`${actions(loan).map((each) => actionButton(each))}`,
    ),
  );
  // Focus the close button, so that a scanner's second Enter can't mark the key as returned.
  /** @type {HTMLElement | null} */ (document.querySelector('dialog .close'))?.focus();
}

/** @param {number} id */
export const allocationLink = (id) =>
  may('manage')
    ? html`
  <a href="#loans/allocations/${id}">${say('lending.allocation-number', { number: id })}</a>`
    : say('lending.allocation-number', { number: id });

/** @param {Loan} loan */
const loanSummary = (loan) => html`<p><b>${holderName(loan)}</b> <small>${loan.student_id}</small><br>
  ${placeInArea(loan.place)}<br>${formatTerm(loan)}</p>`;

/** @param {Loan} loan */
function openHandOverDialog(loan) {
  let isCode = loan.is_code;
  showDialog(() =>
    form(
      say('lending.hand-over'),
      html`
    ${loanSummary(loan)}
    ${
      isCode
        ? html`<p>${say('lending.code-how')}</p>`
        : field(say('lending.key-number'), 'key', '', { max: keyCharsMax, focus: true })
    }
    ${checkbox(say('lending.is-code'), 'is_code', isCode, () => {
      isCode = !isCode;
      show();
    })}
    ${loan.allocation_id ? html`<p class="small">${say('lending.key-settles')}</p>` : nothing}`,
      {
        text: say('lending.hand-over-now'),
        send: async (values) => {
          const updatedLoan = await post(loan, 'handOver', { key: values.key, is_code: isCode });
          // An allocation may have given the borrower a better place since the list was loaded.
          if (updatedLoan.place.id === loan.place.id) {
            feedback.confirm(say(isCode ? 'lending.said-code-given' : 'lending.said-key-given', textValues(loan)));
          } else {
            feedback.showProblem(say('lending.has-moved', textValues(updatedLoan)));
          }
        },
      },
    ),
  );
}

/** @param {Loan} loan */
const reportLostKey = (loan) =>
  showDialog(() =>
    form(
      say('lending.key-lost'),
      html`
  ${loanSummary(loan)}<p>${say('lending.key-lost-what')}</p>`,
      {
        text: say('lending.key-lost'),
        said: say('lending.said-key-lost', textValues(loan)),
        send: () => post(loan, 'takeBack', { lost: true }),
      },
    ),
  );

/** @param {Loan} loan */
const openExtendDialog = (loan) =>
  showDialog(() =>
    form(
      say('lending.extend'),
      html`
  ${loanSummary(loan)}
  <p>${say('lending.extend-what', { day: formatDate(loan.extend_until_day) })}</p>
  <label class="field">${say('lending.last-day')}
    <input name="last_day" type="date" required value=${loan.extend_until_day} min=${daysAfter(loan.last_day, 1)}
      max=${loan.extend_until_day}></label>`,
      {
        text: say('lending.extend'),
        said: say('lending.said-extended', textValues(loan)),
        send: (values) => post(loan, 'extend', { last_day: values.last_day }),
      },
    ),
  );

/** @param {Loan} loan */
const endingNote = (loan) => html`<p>${say(loan.allocation_id ? 'lending.ends-for-next' : 'lending.ends-now')}</p>`;

/** @param {Loan} loan */
const openGiveBackDialog = (loan) =>
  showDialog(() =>
    form(
      say('lending.give-back'),
      html`
  ${loanSummary(loan)}${endingNote(loan)}
  ${
    loan.key_state === 'OUT'
      ? html`
    <p class="warning">${say(loan.is_code ? 'lending.with-code' : 'lending.with-key')}</p>`
      : nothing
  }`,
      {
        text: say('lending.give-back-now'),
        said: say('lending.said-ended', textValues(loan)),
        send: () => post(loan, 'end', { at_desk: true }),
      },
    ),
  );

/** @param {Loan} loan */
const openEndDialog = (loan) =>
  showDialog(() =>
    form(
      say('lending.end'),
      html`
  ${loanSummary(loan)}${endingNote(loan)}
  ${loan.key_state === 'OUT' ? html`<p>${say('lending.key-stays-out')}</p>` : nothing}
  ${
    loan.allocation_id
      ? publicReasonField()
      : field(say('staff.reason'), 'reason', '', { isNeeded: true, hint: say('staff.reason-hint') })
  }`,
      {
        text: say('lending.end'),
        said: say('lending.said-ended', textValues(loan)),
        send: (values) => post(loan, 'end', { reason: values.reason }),
      },
    ),
  );
