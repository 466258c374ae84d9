/** Links to the manual, which every node serves. */

import { html } from '../../lib/lit-html.js';

/**
 * Renders a link to the manual. It opens in a new tab, so that the reader can follow the steps and loses no input.
 * @param {string} path a path such as docs/runbook.md#health-checks
 * @param {unknown} text
 * @param {string} [className]
 */
export function helpLink(path, text, className = '') {
  const address = path.replace('docs', '/help').replace('.md', '');
  return html`<a class=${className} href=${address} hreflang="en" target="_blank">${text}</a>`;
}
