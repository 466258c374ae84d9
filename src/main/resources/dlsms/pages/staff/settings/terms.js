/** Lets staff publish, correct and remove the terms of use. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { languageName, languages, say } from '../../shared/base/words.js';
import { field, form, inputValue } from '../common/components.js';
import { attempt, dismissDialog, showDialog, show } from '../common/desk.js';
import { Draft } from '../common/draft.js';
import { loadPageData, withPageData } from '../common/view-state.js';

const textCharactersMax = 20_000;

/** @typedef {Record<string, string>} Fields `text`, `url`, and a field for each language's translation, by tag */

/** The published version, or 0 if there are no terms. */
let version = 0;

/** @param {import('../../shared/ui/terms.js').Terms} terms @returns {Fields} */
function useTerms(terms) {
  const emptyTranslations = Object.fromEntries(Object.keys(languages).map((tag) => [tag, '']));
  version = terms.version;
  return { ...emptyTranslations, ...terms.translations, text: terms.text, url: terms.url };
}

const draft = new Draft(async () => {
  const terms = await ask('/v1/terms');
  return { fields: useTerms(terms), revision: terms.revision };
});

const fields = () => /** @type {Fields} */ (draft.values);

/** @type {import('../common/desk.js').Page} */
export const termsPage = {
  enter: () => loadPageData(() => draft.load()),
  saveButtons,
  view: () => html`
    <p class="lead">${say('staff.terms-how')}</p>
    ${withPageData(editor)}`,
};

function saveButtons() {
  const isDisabled = !(fields().text + fields().url).trim() || !Object.keys(draft.edits).length;
  return html`
    ${
      version
        ? html`<button ?disabled=${isDisabled} @click=${saveCorrection}>${say('staff.terms-correct')}</button>`
        : nothing
    }
    <button class="main" ?disabled=${isDisabled} @click=${publish}>
      ${say(version ? 'staff.terms-publish-new' : 'staff.terms-publish')}</button>`;
}

function editor() {
  const { text, url, ...translations } = fields();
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
      ${
        version
          ? html`<p class="small">${say('staff.terms-choice')}</p>
        <div><button @click=${remove}>${say('staff.terms-remove')}</button></div>`
          : nothing
      }
    </section>`;
}

/** @param {Event} event */
function onInput(event) {
  draft.edit(/** @type {HTMLInputElement} */ (event.target).name, inputValue(event));
  show();
}

/**
 * @param {() => object} request is called once the draft has a colleague's changes to other fields
 * @param {{replacesAll?: boolean}} [options]
 */
const save = (request, options) =>
  draft.save(
    (precondition) =>
      ask('/v1/terms:set', { verb: 'POST', body: { ...request(), ...precondition } }).then(useTerms, (error) => {
        throw error.field === 'url' ? Object.assign(error, { message: say('staff.terms-url-wrong') }) : error;
      }),
    (name, value) => [name === 'text' || name === 'url' ? say(`staff.terms-${name}`) : languageName(name), value],
    options,
  );

/** @param {boolean} isCorrection */
const saveDraft = (isCorrection) => save(() => draftRequest(isCorrection));

/** @param {boolean} isCorrection */
function draftRequest(isCorrection) {
  const { text, url, ...allTranslations } = fields();
  const filledTranslations = Object.entries(allTranslations).filter(([, each]) => each.trim());
  if (filledTranslations.length && !text.trim()) {
    throw new Problem(400, { detail: say('staff.terms-text-missing') });
  }
  // Send `translations` even if staff have just cleared them all, because omitting the field would keep the saved
  // translations.
  const hasTranslations = filledTranslations.length || Object.keys(allTranslations).some((tag) => draft.saved[tag]);
  return { text, url, translations: hasTranslations ? allTranslations : undefined, correction: isCorrection };
}

/**
 * Publishes the draft. If the terms have changed but one of their translations hasn't, asks for confirmation first,
 * because that translation may be outdated.
 */
function publish() {
  const { saved } = draft;
  const { text, url, ...translations } = fields();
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
      send: () => save(() => ({}), { replacesAll: true }).then(dismissDialog),
    }),
  );
