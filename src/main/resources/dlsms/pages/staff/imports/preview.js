/** Shows what an import would do: its problems, the rows that staff should review, and the changes. */

import { html, nothing } from '../../lib/lit-html.js';
import { count, say } from '../../words.js';
import { save } from '../parts.js';
import { summary } from './recent.js';

/** @typedef {import('../desk.js').Schemas['ImportReport']} ImportReport */
/** @typedef {{row?: number, title?: string, effect: string, details?: string}} Line */

const rowsShownMax = 200;

/** @param {ImportReport} report */
export const overview = (report) => html`
  <p><b>${summary(report)}</b> <span class="small">${report.format}</span></p>
  ${report.ignored_columns?.length ? html`
    <p class="small">${say('staff.ignored', { columns: report.ignored_columns.join(', ') })}</p>` : nothing}
  ${report.nameless ? html`<p>${count('transfer.nameless', report.nameless)}</p>` : nothing}
  ${report.problem_count ? problemList(report) : nothing}
  ${table('changes', say('staff.preview'), (report.rows ?? []).filter((each) => each.change !== 'MISSING')
    .map((each) => ({ ...each, effect: say(each.change === 'ADDED' ? 'staff.new' : 'staff.changed') })))}`;

/** @param {ImportReport} report */
export const conflictList = ({ conflicts = [], conflict_count: total = 0 }) =>
  reviewList('conflicts', count('transfer.conflicts', total), conflicts.map((each) => (
    { ...each, effect: say(each.left_out ? 'transfer.left-out' : 'transfer.included'), details: each.text })));

/** @param {ImportReport} report */
export const missingList = ({ rows = [], missing = 0 }) => reviewList('missing', count('transfer.missing', missing),
  rows.filter((each) => each.change === 'MISSING').map((each) => ({ ...each, effect: '' })));

/** @param {string} name @param {string} title @param {Line[]} lines */
function reviewList(name, title, lines) {
  const saveList = () => save(`${name}.xlsx`, [['row', 'entry', 'effect', 'details'],
    ...lines.map((each) => [String(each.row || ''), each.title ?? '', each.effect, each.details ?? ''])]);
  return html`
    <div class="row review"><h3 class="grow">${title}</h3>
      <button type="button" @click=${saveList}>${say('transfer.save-list')}</button></div>
    ${table(name, title, lines)}`;
}

/** @param {ImportReport} report */
const problemList = (report) => html`
  <div class="alert" role="alert"><b>${lacksColumns(report) ? say('staff.wrong-columns')
    : count('staff.wrong', report.problem_count ?? 0)}</b>
    <ul class="hit">${report.problems?.slice(0, rowsShownMax).map((each) => html`<li>
      ${each.row ? say('staff.row', { row: each.row }) : ''}
      ${each.text?.includes(each.column ?? '') ? '' : each.column} ${each.text}</li>`)}</ul></div>`;

/**
 * Whether any problem is caused by a column that has not been mapped yet.
 * @param {ImportReport} report
 */
function lacksColumns({ columns: found = [], known_columns: names = [], problems = [] }) {
  const unknown = found.filter((each) => !each.name).map((each) => each.title);
  const missing = names.filter((name) => found.every((each) => each.name !== name));
  return unknown.length > 0
    && problems.some((each) => !each.row || [...unknown, ...missing].includes(each.column ?? ''));
}

/**
 * Translates the API's English title "all seats".
 * @param {string} [title]
 */
const place = (title) => (title === 'all seats' ? say('staff.all-libraries') : title);

/** @param {string} name @param {string} label @param {Line[]} lines */
const table = (name, label, lines) => (lines.length ? html`
  <div class="sheets preview" data-list=${name} tabindex="0" role="region" aria-label=${label}>
    <table class="table"><thead><tr><th scope="col">${say('staff.row-title')}</th>
      <th scope="col">${say('staff.what')}</th></tr></thead>
      <tbody>${lines.slice(0, rowsShownMax).map((each) => html`<tr><td class="number">${each.row || '–'}</td>
        <td><b>${place(each.title)}</b> <small>${each.effect}</small><br>${each.details}</td></tr>`)}</tbody>
    </table></div>` : nothing);
