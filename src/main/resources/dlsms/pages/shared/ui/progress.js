/** The notice that slow work is under way. It floats above the page or the dialog, and is read out once. */

import { html, nothing, render } from '../../lib/lit-html.js';
import { locale, say, sayCount } from '../base/words.js';

const tickMillis = 250;

/** The notice is added after this many ticks, and filled a tick later, because screen readers only read changes. */
const delayTicks = 2;

/** @type {Set<{ticks: number, isShown: () => boolean}>} */
const tasks = new Set();

/** @type {import('../../lib/lit-html.js').TemplateResult | undefined} how far the work has got, if that is known */
let step;

/** @type {HTMLElement | undefined} */
let notice;

/**
 * Runs `work`, and shows the notice if it takes almost a second.
 * @template T
 * @param {() => Promise<T>} work
 * @param {() => boolean} [isShown] whether the view that waits for the work is still open
 */
export async function withProgress(work, isShown = () => true) {
  const task = { ticks: 0, isShown };
  tasks.add(task);
  const timer = setInterval(() => {
    task.ticks += 1;
    update();
  }, tickMillis);
  try {
    return await work();
  } finally {
    clearInterval(timer);
    tasks.delete(task);
    step = tasks.size > 0 ? step : undefined;
    update();
  }
}

/** Replaces the notice's indeterminate bar. @param {import('../../lib/lit-html.js').TemplateResult} view */
export function reportStep(view) {
  step = view;
}

/** Shows staff how many rows have been loaded. @param {number} count @param {number} [total] */
export function reportRows(count, total) {
  const text = total
    ? sayCount('staff.rows-loaded-of', total, { done: count.toLocaleString(locale) })
    : sayCount('staff.rows-loaded', count);
  reportStep(html`
    <label class="field">${text}
      <progress max=${total || 1} value=${total ? count : nothing}></progress></label>`);
}

function update() {
  const isDue = [...tasks].some((each) => each.ticks >= delayTicks && each.isShown());
  // While a request asks for a password or for consent, the work waits for the user.
  if (!isDue || document.querySelector('dialog.terms')) {
    notice?.remove();
    notice = undefined;
    return;
  }
  // A dialog covers everything outside it, and hides that from screen readers.
  const parent = document.querySelector('dialog[open]') ?? document.body;
  if (notice?.parentNode === parent) {
    const bar = step ?? html`<progress aria-hidden="true"></progress>`;
    render(html`<div class="card"><p>${say('slow')}</p><div aria-live="off">${bar}</div></div>`, notice);
  } else {
    notice?.remove();
    notice = Object.assign(document.createElement('div'), { className: 'progress-notice no-print' });
    notice.setAttribute('role', 'status');
    parent.append(notice);
  }
}
