/** Lets staff edit the library's branding: the name, logo, colour and links that all pages show. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { languages, say } from '../../shared/base/words.js';
import { nameAndLogo, legalLinks, useLibrary } from '../../shared/ui/library.js';
import { field, toBase64, saveButton, select, inputValue } from '../common/components.js';
import { attempt, show } from '../common/desk.js';
import { Draft } from '../common/draft.js';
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

/** @type {Record<string, import('../../shared/base/words.js').Text>} */
const labels = {
  name: 'staff.library-name',
  contact: 'staff.library-contact',
  default_language: 'field.default_language',
  logo: 'staff.logo',
  colour: 'staff.colour',
  ...titles,
};

/** @typedef {Record<string, string>} Fields */

/** @param {Fields} library @returns {Fields} */
const fieldsOf = (library) => Object.fromEntries(Object.keys(labels).map((name) => [name, library[name] ?? '']));

const draft = new Draft(async () => {
  const library = await ask('/v1/library');
  return { fields: fieldsOf(library), revision: library.revision };
});

/** @type {import('../common/desk.js').Page} */
export const libraryPage = {
  enter: () => loadPageData(() => draft.load()),
  saveButtons: () => saveButton('branding'),
  view: () => html`
    <p class="lead">${say('staff.library-how')}</p>
    ${withPageData(settings)}`,
};

const settings = () => html`
  <form id="branding" class="with-preview" novalidate @input=${onInput} @submit=${save}>
    <div>
      <section class="card columns">
        ${field(say('staff.library-name'), 'name', draft.values.name, { max: 100 })}
        ${field(say('staff.library-contact'), 'contact', draft.values.contact)}
        ${select(
          say('field.default_language'),
          'default_language',
          Object.entries(languages).map(([id, text]) => ({ id, text, lang: id })),
          draft.values.default_language || 'en',
        )}
        <label class="field">${say('staff.logo')}
          <input type="file" name="logo" accept=${logoTypes} @change=${chooseLogo}></label>
        ${
          draft.values.logo
            ? html`
          <div><button type="button" @click=${() => {
            draft.edit('logo', '');
            show();
          }}>${say('staff.no-logo')}
            </button></div>`
            : nothing
        }
        <div class="row colour">
          ${field(say('staff.colour'), 'colour', draft.values.colour, { hint: defaultColour, max: 7 })}
          <input type="color" name="colour" aria-label=${say('staff.choose-colour')}
            .value=${isColour() ? draft.values.colour : defaultColour}></div>
      </section>
      <section class="card columns"><h2>${say('staff.links')}</h2>
        ${linkNames.map((name) =>
          field(say(titles[name]), name, draft.values[name], { type: 'url', max: 500, hint: 'https://' }),
        )}</section>
    </div>
    ${preview([nameAndLogo(draft.values), legalLinks(draft.values)])}
  </form>`;

/** @param {import('../common/desk.js').Drawn[]} parts */
const preview = (parts) =>
  parts.some((each) => each !== nothing)
    ? html`<section class="card effect"><h2>${say('staff.how-it-looks')}</h2>${parts}</section>`
    : nothing;

const isColour = () => /^#[0-9a-f]{6}$/i.test(draft.values.colour ?? '');

/** @param {Event} event */
function onInput(event) {
  const { name, type } = /** @type {HTMLInputElement} */ (event.target);
  if (type !== 'file') {
    draft.edit(name, inputValue(event));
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
      draft.edit('logo', picture.src);
    }
  });

/** @param {SubmitEvent} event */
function save(event) {
  event.preventDefault();
  return attempt(async () => {
    await draft.save(send, (name, value) => [say(labels[name]), name === 'logo' && value ? '…' : value]);
    useLibrary(draft.saved);
  }, say('staff.said-library'));
}

/** @param {object} precondition */
async function send(precondition) {
  const changes = Object.fromEntries(Object.entries(draft.edits).map(([name, text]) => [name, text?.trim()]));
  try {
    return fieldsOf(await ask('/v1/library', { verb: 'PATCH', body: { ...changes, ...precondition } }));
  } catch (error) {
    throw error instanceof Problem && error.field in changes ? fieldError(error.field, refusalText(error)) : error;
  }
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
