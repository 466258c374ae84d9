/** The dialog for importing a spreadsheet. It previews the result and any invalid rows first. */

import { html, nothing } from '../../lib/lit-html.js';
import { key } from '../../api.js';
import { count, say } from '../../words.js';
import { attempt, close, desk, open, refreshBranches, show, worksEverywhere } from '../desk.js';
import { box, form } from '../parts.js';
import { mappingChoices, mappingFields, noMapping } from './mapping.js';
import { recentImports, recordEnd, recordStart, summary } from './recent.js';
import { progressBar, readTable, upload } from './upload.js';
import { proposedZone, setUpNewBranches, zoneField } from '../settings/time-zone.js';

/** @typedef {import('../desk.js').Schemas['ImportReport']} ImportReport */
/** @typedef {'users' | 'seats' | 'openingHours'} Kind */

const rowsShownMax = 200;

/**
 * @param {Kind} kind
 * @param {(report: Pick<ImportReport, 'new_accounts'>) => void} done receives the codes of new users
 */
export function importTable(kind, done) {
  let file = '';
  let fileName = '';
  /** Every attempt to import the chosen file has this id, so that the last one returns all codes. */
  let importId = '';
  /** @type {ImportReport | undefined} */
  let report;
  let mapping = noMapping;
  /** The mapping with which the report was made. */
  let reportMapping = mapping;
  /** Whether to cancel reservations that conflict with new closures. Otherwise they block the import. */
  let cancels = false;
  /** The time zone to propose, if the file may create branches. */
  let zone = '';
  const recent = recentImports(kind, (accounts) => {
    close();
    done({ new_accounts: accounts });
  });
  /** @param {boolean} isTrial @param {string} [id] */
  const send = (isTrial, id) =>
    upload(`/v1/${kind}:import`, {
      file, validate_only: isTrial, cancel_reservations: cancels, ...mappingFields(mapping) }, id);
  const chosen = (/** @type {Event} */ event) => attempt(async () => {
    const input = /** @type {HTMLInputElement} */ (event.target);
    report = undefined;
    mapping = noMapping;
    reportMapping = mapping;
    show(); // removes the controls of the previous file
    cancels = false;
    if (input.files?.[0]) {
      importId = key();
      fileName = input.files[0].name;
      file = await readTable(input.files[0]);
      zone = kind === 'seats' && worksEverywhere() ? await proposedZone() : '';
      report = await send(true);
    }
  });
  const updatePreview = async () => {
    while (report && reportMapping !== mapping) { // staff may go on choosing during a preview
      const sent = mapping;
      report = await send(true);
      reportMapping = sent;
    }
  };
  /** @type {import('./mapping.js').Change} */
  const changeMapping = (edit) => {
    const changed = { ...mapping, ...edit(mapping) };
    if (JSON.stringify(changed) !== JSON.stringify(mapping)) {
      mapping = changed;
    }
    return reportMapping !== mapping && attempt(updatePreview);
  };
  const chooseCancels = (/** @type {Event} */ event) => {
    const { checked } = /** @type {HTMLInputElement} */ (event.target);
    return attempt(async () => {
      cancels = checked;
      report = await send(true);
    });
  };
  const view = (/** @type {typeof mapping} */ shownMapping) => form(say(`staff.import-${kind}`), html`
    <p>${say(`staff.import-${kind}-how`)}</p>
    <label class="field">${say('staff.file')}
      <input type="file" id="table" accept=".xlsx,.csv,.txt" required @change=${chosen}></label>
    ${file ? progressBar() : recent()}
    ${report ? mappingChoices(kind, report, mapping, changeMapping) : nothing}
    ${report ? preview(report) : nothing}
    ${zone && report?.added ? zoneField(zone, { label: say('zone.of-new') }) : nothing}
    ${kind === 'openingHours' && report
      ? box(say('staff.cancel-those'), 'cancel_reservations', cancels, chooseCancels) : nothing}`,
  report && !report.problem_count && hasWork(report) ? {
    text: say('staff.import'),
    send: async (values) => {
      if (shownMapping !== mapping) { // staff have not yet seen what this would import
        await updatePreview();
        return;
      }
      if (zone) {
        await refreshBranches(); // a branch that a colleague has added must not count as new
      }
      const previewed = report;
      recordStart(kind, importId, fileName);
      const made = await send(false, importId);
      if (!made?.done) {
        report = made;
        show();
        return;
      }
      // After a retry on another node, the report covers only the rows that were left.
      const whole = previewed && made.unchanged > (previewed.unchanged ?? 0) ? previewed : made;
      recordEnd(kind, importId, whole);
      desk.said = summary(whole);
      if (kind === 'seats') {
        await setUpNewBranches(values.time_zone);
      } else {
        close();
      }
      done(made);
    },
  } : undefined);
  open(() => view(reportMapping));
}

/** @param {ImportReport} report */
const hasWork = (report) => Boolean(report.added || report.changed);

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

/** @param {ImportReport} report */
function preview(report) {
  const problems = report.problems ?? [];
  const rows = (report.rows ?? []).filter((each) => each.change !== 'MISSING');
  return html`
    <p><b>${summary(report)}</b> <span class="small">${report.format}</span></p>
    ${report.ignored_columns?.length ? html`
      <p class="small">${say('staff.ignored', { columns: report.ignored_columns.join(', ') })}</p>` : nothing}
    ${problems.length ? html`
      <div class="alert" role="alert"><b>${lacksColumns(report) ? say('staff.wrong-columns')
        : count('staff.wrong', report.problem_count ?? 0)}</b>
        <ul class="hit">${problems.slice(0, rowsShownMax).map((each) => html`<li>
          ${each.row ? say('staff.row', { row: each.row }) : ''} 
          ${each.text?.includes(each.column ?? '') ? '' : each.column} ${each.text}</li>`)}</ul></div>`
      : nothing}
    ${rows.length ? html`
      <div class="sheets preview" tabindex="0" role="region" aria-label=${say('staff.preview')}>
        <table class="table"><thead><tr><th scope="col">${say('staff.row-title')}</th>
          <th scope="col" colspan="2">${say('staff.what')}</th></tr></thead>
          <tbody>${rows.slice(0, rowsShownMax).map((each) => html`<tr><td class="number">${each.row}</td>
            <td><b>${place(each.title)}</b>
              <small>${say(each.change === 'ADDED' ? 'staff.new' : 'staff.changed')}</small></td>
            <td>${each.details}</td></tr>`)}</tbody></table></div>` : nothing}`;
}
