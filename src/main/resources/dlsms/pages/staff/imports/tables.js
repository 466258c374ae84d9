/** The dialog for importing a spreadsheet. It previews the result and any invalid rows first. */

import { html, nothing } from '../../lib/lit-html.js';
import { newIdempotencyKey } from '../../shared/api/api.js';
import { saveFile } from '../../shared/base/save-file.js';
import { sayCount, say } from '../../shared/base/words.js';
import { actionWithEffect } from '../common/change-preview.js';
import { checkbox, form } from '../common/components.js';
import { attempt, dismissDialog, showDialog, refreshBranches, show, worksEverywhere } from '../common/desk.js';
import { EncodingChoice } from '../common/encoding.js';
import * as feedback from '../common/feedback.js';
import { proposedZone, setUpNewBranches, zoneField } from '../common/time-zone.js';
import { carryOver, mappingChoices, mappingFields, noMapping } from './mapping.js';
import {
  changeList,
  conflictList,
  missingList,
  effectsOf,
  importOverview,
  reasonTitle,
  skippedList,
} from './preview.js';
import { mappingOfSkippedRows, recentImports, recordImportEnd, recordImportStart, importSummary } from './recent.js';
import { readTable, upload } from './upload.js';

/** @typedef {import('../common/desk.js').Schemas['ImportReport']} ImportReport */
/** @typedef {'users' | 'seats' | 'openingHours' | 'bookingRules' | 'loans' | 'reservations'} Kind */
/**
 * @typedef {{skip_conflicts?: boolean, skip_invalid_rows?: boolean,
 *   remove_missing?: boolean, remove_all_missing?: boolean}} Options
 */

/**
 * The latest mapping of each kind that hasn't led to an import yet, with its preview. It is kept for the corrected
 * file, even if the dialog is closed meanwhile.
 * @type {Map<Kind, {mapping: import('./mapping.js').Mapping, report: ImportReport}>}
 */
const unfinished = new Map();

/**
 * @param {Kind} kind
 * @param {(report: Pick<ImportReport, 'new_accounts'>) => void} onImported receives the codes of new users
 */
