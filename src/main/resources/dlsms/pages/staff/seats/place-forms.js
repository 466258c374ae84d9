/** The forms for adding a branch, and for editing branches and areas. */

import { html } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { languages, say } from '../../shared/base/words.js';
import { defaultName, placesNamed } from '../../shared/domain/places.js';
import { field, form } from '../common/components.js';
import { attempt, branchPath, desk, dismissDialog, refreshAreas, refreshBranches, showDialog } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { changedValues } from '../common/guarded-save.js';
import { proposedZone, setUpNewBranches, zoneField } from '../common/time-zone.js';
import { idForName, nameBranch } from './new-places.js';
import { createSeatsFromForm, newSeatFields } from './seat-forms.js';

export const addBranch = () =>
  attempt(async () => {
    const { page } = desk;
    const zone = await proposedZone();
    if (desk.page !== page) {
      // the user has navigated to another page
      return;
    }
    showDialog(() =>
      form(
        say('staff.add-branch'),
        html`
    ${field(say('staff.branch-name'), 'branch', '', { isNeeded: true, max: 100, focus: true })}
    ${zoneField(zone)}
    <p>${say('staff.first-area')}</p>
    ${newSeatFields('', 'A1')}`,
        {
          text: say('staff.add'),
          send: async (values) => {
            await refreshBranches();
            if (placesNamed(desk.branches, values.branch).length) {
              feedback.showProblem(say('staff.branch-exists'));
              return;
            }
            const branch = idForName(desk.branches, values.branch);
            const seat = await createSeatsFromForm({ branch, area: values.area }, values);
            await nameBranch(seat.branch, values.branch);
            await setUpNewBranches(values.time_zone);
          },
        },
      ),
    );
  });

/** @param {{names?: Record<string, string>}} [place] */
export const localNames = (place, charsMax = 100) => html`
  <fieldset class="local-names"><legend>${say('local-names.title')}</legend>
    <p class="small">${say('local-names.how')}</p>
    ${Object.entries(languages).map(
      ([code, title]) => html`
      <label class="field" lang=${code}>${title}
        <input name="name_${code}" dir="auto" maxlength=${charsMax} autocomplete="off"
          .value=${place?.names?.[code] ?? ''}></label>`,
    )}</fieldset>`;

/**
 * Converts the form's values to a request. It has only what staff have changed, so that it undoes no change of a
 * colleague.
 * @param {Record<string, string>} values
 * @param {{name?: string, names?: Record<string, string>}} [place]
 */
function changesOf(values, place) {
  const names = Object.keys(languages)
    .map((tag) => [tag, values[`name_${tag}`]])
    .filter(([tag, name]) => name !== (place?.names?.[tag] ?? ''));
  return {
    ...changedValues(
      { ...place, name: defaultName(place) },
      Object.fromEntries(Object.entries(values).filter(([name]) => !name.startsWith('name_'))),
    ),
    names: names.length ? Object.fromEntries(names) : undefined,
  };
}

/** @param {string} id */
export function editArea(id) {
  const area = desk.areas.find((each) => each.id === id);
  showDialog(() =>
    form(
      say('staff.edit-area'),
      html`
    ${field(say('staff.area-name'), 'name', defaultName(area), { isNeeded: true, max: 100, focus: true })}
    ${localNames(area)}
    ${field(say('staff.floor'), 'floor', area?.floor, { max: 50 })}
    ${field(say('staff.contact'), 'contact', area?.contact)}`,
      {
        text: say('staff.save'),
        send: async (values) => {
          const body = changesOf(values, area);
          await ask(`${branchPath(desk.branch)}/areas/${encodeURIComponent(id)}`, { verb: 'PATCH', body });
          await refreshAreas();
          dismissDialog();
        },
      },
    ),
  );
}

export function editBranch() {
  const branch = desk.branches.find((each) => each.id === desk.branch);
  showDialog(() =>
    form(
      say('staff.edit-branch'),
      html`
    ${field(say('staff.branch-name'), 'name', defaultName(branch), { isNeeded: true, max: 100, focus: true })}
    ${localNames(branch)}
    ${field(say('staff.contact'), 'contact', branch?.contact)}`,
      {
        text: say('staff.save'),
        send: async (values) => {
          await ask(branchPath(desk.branch), { verb: 'PATCH', body: changesOf(values, branch) });
          await refreshBranches();
          dismissDialog();
        },
      },
    ),
  );
}
