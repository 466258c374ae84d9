/** Shows what an import would do: its problems, the rows that staff should review, and the changes. */

import { html, nothing } from '../../lib/lit-html.js';
import { sayCount, say } from '../../shared/base/words.js';
import { effectsText, effectsView } from '../common/change-preview.js';
import { saveTable } from '../common/components.js';
import { ruleLabel } from '../common/rule-catalogue.js';
import { allowedValues, columnTitle, isBooleanColumn } from './mapping.js';
import { importSummary } from './recent.js';

/** @typedef {import('../common/desk.js').Schemas['ImportReport']} ImportReport */
/** @typedef {{row?: number, title?: string, effect: string, details?: string}} Line */

const rowsShownMax = 200;

/** The title of the column that gives the reason in a file of skipped rows. */
export const reasonTitle = 'import_problem';

/** @param {ImportReport} report */
export const effectsOf = (report) => ({ ...report, lost_count: report.displaced_reservation_count });

/** @param {ImportReport} report */
export const importOverview = (report) => html`
  <p><b>${importSummary(report)}</b> <span class="small">${report.format}</span></p>
  ${ignoredColumnsNote(report.ignored_columns?.filter((title) => title !== reasonTitle))}
  ${effectsText(effectsOf(report)) ? effectsView(effectsOf(report)) : nothing}
  ${report.nameless ? html`<p>${sayCount('transfer.nameless', report.nameless)}</p>` : nothing}
  ${
    report.ended_password_count
      ? html`<p class="warning">${sayCount('transfer.ended-passwords', report.ended_password_count)}</p>`
      : nothing
  }
  ${report.problem_count ? problemList(report) : nothing}`;

/** @param {string[]} [titles] */
const ignoredColumnsNote = (titles) =>
  titles?.length ? html`<p class="small">${say('staff.ignored', { columns: titles.join(', ') })}</p>` : nothing;

/** @param {string} kind @param {ImportReport} report */
export const changeList = (kind, { rows = [] }) =>
  table(
    'changes',
    say('staff.preview'),
    rows
      .filter((each) => each.change !== 'MISSING')
      .map((each) => ({
        ...each,
        effect: say(each.change === 'ADDED' ? 'staff.new' : 'staff.changed'),
        details: describeRow(kind, each),
      })),
  );

/**
 * Describes a row's values with the names that the other pages use.
 * @param {string} kind @param {import('../common/desk.js').Schemas['ImportedRow']} row
 */
function describeRow(kind, { change, fields = [], remark = '', details: text = '' }) {
  const descriptions = fields
    .filter(({ name = '', new_value: newValue }) => change === 'CHANGED' || newValue !== 'no' || !isBooleanColumn(name))
    .map(({ name = '', old_value: oldValue = '', new_value: newValue = '' }) => {
      const isRule = kind === 'bookingRules' && name !== 'explanation';
      const choices = allowedValues(kind, isRule ? 'active' : name); // a rule may be yes or no
      const formatValue = (/** @type {string} */ value) =>
        choices.find((each) => each.id === value)?.text ?? (value || '–');
      const oldValuePrefix = change === 'CHANGED' ? `${formatValue(oldValue)} → ` : '';
      return `${isRule ? ruleLabel(name) : columnTitle(name)}: ${oldValuePrefix}${formatValue(newValue)}`;
    });
  return fields.length ? remark + descriptions.join(', ') : text;
}

/** @param {ImportReport} report @param {() => void} download */
export function skippedList({ skipped_rows: rows = [], skipped_count: total = 0 }, download) {
  const title = sayCount('transfer.skipped', total);
  return html`
    <div class="row review"><h3 class="grow">${title}</h3>
      <button type="button" name="save-skipped" @click=${download}>${say('transfer.save-skipped')}</button></div>
    <p class="small">${say('transfer.skipped-how')}</p>
    ${table(
      'skipped',
      title,
      rows.map(({ row, column = '', text }) => ({ row, title: columnTitle(column), effect: '', details: text })),
    )}`;
}

