/** The rows of "My seats". A row opens its card in a sheet. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatClock, formatEnd, formatShortDay, parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { show } from '../state/render.js';
import * as selection from '../state/selection.js';

/** @param {string} name */
export function toggleCard(name) {
  selection.toggleCard(name);
  show();
}

/**
 * Lifts an open card into a sheet. The sheet closes on a tap beside it, and when the focus leaves it.
 * @param {string} name @param {unknown} card
 */
export function inSheetIfOpen(name, card) {
  const isOpen = selection.openCard === name;
  const closeIf = (/** @type {unknown} */ isOutside) => isOutside && selection.openCard === name && toggleCard(name);
  const onFocusOut = (/** @type {FocusEvent} */ { relatedTarget }) =>
    closeIf(/** @type {Element | null} */ (relatedTarget)?.matches('main :not(.lifted *, [aria-expanded=true])'));
  return html`<div class=${isOpen ? 'lifted' : ''} @focusout=${onFocusOut}
    @click=${(/** @type {Event} */ event) => closeIf(event.target === event.currentTarget)}>${card}
    ${
      isOpen
        ? html`<button class="dismiss" aria-label=${say('seats.close')} @click=${() => toggleCard(name)}>✕</button>`
        : nothing
    }</div>`;
}

/** Lets a date wrap only after its first word, which is usually the weekday. @param {string} date */
const withOneBreak = (date) => date.replace(/ /g, '\u00a0').replace('\u00a0', ' ');

/**
 * @param {string} name
 * @param {{start?: string, end?: string, title: string, details: unknown[], card: unknown, toggle?: () => void}} entry
 */
export function entryRow(name, { start, end, title, details, card, toggle = () => toggleCard(name) }) {
  const from = parseTime(start);
  const isOpen = selection.openCard === name;
  return html`
    <li><button class="entry" aria-expanded=${isOpen} @click=${toggle}>
      ${start ? html`<small class="date">${withOneBreak(formatShortDay(from))}</small>` : nothing}
      <span class="grow"><b>${end ? `${formatClock(from)} – ${formatEnd(parseTime(end), from)} · ` : ''}${title}</b>
        <small>${details.filter(Boolean).join(' · ')}</small></span></button>
      ${isOpen ? inSheetIfOpen(name, card) : nothing}</li>`;
}

/** @param {import('../../shared/base/words.js').Text} title @param {unknown[]} rows */
export const rowList = (title, rows) =>
  rows.length ? html`<h2>${say(title)}</h2><ul class="plain entry-list">${rows}</ul>` : nothing;
