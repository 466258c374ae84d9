/** The fields for the opening times of one day. There can be several, in any order. */

import { html } from '../../lib/lit-html.js';
import { say } from '../../words.js';
import { show } from '../desk.js';
import { value } from '../parts.js';

/** @typedef {{opens: string, closes: string}} Span */

/** Input fields for times don't accept 24:00. @param {string | undefined} text */
const inField = (text) => (text === '24:00' ? '00:00' : text ?? '');

/** @param {{opens?: string, closes?: string}} open @returns {Span} */
export const span = (open) => ({ opens: inField(open.opens), closes: inField(open.closes) });

/** @param {Span[]} spans are changed @param {string} day for screen readers */
export const spanFields = (spans, day) => spans.map((each) => html`
  <span class="span">${field(each, 'opens', day)} – ${field(each, 'closes', day)}
    <button type="button" class="quiet" aria-label="${day}: ${say('staff.remove-time')}"
      value="${each.opens}-${each.closes}"
      @click=${() => { spans.splice(spans.indexOf(each), 1); show(); }}>✕</button></span>`);

/** @param {Span} each @param {'opens' | 'closes'} name @param {string} day */
const field = (each, name, day) => html`
  <input type="time" required .value=${each[name]} aria-label="${day}: ${say(`staff.${name}`)}"
    @change=${(/** @type {Event} */ event) => { each[name] = value(event); }}>`;

/** @param {string} day @param {() => void} add */
export const addButton = (day, add) => html`
  <button type="button" class="quiet" aria-label="${day}: ${say('staff.add-time')}"
    @click=${() => { add(); show(); }}>+</button>`;
