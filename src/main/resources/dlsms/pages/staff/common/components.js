/** UI components shared by the staff pages. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { saveFile } from '../../shared/base/save-file.js';
import { libraryNow, parseTime } from '../../shared/base/times.js';
import { locale, say } from '../../shared/base/words.js';
import { isClosed, overlaps } from '../../shared/domain/availability.js';
import { keepDigits, toCsv } from './csv.js';
import { areaName, attempt, dismissDialog, desk, seatName, branchSeats } from './desk.js';
import * as feedback from './feedback.js';

/** @typedef {import('./desk.js').Drawn} Drawn */

/** @param {Event} event */
export const inputValue = (event) => /** @type {HTMLInputElement} */ (event.target).value;

/**
 * Returns a form's values by field name. A checked box has the value `on`.
 * @param {HTMLFormElement} formElement
 * @returns {Record<string, string>}
 */
export const formValues = (formElement) =>
  Object.fromEntries(
    [...new FormData(formElement)].map(([name, text]) => [name, typeof text === 'string' ? text.trim() : '']),
  );

/**
 * Returns the values of a submitted form, and prevents the browser's default submission.
 * @param {Event} event
 */
export function submittedValues(event) {
  event.preventDefault();
  return formValues(/** @type {HTMLFormElement} */ (event.target));
}

/**
 * Renders the links to the parts of a page.
 * @param {string} label
 * @param {readonly (readonly [string, import('../../shared/base/words.js').Text])[]} links the address and the title of
 *     each part
 * @param {string} currentAddress the address of the visible part
 */
export const tabs = (label, links, currentAddress) => html`
  <nav class="tabs no-print" aria-label=${label}>${links.map(
    ([address, title]) => html`
    <a href=${address} aria-current=${address === currentAddress ? 'true' : nothing}>${say(title)}</a>`,
  )}</nav>`;

/** Renders the button that submits a page's form. @param {string} formId */
export const saveButton = (formId, isDisabled = false) =>
  html`<button class="main" form=${formId} ?disabled=${isDisabled}>${say('staff.save')}</button>`;

export const errorAlert = () =>
  feedback.problem ? html`<p class="alert" role="alert">${feedback.problem}</p>` : nothing;

export const mailOffNotice = () => html`<p class="warning mail-off">${say('staff.mail-off')}</p>`;

/**
 * Renders a dialog's form, with the submit button last.
 * @param {string} title
 * @param {Drawn | Drawn[]} content
 * @param {{text: string, send: (values: Record<string, string>) => Promise<void>, said?: string,
 *     alternative?: {text: string, act: () => void}}} [submitAction] an alternative's button stands before its own
 * @param {Drawn} [extraButtons] additional buttons
 */
export const form = (title, content, submitAction, extraButtons) => html`
  <form class="sheet" @submit=${(/** @type {SubmitEvent} */ event) => {
    const values = submittedValues(event);
    return submitAction && attempt(() => submitAction.send(values), submitAction.said);
  }}>
    <header class="row"><h2 class="grow" id="dialog-title">${title}</h2>
      <button type="button" class="quiet close" aria-label=${say(
        'staff.close',
      )} @click=${dismissDialog}>✕</button></header>
    ${errorAlert()}
    ${content}
    <footer class="row">${extraButtons ?? nothing}<span class="grow"></span>
      ${
        submitAction?.alternative
          ? html`<button type="button" @click=${submitAction.alternative.act}>${submitAction.alternative.text}</button>`
          : nothing
      }
      ${submitAction ? html`<button class="main">${submitAction.text}</button>` : nothing}</footer>
  </form>`;

/**
 * @param {string} label
 * @param {string} name
 * @param {string | number | undefined} [text]
 * @param {{type?: string, isNeeded?: boolean, max?: number, hint?: string, least?: number | string,
 *     most?: number | string, focus?: boolean}} [options]
 */
export const field = (label, name, text = '', options = {}) => html`
  <label class="field">${label}
    <input name=${name} type=${options.type ?? 'text'} .value=${String(text)} ?required=${options.isNeeded}
      maxlength=${options.max ?? 200} placeholder=${options.hint ?? nothing} min=${options.least ?? nothing}
      max=${options.most ?? nothing} autocomplete="off" ?autofocus=${options.focus}></label>`;

const searchResultsMax = 8;

