/** The page "Import and export". It lists the kinds of data in the order in which they must be imported. */

import { html } from '../../lib/lit-html.js';
import { say } from '../../shared/base/words.js';
import { codesView, hasCodes, showCodes } from '../common/codes.js';
import { desk, show } from '../common/desk.js';
import { exportLink, exportReservations } from './export.js';
import { lastFinishedImport, importSummary } from './recent.js';
import { importTable } from './tables.js';

/** @typedef {{kind: import('./tables.js').Kind, needsSeats?: boolean, isOptional?: boolean}} Step */

/** @type {Step[]} */
const steps = [
  { kind: 'seats' },
  { kind: 'openingHours', needsSeats: true },
  { kind: 'users' },
  { kind: 'bookingRules', needsSeats: true, isOptional: true },
  { kind: 'loans', needsSeats: true, isOptional: true },
  { kind: 'reservations', needsSeats: true },
];

/**
 * Returns the step to suggest next. Finds the last step whose import has finished, and returns the next step that is
 * not optional. Steps that were skipped earlier are not suggested, because staff may have entered that data by hand.
 */
function nextStep() {
  const lastDoneIndex = desk.branch ? steps.map(({ kind }) => Boolean(lastFinishedImport(kind))).lastIndexOf(true) : -1;
  return steps.slice(lastDoneIndex + 1).find((step) => !step.isOptional);
}

/** @type {import('../common/desk.js').Page} */
export const importExportPage = {
  view: () =>
    hasCodes()
      ? codesView()
      : html`
    <div class="title"><h1>${say('transfer.title')}</h1></div>
    <p class="lead">${say('transfer.how')}</p>
    <div class="steps transfer"><ol>${steps.map(item)}</ol></div>`,
};

/** @param {Step} step @param {number} at */
function item(step, at) {
  const { kind } = step;
  const lastImport = lastFinishedImport(kind);
  const isNext = step === nextStep();
  return html`
    <li data-kind=${kind} class=${lastImport ? 'done' : isNext ? 'next' : ''}>
      <i aria-hidden="true">${lastImport ? '✓' : at + 1}</i>
      <div><h2 id="transfer-${kind}">${say(`transfer.${kind}`)}</h2>
        <p>${
          lastImport?.counts
            ? html`<bdi>${lastImport.name}</bdi> · ${importSummary(lastImport.counts)}`
            : say(`transfer.${kind}-how`)
        }</p>
      </div>
      ${
        step.needsSeats && !desk.branch
          ? html`<small>${say('steps.seats-first')}</small>`
          : html`
        <button class=${isNext ? 'main' : ''} aria-describedby="transfer-${kind}"
          @click=${() => importTable(kind, kind === 'users' ? showCodes : show)}>${say('staff.import')}</button>
        ${exportButton(kind)}`
      }</li>`;
}

/** @param {Step['kind']} kind */
const exportButton = (kind) =>
  kind === 'reservations'
    ? html`<button aria-describedby="transfer-${kind}" @click=${exportReservations}>${say('staff.export')}</button>`
    : exportLink(kind, `transfer-${kind}`);
