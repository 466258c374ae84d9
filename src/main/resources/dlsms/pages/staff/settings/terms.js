/** Lets staff publish, correct and remove the terms of use. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { languageName, languages, say } from '../../shared/base/words.js';
import { field, form, inputValue } from '../common/components.js';
import { attempt, dismissDialog, showDialog, show } from '../common/desk.js';
import { mergeDraft } from '../common/draft.js';
import { loadPageData, withPageData } from '../common/view-state.js';

const textCharactersMax = 20_000;

/** @typedef {Record<string, string>} Fields `text`, `url`, and a field for each language's translation, by tag */

const state = {
  version: 0,
  /** @type {Fields | undefined} */
  saved: undefined,
  /** @type {Fields} */
  draft: {},
  /** The id of the user whose draft it is. */
  editor: /** @type {number | undefined} */ (undefined),
};

/** @param {import('../../shared/ui/terms.js').Terms} terms */
function useTerms({ version, text, url, translations }) {
  const emptyTranslations = Object.fromEntries(Object.keys(languages).map((tag) => [tag, '']));
  state.version = version;
  mergeDraft(state, { ...emptyTranslations, ...translations, text, url });
}

const read = async () => useTerms(await ask('/v1/terms'));

/** @type {import('../common/desk.js').Page} */
export const termsPage = {
  enter: () => loadPageData(read),
  view: () => html`
    <p class="lead">${say('staff.terms-how')}</p>
    ${withPageData(() => (state.saved ? editor(state.saved) : nothing))}`,
};

/** @param {Fields} saved */
function editor(saved) {
  const {
    version,
    draft: { text, url, ...translations },
  } = state;
  const isEmpty = !(text + url).trim();
  const isEdited = Object.entries(state.draft).some(([name, each]) => each !== saved[name]);
  return html`
    <section class="card terms-editor" @input=${onInput}>
      <h2>${version ? say('staff.terms-version', { version }) : say('staff.terms-none')}</h2>
      <label class="field">${say('staff.terms-text')}
        <textarea name="text" rows="12" dir="auto" maxlength=${textCharactersMax} .value=${text}></textarea></label>
      ${field(say('staff.terms-url'), 'url', url, { type: 'url', max: 500, hint: 'https://' })}
      <details>
        <summary>${say('field.terms_translations')} (${Object.values(translations).filter(Boolean).length})</summary>
        <p class="small">${say('staff.terms-translations-how')}</p>
        ${Object.entries(translations).map(
          ([tag, each]) => html`
          <label class="field"><span lang=${tag}>${languageName(tag)}</span>
            <textarea name=${tag} lang=${tag} rows="6" dir="auto" maxlength=${textCharactersMax} .value=${each}
              ></textarea></label>`,
        )}
      </details>
      <div class="row">
        <button class="main" ?disabled=${isEmpty || !isEdited} @click=${publish}>
          ${say(version ? 'staff.terms-publish-new' : 'staff.terms-publish')}</button>
        ${
          version
            ? html`
          <button ?disabled=${isEmpty || !isEdited} @click=${saveCorrection}>${say('staff.terms-correct')}</button>
          <button class="quiet" @click=${remove}>${say('staff.terms-remove')}</button>`
            : nothing
        }
      </div>
      ${version ? html`<p class="small">${say('staff.terms-choice')}</p>` : nothing}
    </section>`;
}

/** @param {Event} event */
function onInput(event) {
  state.draft = { ...state.draft, [/** @type {HTMLInputElement} */ (event.target).name]: inputValue(event) };
  show();
}

/** @param {object} body */
const save = (body) =>
  ask('/v1/terms:set', { verb: 'POST', body }).then(
    (saved) => {
      state.draft = {};
      useTerms(saved);
    },
    (error) => {
      throw error.field === 'url' ? Object.assign(error, { message: say('staff.terms-url-wrong') }) : error;
    },
  );

/** @param {boolean} isCorrection */
async function saveDraft(isCorrection) {
  const { text, url, ...allTranslations } = state.draft;
  const filledTranslations = Object.entries(allTranslations).filter(([, each]) => each.trim());
  if (filledTranslations.length && !text.trim()) {
    throw new Problem(400, { detail: say('staff.terms-text-missing') });
  }
  // Send `translations` even if staff have just cleared them all, because omitting the field would keep the saved
  // translations.
  const hasTranslations = filledTranslations.length || Object.keys(allTranslations).some((tag) => state.saved?.[tag]);
  return save({ text, url, translations: hasTranslations ? allTranslations : undefined, correction: isCorrection });
}

/**
 * Publishes the draft. If the terms have changed but one of their translations hasn't, asks for confirmation first,
 * because that translation may be outdated.
 */
function publish() {
  const {
    saved = {},
    draft: { text, url, ...translations },
  } = state;
  const unchangedTags = Object.keys(translations).filter((tag) => saved[tag] && saved[tag] === translations[tag]);
  if (!unchangedTags.length || (text === saved.text && url === saved.url)) {
    return attempt(() => saveDraft(false), say('staff.terms-published'));
  }
  document.querySelector('.terms-editor details')?.setAttribute('open', '');
  const question = say('staff.terms-unchanged', { languages: unchangedTags.map(languageName).join(', ') });
  return showDialog(() =>
    form(
      say('staff.terms-publish-new'),
      html`<p>${question}</p>`,
      {
        text: say('staff.terms-publish-anyway'),
        said: say('staff.terms-published'),
        send: () => saveDraft(false).then(dismissDialog),
      },
      html`<button type="button" @click=${dismissDialog}>${say('staff.terms-edit-translations')}</button>`,
    ),
  );
}

const saveCorrection = () => attempt(() => saveDraft(true), say('staff.terms-corrected'));

const remove = () =>
  showDialog(() =>
    form(say('staff.terms-remove'), html`<p>${say('staff.terms-remove-what')}</p>`, {
      text: say('staff.terms-remove'),
      said: say('staff.terms-removed'),
      send: () => save({}).then(dismissDialog),
    }),
  );
