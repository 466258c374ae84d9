/** Downloads the files that the server makes. The page fetches them itself, so that it can show progress and errors. */

import { html, nothing } from '../../lib/lit-html.js';
import { Problem } from '../../shared/api/api.js';
import { saveFile } from '../../shared/base/save-file.js';
import { say } from '../../shared/base/words.js';
import { withProgress } from '../../shared/ui/progress.js';
import { field, form } from '../common/components.js';
import { dismissDialog, show, showDialog, showRefusal } from '../common/desk.js';

/** @param {string} path @param {string} name */
async function download(path, name) {
  const noResponse = () => Promise.reject(new Problem(0, {}));
  const response = await fetch(path).catch(noResponse);
  if (!response.ok) {
    throw new Problem(response.status, await response.json().catch(noResponse));
  }
  saveFile(name, await response.blob().catch(noResponse));
}

/** @param {string} label @param {string} path @param {string} name @param {string} [descriptionId] */
export function downloadLink(label, path, name, descriptionId) {
  const onClick = (/** @type {Event} */ event) => {
    event.preventDefault();
    // Other actions at the desk must not wait for a download.
    withProgress(() => download(path, name))
      .catch(showRefusal)
      .finally(show);
  };
  return html`<a class="button" href=${path} download=${name} aria-describedby=${descriptionId ?? nothing}
    @click=${onClick}>${label}</a>`;
}

/** @param {string} kind the API's name for the table, such as `seats` @param {string} [descriptionId] */
export const exportLink = (kind, descriptionId) =>
  downloadLink(say('staff.export'), `/v1/${kind}:export?format=XLSX`, `${kind}.xlsx`, descriptionId);

/** Asks for a period first, because a long history doesn't fit into one file. */
export const exportReservations = () =>
  showDialog(() =>
    form(
      say('transfer.export-reservations'),
      html`
  <p>${say('transfer.export-how')}</p>
  <div class="pair">${field(say('staff.first-day'), 'first_day', '', { type: 'date' })}
    ${field(say('staff.last-day'), 'last_day', '', { type: 'date' })}</div>`,
      { text: say('staff.export'), send: downloadReservations },
    ),
  );

/** @param {Record<string, string>} period */
async function downloadReservations(period) {
  const query = new URLSearchParams({ format: 'XLSX', ...period });
  const name = ['reservations', period.first_day, period.last_day].filter(Boolean).join('-');
  await download(`/v1/reservations:export?${query}`, `${name}.xlsx`).catch((error) => {
    throw error.field === 'period' ? new Problem(error.status, { detail: say('transfer.export-too-large') }) : error;
  });
  dismissDialog();
}
