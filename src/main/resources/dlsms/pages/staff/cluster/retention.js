/** The page on which operators set how long past reservations, and the names on them, are kept. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { sayCount, say } from '../../shared/base/words.js';
import { field, form, saveButton, submittedValues } from '../common/components.js';
import { attempt, dismissDialog, showDialog } from '../common/desk.js';
import { changedValues, conflictingFields, conflictText, guardedSave } from '../common/guarded-save.js';
import { loadPageData, withPageData } from '../common/view-state.js';

/** @typedef {{keep_names_days: number, retention_days: number}} Periods in days; 0 keeps the data indefinitely */

const daysField = { type: 'number', least: 0, most: 36_500, isNeeded: true };

/** The period of a new library, which the form proposes until somebody has decided. */
const defaultNameDays = 400;

/** @type {Periods} the periods that staff have last been shown */
let saved = { keep_names_days: 0, retention_days: 0 };

/** @type {Periods} the values with which the form was filled */
let initial = saved;

let isUndecided = false;

/** @returns {Promise<Periods>} */
async function fetchPeriods() {
  const settings = await ask('/v1/settings');
  return { keep_names_days: settings.keep_names_days ?? 0, retention_days: settings.retention_days ?? 0 };
}

async function read() {
  const [periods, session] = await Promise.all([fetchPeriods(), ask('/v1/sessions/current')]);
  saved = periods;
  isUndecided = Boolean(session.retention_undecided);
  initial = isUndecided ? { ...saved, keep_names_days: defaultNameDays } : saved;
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
      <p>${saved.keep_names_days ? sayCount('names.kept', saved.keep_names_days) : say('names.for-ever')}
        ${isUndecided ? html`<b>${say('names.save-to-decide')}</b>` : nothing}</p>
      <p class="small">${say('names.how')}</p>
      ${field(say('names.days'), 'keep_names_days', initial.keep_names_days, daysField)}</section>
    <section class="card"><h2>${say('staff.history')}</h2>
      <p class="small">${say('staff.history-how')}</p>
      ${field(say('staff.days'), 'retention_days', initial.retention_days, daysField)}</section></form>`;

/** Asks for confirmation first if a period gets shorter, which deletes data. @param {SubmitEvent} event */
function save(event) {
  const values = submittedValues(event);
  const periods = { keep_names_days: Number(values.keep_names_days), retention_days: Number(values.retention_days) };
  const changes = {
    ...(isUndecided && { keep_names_days: periods.keep_names_days }),
    ...changedValues(initial, periods),
  };
  const isShorter = (/** @type {keyof Periods} */ name) =>
    name in changes && periods[name] > 0 && periods[name] < (saved[name] || Infinity);
  const [deletesNames, deletesHistory] = [isShorter('keep_names_days'), isShorter('retention_days')];
  if (!deletesNames && !deletesHistory) {
    attempt(() => send(changes), say('names.said'));
    return;
  }
  showDialog(() =>
    form(
      say('names.title'),
      html`${deletesNames ? html`<p>${sayCount('names.sure', periods.keep_names_days)}</p>` : nothing}
        ${deletesHistory ? html`<p>${sayCount('names.sure-history', periods.retention_days)}</p>` : nothing}`,
      {
        text: say(deletesHistory ? 'names.delete-history' : 'names.delete'),
        said: say('names.said'),
        send: () => send(changes),
      },
    ),
  );
}

/** @param {Partial<Periods>} changes */
async function send(changes) {
  // Close the dialog first. After a colleague's change, saving again must ask about the new periods.
  dismissDialog();
  if (Object.keys(changes).length) {
    await guardedSave(
      () => findConflict(changes),
      () => ask('/v1/settings', { verb: 'PATCH', body: changes }),
    );
  }
  await read();
}

/** @param {Partial<Periods>} changes */
async function findConflict(changes) {
  const seen = saved;
  saved = await fetchPeriods();
  const names = /** @type {(keyof Periods)[]} */ (conflictingFields(changes, seen, saved));
  const label = (/** @type {string} */ name) => say(name === 'retention_days' ? 'staff.history' : 'names.heading');
  return { conflict: conflictText(names.map((name) => [label(name), String(saved[name])])) };
}