export function importTable(kind, onImported) {
  let file = '';
  let fileName = '';
  let encoding = new EncodingChoice();
  /**
   * The id shared by all attempts to import the chosen file, so that the last attempt also returns the sign-in codes
   * from earlier attempts.
   */
  let importId = '';
  /** @type {ImportReport | undefined} */
  let report;
  let mapping = noMapping;
  /** The mapping with which the report was made. */
  let reportMapping = mapping;
  /** @type {Options} */
  let options = {};
  /** The time zone to propose, if the file may create branches. */
  let zone = '';
  /**
   * The skipped rows that staff have already downloaded, as JSON. If the import skips the same rows, they are not
   * downloaded again.
   */
  let savedRows = '';
  const saveSkipped = (/** @type {ImportReport} */ { skipped_rows: rows, skipped_rows_file: content = '' }) => {
    savedRows = JSON.stringify(rows);
    saveFile(
      `${fileName.replace(/(-skipped)?\.\w+$/, '')}-skipped.xlsx`,
      new Blob([Uint8Array.from(atob(content), (byte) => byte.charCodeAt(0))]),
    );
  };
  const renderRecentImports = recentImports(kind, (accounts) => {
    dismissDialog();
    onImported({ new_accounts: accounts });
  });
  /** @param {boolean} isDryRun @param {string} [id] */
  const send = (isDryRun, id) =>
    upload(
      `/v1/${kind}:import`,
      {
        file,
        encoding: encoding.requested,
        validate_only: isDryRun,
        cancel_reservations:
          kind === 'openingHours' ? isDryRun || Boolean(report?.displaced_reservation_count) : undefined,
        ...options,
        ...mappingFields(mapping),
      },
      id,
    );
  const preview = () => encoding.preview(() => send(true));
  const onEncodingChosen = () =>
    attempt(async () => {
      report = undefined;
      importId = newIdempotencyKey();
      await firstPreview();
    });
  const onFileChosen = (/** @type {Event} */ event) =>
    attempt(async () => {
      const input = /** @type {HTMLInputElement} */ (event.target);
      report = undefined;
      mapping = noMapping;
      reportMapping = mapping;
      encoding = new EncodingChoice(input.files?.[0]);
      show(); // removes the controls of the previous file
      options = {};
      savedRows = '';
      if (input.files?.[0]) {
        importId = newIdempotencyKey();
        fileName = input.files[0].name;
        file = await readTable(input.files[0]);
        zone = kind === 'seats' && worksEverywhere() ? await proposedZone() : '';
        await firstPreview();
      }
    });
  /** Previews a file that was just chosen, with the earlier mapping that fits it. */
  const firstPreview = async () => {
    report = await preview();
    const earlier = unfinished.get(kind);
    if (report?.columns?.some((each) => each.title === reasonTitle)) {
      mapping = mappingOfSkippedRows(kind) ?? mapping;
    } else if (report && earlier && mapping === noMapping) {
      mapping = carryOver(earlier.mapping, earlier.report, report);
    }
    await updatePreview();
  };
  const updatePreview = async () => {
    while (report && reportMapping !== mapping) {
      // Remember which mapping was sent, because staff may change the mapping while the preview is loading.
      const sentMapping = mapping;
      report = await preview();
      reportMapping = sentMapping;
      if (report) {
        unfinished.set(kind, { mapping: sentMapping, report });
      }
    }
  };
  /** @type {import('./mapping.js').Change} */
  const changeMapping = (edit) => {
    const newMapping = { ...mapping, ...edit(mapping) };
    if (JSON.stringify(newMapping) !== JSON.stringify(mapping)) {
      mapping = newMapping;
    }
    return reportMapping !== mapping && attempt(updatePreview);
  };
  /** @param {keyof Options} name @param {string} label */
  const option = (name, label) =>
    checkbox(label, name, options[name], (event) => {
      const { checked } = /** @type {HTMLInputElement} */ (event.target);
      return attempt(async () => {
        options[name] = checked;
        report = await preview();
      });
    });
  const skipControls = (/** @type {ImportReport} */ shownReport) => [
    options.skip_invalid_rows || (shownReport.problem_count && shownReport.problems?.every((each) => each.row))
      ? option('skip_invalid_rows', say('transfer.skip-invalid'))
      : nothing,
    shownReport.skipped_count ? skippedList(shownReport, () => saveSkipped(shownReport)) : nothing,
  ];
  const removalControls = (
    /** @type {ImportReport} */ { missing = 0, missing_outside_period: outsidePeriodCount = 0 },
  ) => [
    missing > outsidePeriodCount
      ? option('remove_missing', say(outsidePeriodCount ? 'transfer.remove-in-period' : 'transfer.remove-missing'))
      : nothing,
    outsidePeriodCount ? option('remove_all_missing', sayCount('transfer.remove-all', outsidePeriodCount)) : nothing,
  ];
  const view = (/** @type {typeof mapping} */ shownMapping) =>
    form(
      say(`staff.import-${kind}`),
      html`
    <p>${say(`staff.import-${kind}-how`)}</p>
    <label class="field">${say('staff.file')}
      <input type="file" id="table" accept=".xlsx,.csv,.txt" ?required=${!file} @click=${clearChoice}
        @change=${onFileChosen}></label>
    ${encoding.render(onEncodingChosen)}
    ${file ? nothing : renderRecentImports()}
    ${report ? mappingChoices(kind, report, mapping, changeMapping) : nothing}
    ${report ? [importOverview(report), skipControls(report), changeList(kind, report)] : nothing}
    ${report?.conflict_count ? conflictList(kind, report) : nothing}
    ${
      report?.conflict_count && kind === 'reservations'
        ? option('skip_conflicts', say('transfer.skip-conflicts'))
        : nothing
    }
    ${
      report?.missing && ['reservations', 'loans'].includes(kind)
        ? [missingList(kind, report), removalControls(report)]
        : nothing
    }
    ${zone && report?.added ? zoneField(zone, { label: say('zone.of-new') }) : nothing}`,
      report && !report.problem_count && hasWork(report, options)
        ? {
            text: actionWithEffect(say('staff.import'), effectsOf(report)),
            send: async (values) => {
              if (shownMapping !== mapping) {
                // staff have not yet seen what this would import
                await updatePreview();
                return;
              }
              if (zone) {
                await refreshBranches(); // a branch that a colleague has added must not count as new
              }
              const previewReport = report;
              recordImportStart(kind, importId, fileName, previewReport?.skipped_count ? mapping : undefined);
              const result = await send(false, importId);
              if (!result?.done) {
                report = result;
                show();
                return;
              }
              // After a retry on another node, the report covers only the rows that were left.
              const fullReport =
                previewReport && result.unchanged > (previewReport.unchanged ?? 0) ? previewReport : result;
              // A retry's response has no file.
              const reportWithFile = result.skipped_rows_file ? result : previewReport;
              if (reportWithFile?.skipped_rows_file && JSON.stringify(reportWithFile.skipped_rows) !== savedRows) {
                saveSkipped(reportWithFile);
              }
              unfinished.delete(kind);
              recordImportEnd(kind, importId, fullReport);
              feedback.confirm(importSummary(fullReport));
              if (kind === 'seats') {
                await setUpNewBranches(values.time_zone);
              } else {
                dismissDialog();
              }
              onImported(result);
            },
          }
        : undefined,
    );
  showDialog(() => view(reportMapping));
}

/**
 * Empties a file input, which otherwise reports no change if the corrected file has the same name.
 * @param {Event} event
 */
function clearChoice(event) {
  /** @type {HTMLInputElement} */ (event.target).value = '';
}

/**
 * Returns whether the import may change anything. Omitted rows count, because their outdated reservations are deleted.
 * @param {ImportReport} report @param {Options} options
 */
const hasWork = (report, options) =>
  Boolean(
    report.added
    || report.changed
    || report.left_out
    || (options.remove_all_missing && report.missing)
    || (options.remove_missing && (report.missing ?? 0) > (report.missing_outside_period ?? 0)),
  );
