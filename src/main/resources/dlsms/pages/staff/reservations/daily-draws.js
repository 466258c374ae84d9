/** Shows how many users entered the branch's daily draws, and which preference they got. */

import { html } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatDate, parseTime, formatTimeOrDate } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { desk, branchPath } from '../common/desk.js';

/** @typedef {import('dlsms/api').components['schemas']['DailyDraw']} Draw */

const columns = /** @type {const} */ (['seats', 'entries', 'first', 'second', 'other', 'none']);

/** @returns {Promise<Draw[]>} */
export const loadDraws = async () => (await ask(`${branchPath(desk.branch)}/draws`)).draws;

/** @param {Draw} draw */
function row(draw) {
  const [first = 0, second = 0, ...others] = draw.winners;
  const results = [first, second, others.reduce((sum, each) => sum + each, 0), draw.without_seat];
  const figures = [draw.seats, draw.entries, ...(results.some(Boolean) ? results : results.map(() => '–'))];
  return html`<tr><td><b>${formatDate(draw.date)}</b></td><td>${
    draw.draw_time ? formatTimeOrDate(parseTime(draw.draw_time)) : '–'
  }</td>
    ${figures.map((each) => html`<td class="number">${each}</td>`)}</tr>`;
}

/** @param {Draw[]} draws */
export const dailyDrawsSection = (draws) => html`
  <h2>${say('staff.draws')}</h2>
  <div class="sheets draws" tabindex="0" role="region" aria-label=${say('staff.draws')}><table class="table">
    <thead><tr><th scope="col">${say('when.day')}</th><th scope="col">${say('staff.draws-time')}</th>
      ${columns.map((each) => html`<th scope="col" class="number">${say(`staff.draws-${each}`)}</th>`)}</tr></thead>
    <tbody>${draws.map(row)}</tbody>
  </table></div>
  <h2>${say('staff.draws-waitlist')}</h2>`;
