/** A row of the account page. */

import { html } from '../../lib/lit-html.js';

/**
 * Renders a setting's name and current value. A tap opens its controls below.
 * @param {{name: string, title: unknown, value?: unknown, onToggle?: (event: Event) => void}} row
 * @param {unknown} controls
 */
export const setting = ({ name, title, value, onToggle }, controls) => html`
  <details class=${name} @toggle=${onToggle}>
    <summary class="entry"><span>${title}</span><small>${value}</small></summary>
    <div>${controls}</div></details>`;
