/** The dialogs that list, add, rename and remove the library's own seat features. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { featureName, loadOwnFeatures, ownFeatures, ownPrefix, useOwnFeatures } from '../../shared/domain/features.js';
import { languages, say } from '../../shared/base/words.js';
import { field, form } from '../common/components.js';
import { attempt, showDialog } from '../common/desk.js';
import { changedValues, conflictingFields, conflictText, guardedSave } from '../common/guarded-save.js';
import { localNames } from './place-forms.js';

/** @typedef {import('../../shared/domain/features.js').OwnFeature} OwnFeature */

const featuresMax = 30;
const nameCharsMax = 50;

/** Leaves room in an id for the number that makes it unique. */
const idStemCharsMax = 30;

export const openOwnFeatures = () => attempt(showList);

async function showList() {
  await loadOwnFeatures(ask);
  showDialog(() =>
    form(
      say('own-features.title'),
      html`
    <p class="small">${say('own-features.how', { max: featuresMax })}</p>
    ${ownFeatures.map(
      (each) => html`
      <div class="row own-feature">
        <span class="grow"><bdi>${featureName(each.id)}</bdi> <small>${each.id}</small></span>
        <button type="button" aria-label="${say('staff.edit')}: ${featureName(each.id)}"
          @click=${() => showForm(each)}>${say('staff.edit')}</button></div>`,
    )}`,
      undefined,
      html`<button type="button" class="main" ?disabled=${ownFeatures.length >= featuresMax}
        @click=${() => showForm()}>${say('own-features.add')}</button>`,
    ),
  );
}

/** @param {OwnFeature} [feature] absent for a new one */
function showForm(feature) {
  const save = saverOf(feature);
  const remove = () =>
    attempt(async () => {
      await ask(`/v1/seatFeatures/${feature?.id}`, { verb: 'DELETE' });
      await showList();
    });
  showDialog(() =>
    form(
      say(feature ? 'own-features.edit' : 'own-features.add'),
      html`
    ${field(say('field.name'), 'name', feature?.name, { isNeeded: true, max: nameCharsMax, focus: true })}
    ${localNames(feature, nameCharsMax)}`,
      { text: say('staff.save'), send: save },
      feature ? html`<button type="button" class="danger" @click=${remove}>${say('staff.remove')}</button>` : nothing,
    ),
  );
}

/** Returns a feature's names by the names of the form's fields. @param {Partial<OwnFeature>} [feature] */
const fieldsOf = (feature) =>
  Object.fromEntries([
    ['name', feature?.name ?? ''],
    ...Object.keys(languages).map((tag) => [`name_${tag}`, feature?.names?.[tag] ?? '']),
  ]);

/** Returns the function that saves the form. It replaces all names. @param {OwnFeature} [feature] */
function saverOf(feature) {
  let latest = feature;
  return async (/** @type {Record<string, string>} */ values) => {
    const edits = changedValues(fieldsOf(feature), values);
    const reload = async () => {
      const seen = fieldsOf(latest);
      const { seat_features: all, revision } = await ask('/v1/seatFeatures');
      useOwnFeatures(all); // a new feature must not take an id that a colleague has just used
      latest = ownFeatures.find((each) => each.id === feature?.id) ?? latest;
      const stored = fieldsOf(latest);
      const conflicts = conflictingFields(edits, seen, stored);
      return { revision, conflict: conflictText(conflicts.map((name) => [say('field.name'), stored[name]])) };
    };
    await guardedSave(reload, (precondition) => {
      const merged = { ...fieldsOf(latest), ...edits };
      const names = Object.fromEntries(Object.keys(languages).map((tag) => [tag, merged[`name_${tag}`]]));
      const body = { name: merged.name, names: { ...latest?.names, ...names }, ...precondition };
      return ask(`/v1/seatFeatures/${feature?.id ?? unusedId([merged.name, names.en])}`, { verb: 'POST', body });
    });
    await showList();
  };
}

/**
 * Derives an id from the first name with Latin letters or digits, so that people recognize it in files.
 * @param {string[]} names
 */
export function unusedId(names) {
  const letters = names
    .map((name) =>
      name
        .normalize('NFKD')
        .toLowerCase()
        .replace(/[^a-z0-9]/g, ''),
    )
    .find(Boolean);
  const stem = ownPrefix + (letters ?? 'feature').slice(0, idStemCharsMax);
  const takenIds = new Set(ownFeatures.map((each) => each.id));
  let id = stem;
  for (let number = 2; takenIds.has(id); number += 1) {
    id = `${stem}${number}`;
  }
  return id;
}
