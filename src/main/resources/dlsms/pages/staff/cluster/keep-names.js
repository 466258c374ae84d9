/** Lets staff set the retention period for the names in past reservations. */

import { html } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { sayCount, say } from '../../shared/base/words.js';
import { submittedValues, form } from '../common/components.js';
import { attempt, dismissDialog, showDialog } from '../common/desk.js';

const daysMax = 36_500;

/**
 * @param {number} days the retention period, or 0 to keep names indefinitely
 * @param {() => Promise<unknown>} refresh
 */
export const nameRetentionForm = (days, refresh) => html`
  <form class="card history keep-names" @submit=${(/** @type {SubmitEvent} */ event) =>
    saveRetention(days, Number(submittedValues(event).keep_names_days), refresh)}><h2>${say('names.title')}</h2>
    <p class="now">${days ? sayCount('names.kept', days) : say('names.for-ever')}</p>
    <p class="small">${say('names.how')}</p>
    <div class="row"><label class="field">${say('names.days')}
      <input name="keep_names_days" type="number" min="0" max=${daysMax} required .value=${String(days)}></label>
      <button>${say('staff.save')}</button></div></form>`;

/**
 * Saves the retention period. Asks for confirmation first if it is shorter, because that erases names.
 * @param {number} oldDays
 * @param {number} days
 * @param {() => Promise<unknown>} refresh
 */
function saveRetention(oldDays, days, refresh) {
  const send = async () => {
    await ask('/v1/settings', { verb: 'PATCH', body: { keep_names_days: days } });
    dismissDialog();
    await refresh();
  };
  if (days && (!oldDays || days < oldDays)) {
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
