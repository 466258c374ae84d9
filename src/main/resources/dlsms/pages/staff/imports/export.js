/** The dialog for exporting reservations. It offers a period, because a long history doesn't fit into one file. */

import { html } from '../../lib/lit-html.js';
import { Problem } from '../../shared/api/api.js';
import { saveFile } from '../../shared/base/save-file.js';
import { say } from '../../shared/base/words.js';
import { field, form } from '../common/components.js';
import { dismissDialog, showDialog } from '../common/desk.js';

export const exportReservations = () =>
  showDialog(() =>
    form(
      say('transfer.export-reservations'),
      html`
  <p>${say('transfer.export-how')}</p>
  <div class="pair">${field(say('staff.first-day'), 'first_day', '', { type: 'date' })}
    ${field(say('staff.last-day'), 'last_day', '', { type: 'date' })}</div>`,
      { text: say('staff.export'), send: download },
    ),
  );

/** @param {Record<string, string>} period */
async function download(period) {
  const { first_day: first, last_day: last } = period;
  const noResponse = () => Promise.reject(new Problem(0, {}));
  const query = new URLSearchParams({ format: 'XLSX', ...period });
  const response = await fetch(`/v1/reservations:export?${query}`).catch(noResponse);
  if (!response.ok) {
    const refusal = await response.json().catch(noResponse);
    throw new Problem(
      response.status,
      refusal.details?.field === 'period' ? { detail: say('transfer.export-too-large') } : refusal,
    );
  }
  saveFile(`${['reservations', first, last].filter(Boolean).join('-')}.xlsx`, await response.blob().catch(noResponse));
  dismissDialog();
}
