/** The fields for one day's opening periods. A day can have several periods, in any order. */

import { html } from '../../lib/lit-html.js';
import { say } from '../../shared/base/words.js';
import { inputValue } from '../common/components.js';
import { show } from '../common/desk.js';

/** @typedef {{opens: string, closes: string}} Span */

/**
 * Converts 24:00 to 00:00, because time fields don't accept 24:00.
 * @param {string | undefined} text
 */
const toFieldTime = (text) => (text === '24:00' ? '00:00' : (text ?? ''));

/** @param {{opens?: string, closes?: string}} open @returns {Span} */
export const toSpan = (open) => ({ opens: toFieldTime(open.opens), closes: toFieldTime(open.closes) });

/**
 * @param {Span[]} spans modified in place
 * @param {string} day the day's name, for screen readers
 */
export const spanFields = (spans, day) =>
  spans.map(
    (each) => html`
  <span class="span">${field(each, 'opens', day)} – ${field(each, 'closes', day)}
    <button type="button" class="quiet" aria-label="${day}: ${say('staff.remove-time')}"
      value="${each.opens}-${each.closes}"
      @click=${() => {
        spans.splice(spans.indexOf(each), 1);
        show();
      }}>✕</button></span>`,
  );

/** @param {Span} each @param {'opens' | 'closes'} name @param {string} day */
const field = (each, name, day) => html`
  <input type="time" required .value=${each[name]} aria-label="${day}: ${say(`staff.${name}`)}"
    @change=${(/** @type {Event} */ event) => {
      each[name] = inputValue(event);
    }}>`;

/** @param {string} day @param {() => void} add */
export const addButton = (day, add) => html`
  <button type="button" class="quiet" aria-label="${day}: ${say('staff.add-time')}"
    @click=${() => {
      add();
      show();
    }}>+</button>`;
