/** Shows the sign-in codes of new accounts, for printing as slips or saving as a spreadsheet. */

import { html, nothing } from '../../lib/lit-html.js';
import { signInMethods } from '../../shared/api/session.js';
import { sayCount, say } from '../../shared/base/words.js';
import { baseUrlField, printedBaseUrl, loopbackWarning } from '../../shared/ui/printed-address.js';
import { saveTable, select, inputValue } from './components.js';
import { desk, show } from './desk.js';

/** @typedef {import('./desk.js').Schemas['NewAccount']} NewAccount */

/**
 * The number of slips that are shown and printed together. A browser can't lay out one slip for every student at once.
 */
const slipsMax = 2_000;

const state = {
  /** @type {NewAccount[]} */
  codes: [],
  /** The id of the user who received the codes. The next user at this computer must not see them. */
  owner: 0,
  /** The position of the first code that is shown as a slip. */
  firstSlip: 0,
};

/** @param {{new_accounts?: NewAccount[]}} report */
export function showCodes(report) {
  Object.assign(state, { codes: report.new_accounts ?? [], owner: desk.user?.id, firstSlip: 0 });
  show();
}

export const hasCodes = () => state.codes.length > 0 && state.owner === desk.user?.id;

const codesTable = () => [
  ['student_id', 'name', 'code'],
  ...state.codes.map((each) => [each.student_id ?? '', each.name ?? '', each.code ?? '']),
];

const slipRangeSelect = () =>
  select(
    say('staff.slips-shown'),
    '',
    Array.from({ length: Math.ceil(state.codes.length / slipsMax) }, (_, at) => at * slipsMax).map((first) => ({
      id: String(first),
      text: `${first + 1}–${Math.min(first + slipsMax, state.codes.length)}`,
    })),
    String(state.firstSlip),
    (event) => {
      state.firstSlip = Number(inputValue(event));
      show();
    },
  );

export const codesView = () => html`
  <div class="title no-print"><h1>${sayCount('staff.code-count', state.codes.length)}</h1>
    <button class="main" ?disabled=${!printedBaseUrl()} @click=${() => print()}>${say('staff.print')}</button>
    <button @click=${() => saveTable('codes.csv', codesTable())}>${say('staff.save-codes')}</button>
    <button @click=${() => {
      state.codes = [];
      show();
    }}>${say('staff.done')}</button></div>
  <p class="lead no-print">${say(signInMethods(show)?.strict ? 'staff.codes-how-strict' : 'staff.codes-how')}</p>
  <div class="printed-address no-print">${baseUrlField(show)}</div>
  ${state.codes.length > slipsMax ? html`<div class="no-print slip-range">${slipRangeSelect()}</div>` : nothing}
  <ul class="codes">${state.codes.slice(state.firstSlip, state.firstSlip + slipsMax).map(
    (each) => html`<li>
    <b>${each.name}</b><span>${each.student_id}</span><strong>${each.code}</strong>
    <small>${say('staff.code-use', { address: printedBaseUrl()?.host ?? '…' })}</small>${loopbackWarning()}</li>`,
  )}</ul>`;
