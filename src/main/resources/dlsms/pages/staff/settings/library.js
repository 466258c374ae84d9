/** Lets staff edit the library's branding: the name, logo, colour and links that all pages show. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { languages, say } from '../../shared/base/words.js';
import { nameAndLogo, legalLinks, useLibrary } from '../../shared/ui/library.js';
import { field, toBase64, select, inputValue } from '../common/components.js';
import { attempt, show } from '../common/desk.js';
import { mergeDraft } from '../common/draft.js';
import { loadPageData, withPageData } from '../common/view-state.js';

/** The maximum logo size. In Base64, a file of this size just fits the API's limit. */
const logoBytesMax = 74_900;

const logoTypes = 'image/png,image/jpeg,image/webp,image/svg+xml';
const defaultColour = '#1d4f91';

const titles = /** @type {const} */ ({
  imprint_url: 'library.imprint',
  privacy_url: 'library.privacy',
  accessibility_url: 'library.accessibility',
});
const linkNames = /** @type {(keyof typeof titles)[]} */ (Object.keys(titles));

const state = {
  /**
   * The saved branding plus any unsaved edits.
   * @type {import('../../shared/ui/library.js').Library}
   */
  draft: {},
  /** @type {import('../../shared/ui/library.js').Library} */
  saved: {},
  /** The id of the user whose draft it is. */
  editor: /** @type {number | undefined} */ (undefined),
};

const read = async () => mergeDraft(state, await ask('/v1/library'));

/** @type {import('../common/desk.js').Page} */
export const libraryPage = {
  enter: () => loadPageData(read),
  view: () => html`
    <p class="lead">${say('staff.library-how')}</p>
    ${withPageData(settings)}`,
};

const settings = () => html`
  <form class="with-preview" novalidate @input=${onInput} @submit=${save}>
    <div>
      <section class="card columns">
        ${field(say('staff.library-name'), 'name', state.draft.name, { max: 100 })}
        ${field(say('staff.library-contact'), 'contact', state.draft.contact)}
        ${select(
          say('field.default_language'),
          'default_language',
          Object.entries(languages).map(([id, text]) => ({ id, text, lang: id })),
          state.draft.default_language ?? 'en',
        )}
        <label class="field">${say('staff.logo')}
          <input type="file" name="logo" accept=${logoTypes} @change=${chooseLogo}></label>
        ${
          state.draft.logo
            ? html`
          <div><button type="button" @click=${() => {
            state.draft.logo = '';
            show();
          }}>${say('staff.no-logo')}
            </button></div>`
            : nothing
        }
        <div class="row colour">
          ${field(say('staff.colour'), 'colour', state.draft.colour, { hint: defaultColour, max: 7 })}
          <input type="color" name="colour" aria-label=${say('staff.choose-colour')}
            .value=${isColour() ? state.draft.colour : defaultColour}></div>
      </section>
      <section class="card columns"><h2>${say('staff.links')}</h2>
        ${linkNames.map((name) =>
          field(say(titles[name]), name, state.draft[name], { type: 'url', max: 500, hint: 'https://' }),
        )}</section>
    </div>
    <section class="card effect">${preview([nameAndLogo(state.draft), legalLinks(state.draft)])}
      <button class="main">${say('staff.save')}</button></section>
  </form>`;

/** @param {import('../common/desk.js').Drawn[]} parts */
const preview = (parts) =>
  parts.some((each) => each !== nothing) ? html`<h2>${say('staff.how-it-looks')}</h2>${parts}` : nothing;

const isColour = () => /^#[0-9a-f]{6}$/i.test(state.draft.colour ?? '');

/** @param {Event} event */
function onInput(event) {
  const { name, type } = /** @type {HTMLInputElement} */ (event.target);
  if (type !== 'file') {
    state.draft = { ...state.draft, [name]: inputValue(event) };
    show();
  }
}

/** @param {Event} event */
const chooseLogo = (event) =>
  attempt(async () => {
    const input = /** @type {HTMLInputElement} */ (event.target);
    const file = input.files?.[0];
    input.value = ''; // so that the same file can be selected again after editing it
    if (file && file.size > logoBytesMax) {
      throw fieldError('logo', say('staff.logo-large', { size: Math.ceil(file.size / 1000) }));
    } else if (file) {
      const picture = new Image();
      picture.src = `data:${file.type};base64,${await toBase64(file)}`;
      await picture.decode().catch(() => {
        throw fieldError('logo', say('staff.logo-wrong'));
      });
      state.draft.logo = picture.src;
    }
  });

/** @param {SubmitEvent} event */
function save(event) {
  event.preventDefault();
  return attempt(async () => {
    const body = Object.fromEntries(Object.entries(state.draft).map(([name, text]) => [name, text.trim()]));
    if (body.default_language === state.saved.default_language) {
      delete body.default_language; // the language may have been removed since
    }
    try {
      state.saved = await ask('/v1/library', { verb: 'PATCH', body });
      state.draft = { ...state.saved };
    } catch (error) {
      throw error instanceof Problem && error.field in body ? fieldError(error.field, refusalText(error)) : error;
    }
    useLibrary(state.draft);
  }, say('staff.said-library'));
}

/**
 * Explains why the API refused a field.
 * @param {Problem} refused
 */
function refusalText({ field: name, message }) {
  if (name in titles) {
    return say('staff.link-wrong', { link: say(titles[/** @type {keyof typeof titles} */ (name)]) });
  }
  return name === 'colour'
    ? say(isColour() ? 'staff.colour-pale' : 'staff.colour-wrong')
    : name === 'logo'
      ? say('staff.logo-wrong')
      : message;
}

/**
 * Focuses an invalid field and returns the error for it.
 * @param {string} name
 * @param {string} detail
 */
function fieldError(name, detail) {
  /** @type {HTMLElement | null} */ (document.querySelector(`form [name=${name}]`))?.focus();
  return new Problem(400, { detail });
}
