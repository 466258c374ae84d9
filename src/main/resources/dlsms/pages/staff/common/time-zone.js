/** Sets the time zone of new branches, and points out a branch that has none. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { showChangeDialog } from './change-dialog.js';
import { fetchAllHours, selectBranch, dismissDialog, desk, refreshAreas, refreshBranches, zoneOf } from './desk.js';

export const browserZone = () => Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Returns the zone to propose for a new branch: the one that is set for all branches, or else the browser's. */
export const proposedZone = async () => zoneOf(await fetchAllHours()) ?? browserZone();

/** Time zone suggestions, if the browser provides any. Staff can also type a zone. */
const suggestions = 'supportedValuesOf' in Intl ? Intl.supportedValuesOf('timeZone') : [];

/**
 * Keeps a form with an unknown zone from being submitted, and corrects the case of a known one.
 * @param {Event} event
 */
function validate(event) {
  const input = /** @type {HTMLInputElement} */ (event.target);
  const enteredZone = input.value.trim();
  try {
    const { timeZone } = Intl.DateTimeFormat(undefined, { timeZone: enteredZone || undefined }).resolvedOptions();
    if (timeZone.toLowerCase() === enteredZone.toLowerCase()) {
      input.value = timeZone;
    }
    input.setCustomValidity('');
  } catch {
    input.setCustomValidity(say('zone.unknown'));
  }
}

/**
 * @param {string} zone
 * @param {{label?: string, inherited?: string}} [how] with an inherited zone, the field may stay empty
 */
export const zoneField = (zone, { label = say('staff.time-zone'), inherited: inheritedZone } = {}) => html`
  <label class="field">${label}
    <input name="time_zone" list="zones" autocomplete="off" dir="ltr" ?required=${!inheritedZone}
      placeholder=${inheritedZone ?? nothing} .value=${zone} @input=${validate}></label>
  <datalist id="zones">${suggestions.map((each) => html`<option value=${each}></option>`)}</datalist>`;

/**
 * Reloads the branches after seats were added, sets the time zone of any new branches, and selects the first new
 * branch. Closes the dialog even if the server refuses the time zone, because the seats have already been created.
 * @param {string} [zone]
 */
export async function setUpNewBranches(zone) {
  const oldBranchIds = desk.branches.map((each) => each.id);
  await refreshBranches();
  const newBranchIds = desk.branches.map((each) => each.id).filter((id) => !oldBranchIds.includes(id));
  try {
    const hours = newBranchIds.length ? await fetchAllHours() : [];
    for (const branch of newBranchIds) {
      if (zone && zoneOf(hours, branch) !== zone) {
        await ask('/v1/openingHours:set', { verb: 'POST', body: { branch, time_zone: zone } });
      }
    }
  } finally {
    await (newBranchIds.length ? selectBranch(newBranchIds[0]) : refreshAreas());
    dismissDialog();
  }
}

export const zoneNotice = () =>
  desk.lacksZone
    ? html`
  <div class="warning row no-zone no-print"><span class="grow">${say('zone.missing')}</span>
    <button @click=${editZone}>${say('zone.set')}</button></div>`
    : nothing;

function editZone() {
  const request = (/** @type {Record<string, string>} */ values) => ({
    branch: desk.branch,
    time_zone: values.time_zone,
  });
  showChangeDialog({
    title: say('zone.set'),
    content: () => html`<p>${say('zone.effect')}</p>${zoneField(browserZone())}`,
    action: () => say('staff.save'),
    said: say('zone.saved'),
    previewRequest: (values) => ({ path: '/v1/openingHours:preview', body: request(values) }),
    send: async (values, displaces) => {
      await ask('/v1/openingHours:set', { verb: 'POST', body: { ...request(values), cancel_reservations: displaces } });
      await selectBranch(desk.branch);
      dismissDialog();
    },
  });
}
