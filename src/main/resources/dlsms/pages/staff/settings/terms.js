/** Lets staff publish, correct and remove the terms of use. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../api.js';
import { say } from '../../words.js';
import { attempt, close, open, show } from '../desk.js';
import { field, form, value } from '../parts.js';
import { load, loaded } from '../view-state.js';
import { mergeDraft } from './draft.js';

const textCharactersMax = 20_000;

const state = {
  /** @type {import('../../terms.js').Terms | undefined} */
  saved: undefined,
  draft: { text: '', url: '' },
  /** The id of the user whose draft it is. */
  editor: /** @type {number | undefined} */ (undefined),
};

/** @param {import('../../terms.js').Terms} saved */
function use(saved) {
  Object.assign(state, { saved, draft: { text: saved.text, url: saved.url } });
}

const read = async () => mergeDraft(state, await ask('/v1/terms'));

/** @type {import('../desk.js').Page} */
export const terms = {
  enter: () => load(read),
  view: () => html`
    <p class="lead">${say('staff.terms-how')}</p>
    ${loaded(() => (state.saved ? editor(state.saved) : nothing))}`,
};

/** @param {import('../../terms.js').Terms} saved */
function editor({ version, ...saved }) {
  const { text, url } = state.draft;
  const isEmpty = !(text + url).trim();
  const isEdited = text !== saved.text || url !== saved.url;
  return html`
    <section class="card terms-editor" @input=${typed}>
      <h2>${version ? say('staff.terms-version', { version }) : say('staff.terms-none')}</h2>
      <label class="field">${say('staff.terms-text')}
        <textarea name="text" rows="12" dir="auto" maxlength=${textCharactersMax} .value=${text}></textarea></label>
      ${field(say('staff.terms-url'), 'url', url, { type: 'url', max: 500, hint: 'https://' })}
      <div class="row">
        <button class="main" ?disabled=${isEmpty || !isEdited} @click=${publish}>
          ${say(version ? 'staff.terms-publish-new' : 'staff.terms-publish')}</button>
        ${version ? html`
          <button ?disabled=${isEmpty || !isEdited} @click=${correct}>${say('staff.terms-correct')}</button>
          <button class="quiet" @click=${remove}>${say('staff.terms-remove')}</button>` : nothing}
      </div>
      ${version ? html`<p class="small">${say('staff.terms-choice')}</p>` : nothing}
    </section>`;
}

/** @param {Event} event */
function typed(event) {
  state.draft = { ...state.draft, [/** @type {HTMLInputElement} */ (event.target).name]: value(event) };
  show();
}

/** @param {object} body */
const save = (body) => ask('/v1/terms:set', { verb: 'POST', body }).then(use, (error) => {
  throw error.field === 'url' ? Object.assign(error, { message: say('staff.terms-url-wrong') }) : error;
});

/** @param {boolean} correction */
const saveDraft = (correction) => save({ text: state.draft.text, url: state.draft.url, correction });

const publish = () => attempt(() => saveDraft(false), say('staff.terms-published'));

const correct = () => attempt(() => saveDraft(true), say('staff.terms-corrected'));

const remove = () => open(() => form(say('staff.terms-remove'), html`<p>${say('staff.terms-remove-what')}</p>`, {
  text: say('staff.terms-remove'),
  said: say('staff.terms-removed'),
  send: () => save({}).then(close),
}));
