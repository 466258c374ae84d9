/** The rows of "My seats". A row opens its card in a sheet. */

import { html, nothing } from '../../lib/lit-html.js';
import {
  daysUntil,
  formatClock,
  formatDatePart,
  formatEnd,
  formatShortDay,
  isoDate,
  parseTime,
} from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { withWholePeriods } from '../../shared/ui/periods.js';
import * as feedback from '../state/feedback.js';
import { show } from '../state/render.js';
import * as selection from '../state/selection.js';

/** @param {string} name */
export function toggleCard(name) {
  selection.toggleCard(name);
  feedback.clearNotice(); // it was about another action
  show();
}

/**
 * Renders a card in a sheet while it is open. The sheet closes on a tap beside it, and when the focus leaves it.
 * @param {string} name @param {() => unknown} card
 */
export function sheetIfOpen(name, card) {
  const closeIf = (/** @type {unknown} */ isOutside) => isOutside && selection.openCard === name && toggleCard(name);
  const onFocusOut = (/** @type {FocusEvent} */ { relatedTarget }) =>
    closeIf(/** @type {Element | null} */ (relatedTarget)?.matches('#app :not(.lifted *, [aria-expanded=true])'));
  return selection.openCard === name
    ? html`<div class="lifted" @focusout=${onFocusOut}
    @click=${(/** @type {Event} */ event) => closeIf(event.target === event.currentTarget)}>${card()}
    <button class="dismiss" aria-label=${say('seats.close')} @click=${() => toggleCard(name)}>✕</button></div>`
    : nothing;
}

/** Renders a day's number below its weekday, or below its month if it is a week or more away. @param {Date} day */
const dateBadge = (day) => html`
  <span class="date" role="img" aria-label=${formatShortDay(day)}>
    <small>${formatDatePart(day, daysUntil(day) < 7 ? 'weekday' : 'month')}</small>
    ${Number(isoDate(day).slice(8))}</span>`;

/**
 * @param {string} name
 * @param {{start?: string, end?: string, title: string, details: unknown[], card: () => unknown, toggle?: () => void}}
 *     entry
 */
export function entryRow(name, { start, end, title, details, card, toggle = () => toggleCard(name) }) {
  const from = parseTime(start);
  const times = end ? `${formatClock(from)} – ${formatEnd(parseTime(end), from)} · ` : '';
  return html`
    <li><button class="entry" aria-expanded=${selection.openCard === name} @click=${toggle}>
      ${start ? dateBadge(from) : nothing}
      <span class="grow"><b>${withWholePeriods(times)}<span class="whole">${title}</span></b>
        <small>${details.filter(Boolean).join(' · ')}</small></span></button>
      ${sheetIfOpen(name, card)}</li>`;
}

/** @param {import('../../shared/base/words.js').Text} title @param {unknown[]} rows */
export const rowList = (title, rows) =>
  rows.length ? html`<h2>${say(title)}</h2><ul class="plain entry-list">${rows}</ul>` : nothing;