/**
 * @param {string} text a card number, an ID or a name
 * @returns {Promise<import('./desk.js').User[]>}
 */
export const findPeople = async (text) =>
  (await ask(`/v1/users?page_size=${searchResultsMax}&query=${encodeURIComponent(text)}`)).users;

/** Returns a hint if `findPeople` may have left out matches. @param {unknown[]} people */
export const moreMatchesHint = (people) =>
  people.length < searchResultsMax
    ? ''
    : say('today.found-first', { number: searchResultsMax, count: searchResultsMax });

/** @param {string} label @param {string} name @param {boolean} [isOn] @param {(event: Event) => void} [changed] */
export const checkbox = (label, name, isOn, changed) => html`
  <label class="box"><input type="checkbox" name=${name} .checked=${Boolean(isOn)} @change=${changed ?? nothing}>
    ${label}</label>`;

/**
 * @param {string} label
 * @param {string} name
 * @param {{id: string | number, text: string, lang?: string}[]} choices
 * @param {string | number} [chosen]
 * @param {(event: Event) => void} [changed]
 */
export const select = (label, name, choices, chosen, changed) => html`
  <label class="field">${label}
    <select name=${name} @change=${changed ?? nothing}>${choices.map(
      (each) => html`
      <option value=${each.id} lang=${each.lang ?? nothing} ?selected=${String(each.id) === String(chosen)}
        >${each.text}</option>`,
    )}
    </select></label>`;

export const areaChoices = () => desk.areas.map((each) => ({ id: each.id ?? '', text: each.name || each.id || '' }));

/**
 * Returns why a seat can't be reserved for a period, judging by its listed upcoming reservations and closures.
 * @param {import('./desk.js').Seat} seat @param {Date} from @param {Date} until
 * @returns {string} empty if the seat is free
 */
export function unavailableReason(seat, from, until) {
  const closures = seat.taken.filter((each) => each.closed);
  const inOneMinute = new Date(+libraryNow() + 60_000);
  const isClosedIndefinitely = isClosed(seat) && !closures.some((each) => overlaps(each, libraryNow(), inOneMinute));
  if (isClosedIndefinitely || closures.some((each) => overlaps(each, from, until))) {
    return say('today.key-closed');
  }
  return [...seat.taken, ...seat.lent_periods].some((each) => overlaps(each, from, until))
    ? say('staff.taken-then')
    : '';
}

/**
 * Returns a note if the period lies in a turnover, which staff may override.
 * @param {import('./desk.js').Seat} seat @param {Date} from @param {Date} until
 */
export const turnoverWarning = (seat, from, until) =>
  seat.turnovers?.some((each) => overlaps(each, from, until)) ? say('staff.in-turnover') : '';

/**
 * Returns a warning that the seat may be taken if its availability is not known up to `until`. The API lists a seat's
 * reservations only up to `more_taken_from`.
 * @param {import('./desk.js').Seat} seat @param {Date} until
 */
export const unknownPeriodWarning = ({ more_taken_from: from }, until) =>
  from && parseTime(from) < until ? say('staff.maybe-taken') : '';

/** @param {(seat: import('./desk.js').Seat) => boolean} predicate */
export const seatChoices = (predicate) =>
  branchSeats()
    .filter(predicate)
    .map((seat) => ({ id: seat.id, text: `${seatName(seat)} · ${areaName(seat.area)}` }));

/** Renders the reason field. Its hint says whether the reason is shown to the affected user or only audit-logged. */
export const reasonField = (hint = say('staff.reason-hint')) => field(say('staff.reason'), 'reason', '', { hint });

/** The CSV cell separator. In locales that use a decimal comma, spreadsheet programs expect a semicolon. */
const csvSeparator = (0.5).toLocaleString(locale).includes(',') ? ';' : ',';

/**
 * Saves a table as a CSV file. A byte order mark tells spreadsheets that the CSV is UTF-8.
 * @param {string} name
 * @param {string[][]} rows
 */
export function saveTable(name, rows) {
  const cells = rows.map((row) => row.map(keepDigits));
  saveFile(name, new Blob([`\uFEFF${toCsv(cells, csvSeparator)}`], { type: 'text/csv' }));
}

/**
 * Returns a file's content in Base64, as the API expects it.
 * @param {Blob} file
 * @returns {Promise<string>}
 */
export const toBase64 = (file) =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).replace(/^[^,]*,/, ''));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(file);
  });
