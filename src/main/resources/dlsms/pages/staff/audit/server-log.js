/** Shows operators a node's latest log entries. Operators can't read the audit log. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatDayAndTime, parseTime } from '../../shared/base/times.js';
import { toSearchText, say } from '../../shared/base/words.js';
import { saveTable, inputValue } from '../common/components.js';
import { attempt, refreshInBackground, show } from '../common/desk.js';
import { loadPageData, withPageData } from '../common/view-state.js';

const [smallPageSize, largePageSize] = [200, 1000];

/** @typedef {{index?: string, create_time?: string, text?: string}} Entry */

const state = {
  /**
   * The log entries, newest first.
   * @type {Entry[]}
   */
  entries: [],
  size: smallPageSize,
  words: '',
};

/** @param {number} size */
async function read(size) {
  state.entries = (await ask(`/v1/node/log?page_size=${size}`)).entries.reverse();
  state.size = size;
}

const refresh = (size = state.size) => refreshInBackground(() => read(size));

/** @param {Entry[]} entries */
function matching(entries) {
  const words = toSearchText(state.words).split(' ');
  return entries.filter((each) => words.every((word) => toSearchText(each.text ?? '').includes(word)));
}

/** Saves the matches among as many entries as the server returns, with a note if there are older ones. */
async function download() {
  await read(largePageSize);
  const { entries } = state;
  saveTable('log.csv', [
    ['index', 'time', 'text'],
    ...matching(entries).map((each) => [each.index ?? '', each.create_time ?? '', each.text ?? '']),
    ...(entries.length === largePageSize ? [['', '', say('log.newest', { count: largePageSize })]] : []),
  ]);
}

/** @type {import('../common/desk.js').Page} */
export const serverLogPage = {
  enter: () => loadPageData(() => read(smallPageSize)),
  view() {
    return html`
      <div class="title"><h1>${say('staff.log')}</h1>
        <button @click=${() => attempt(download)}>${say('staff.save-codes')}</button>
        <button @click=${() => refresh()}>${say('staff.look-again')}</button></div>
      <p class="lead">${say('staff.log-how')}</p>
      <p><input type="search" class="search" aria-label=${say('staff.log-find')} placeholder=${say('staff.log-find')}
        .value=${state.words} @input=${(/** @type {Event} */ event) => {
          state.words = inputValue(event);
          show();
        }}></p>
      ${withPageData(
        () => html`
        <div class="sheets" tabindex="0" role="region" aria-label=${say('staff.log')}><table class="table log">
          <thead><tr><th scope="col">${say('staff.time')}</th><th scope="col">${say('staff.what')}</th>
            <th scope="col" class="number">${say('staff.entry')}</th></tr></thead>
          <tbody>${matching(state.entries).map(
            (each) => html`<tr>
            <td>${formatDayAndTime(parseTime(each.create_time))}</td>
            <td lang="en">${each.text}</td><td class="number">${each.index}</td></tr>`,
          )}</tbody></table></div>`,
      )}
      ${
        state.entries.length === smallPageSize && state.size === smallPageSize
          ? html`
        <p><button @click=${() => refresh(largePageSize)}>${say('staff.more')}</button></p>`
          : nothing
      }`;
  },
};