/** @param {string} kind @param {ImportReport} report */
export const conflictList = (kind, { conflicts = [], conflict_count: total = 0 }) =>
  reviewList(
    'conflicts',
    sayCount(['reservations', 'loans'].includes(kind) ? 'transfer.conflicts' : 'transfer.warnings', total),
    conflicts.map((each) => ({
      ...each,
      effect: each.row ? say(each.left_out ? 'transfer.left-out' : 'transfer.included') : '',
      details: each.text,
    })),
  );

/** @param {string} kind @param {ImportReport} report */
export const missingList = (kind, { rows = [], missing = 0 }) =>
  reviewList(
    'missing',
    sayCount('transfer.missing', missing),
    rows
      .filter((each) => each.change === 'MISSING')
      .map((each) => ({ ...each, effect: '', details: describeRow(kind, each) })),
  );

/** @param {string} name @param {string} title @param {Line[]} lines */
function reviewList(name, title, lines) {
  const saveList = () =>
    saveTable(`${name}.csv`, [
      ['row', 'entry', 'effect', 'details'],
      ...lines.map((each) => [String(each.row || ''), each.title ?? '', each.effect, each.details ?? '']),
    ]);
  return html`
    <div class="row review"><h3 class="grow">${title}</h3>
      <button type="button" @click=${saveList}>${say('transfer.save-list')}</button></div>
    ${table(name, title, lines)}`;
}

/**
 * Lists each row once, with all of its problems.
 * @param {ImportReport} report
 */
function problemList(report) {
  const { problems = [], problem_row_count: rowCount = 0 } = report;
  const rows = [...new Set(problems.map((each) => each.row))].slice(0, rowsShownMax);
  const describe = (/** @type {number | undefined} */ row) =>
    problems
      .filter((each) => each.row === row)
      .map(({ column, text }) => (column ? `${columnTitle(column)}: ${text}` : text))
      .join('; ');
  const heading = rowCount ? sayCount('staff.wrong', rowCount) : say('staff.wrong-file');
  return html`
  <div class="alert" role="alert"><b>${lacksColumns(report) ? say('staff.wrong-columns') : heading}</b>
    <ul class="hit">${rows.map((row) => html`<li>${row ? say('staff.row', { row }) : ''} ${describe(row)}</li>`)}</ul>
  </div>`;
}

/**
 * Whether any problem is caused by a column that has not been mapped yet.
 * @param {ImportReport} report
 */
function lacksColumns({ columns: fileColumns = [], known_columns: names = [], problems = [] }) {
  const unmappedTitles = fileColumns.filter((each) => !each.name).map((each) => each.title);
  const missing = names.filter((name) => fileColumns.every((each) => each.name !== name));
  return (
    unmappedTitles.length > 0
    && problems.some((each) => !each.row || [...unmappedTitles, ...missing].includes(each.column ?? ''))
  );
}

/**
 * Translates the API's English title "all seats".
 * @param {string} [title]
 */
const localPlaceTitle = (title) => (title === 'all seats' ? say('staff.all-libraries') : title);

/** @param {string} name @param {string} label @param {Line[]} lines */
const table = (name, label, lines) =>
  lines.length
    ? html`
  <div class="sheets preview" data-list=${name} tabindex="0" role="region" aria-label=${label}>
    <table class="table"><thead><tr><th scope="col">${say('staff.row-title')}</th>
      <th scope="col">${say('staff.what')}</th></tr></thead>
      <tbody>${lines.slice(0, rowsShownMax).map(
        (each) => html`<tr><td class="number">${each.row || '–'}</td>
        <td><b>${localPlaceTitle(each.title)}</b> <small>${each.effect}</small><br>${each.details}</td></tr>`,
      )}</tbody>
    </table></div>`
    : nothing;
