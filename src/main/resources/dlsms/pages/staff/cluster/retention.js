/** The page on which operators set how long past reservations, and the names on them, are kept. */

import { html } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { sayCount, say } from '../../shared/base/words.js';
import { field, form, saveButton, submittedValues } from '../common/components.js';
import { attempt, dismissDialog, showDialog } from '../common/desk.js';
import { changedValues } from '../common/guarded-save.js';
import { loadPageData, withPageData } from '../common/view-state.js';

const daysField = { type: 'number', least: 0, most: 36_500, isNeeded: true };

/** The saved periods. 0 keeps the data indefinitely. */
let saved = { keep_names_days: 0, retention_days: 0 };

async function read() {
  const settings = await ask('/v1/settings');
  saved = { keep_names_days: settings.keep_names_days ?? 0, retention_days: settings.retention_days ?? 0 };
}

/** @type {import('../common/desk.js').Page} */
export const retentionPage = {
  enter: () => loadPageData(read),
  saveButtons: () => saveButton('retention'),
  view: () => withPageData(editor),
};

const editor = () => html`
  <form id="retention" @submit=${save}>
    <section class="card keep-names"><h2>${say('names.heading')}</h2>
      <p>${saved.keep_names_days ? sayCount('names.kept', saved.keep_names_days) : say('names.for-ever')}</p>
      <p class="small">${say('names.how')}</p>
      ${field(say('names.days'), 'keep_names_days', saved.keep_names_days, daysField)}</section>
    <section class="card"><h2>${say('staff.history')}</h2>
      <p class="small">${say('staff.history-how')}</p>
      ${field(say('staff.days'), 'retention_days', saved.retention_days, daysField)}</section></form>`;

/** Asks for confirmation first if names are to be kept for less time, which erases some. @param {SubmitEvent} event */
function save(event) {
  const values = submittedValues(event);
  const days = Number(values.keep_names_days);
  const changes = changedValues(saved, { keep_names_days: days, retention_days: Number(values.retention_days) });
  const send = async () => {
    if (Object.keys(changes).length) {
      await ask('/v1/settings', { verb: 'PATCH', body: changes });
    }
    dismissDialog();
    await read();
  };
  if (days && (!saved.keep_names_days || days < saved.keep_names_days)) {
    showDialog(() =>
      form(say('names.title'), html`<p>${sayCount('names.sure', days)}</p>`, {
        text: say('names.delete'),
        said: say('names.said'),
        send,
      }),
    );
  } else {
    attempt(send, say('names.said'));
  }
}
