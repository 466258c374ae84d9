/** Lets staff override the texts of pages and emails, and add languages. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { saveFile } from '../../shared/base/save-file.js';
import { sayCount, language, toSearchText, say } from '../../shared/base/words.js';
import { quoteBadValue } from '../common/bad-value.js';
import { field, form, toBase64, inputValue } from '../common/components.js';
import { attempt, dismissDialog, refreshInBackground, showDialog, show } from '../common/desk.js';
import { changedValues, conflictText, guardedSave } from '../common/guarded-save.js';
import { loadPageData, withPageData } from '../common/view-state.js';

/** @typedef {Required<import('../common/desk.js').Schemas['TextForm']>} Form */
/** @typedef {Omit<Required<import('../common/desk.js').Schemas['TextEntry']>, 'forms'> & {forms: Form[]}} Entry */

const paragraphKey = 'email:paragraph';
const resultsShownMax = 30;
const conflictsShownMax = 5;
const textCharsMax = 2_000;
const fileBytesMax = 750_000;

const state = {
  language,
  bundled: true,
  /** @type {Record<string, string>} */
  languages: {},
  /** @type {Entry[]} */
  texts: [],
  /** @type {string | undefined} */
  revision: undefined,
  query: '',
  showsUntranslated: false,
};

/** The language that was requested last. Responses for other languages are outdated. */
let requestedLanguage = language;

const path = (tag = state.language) => `/v1/texts/${encodeURIComponent(tag)}`;

async function read(tag = state.language) {
  requestedLanguage = tag;
  const answer = await ask(path(tag));
  if (tag === requestedLanguage) {
    Object.assign(state, answer);
    state.showsUntranslated = state.showsUntranslated && state.texts.some((each) => each.untranslated);
  }
}

/** @type {import('../common/desk.js').Page} */
export const textsPage = {
  enter: () => loadPageData(read),
  view: () => html`
    <p class="lead">${say('texts.how')}</p>
    ${withPageData(() => html`<div class="own-texts">${languageCard()}${paragraphCard()}${searchCard()}</div>`)}`,
};

/** @param {Entry} entry */
const isOverridden = (entry) => Boolean(entry.problem) || entry.forms.some((each) => each.own_text);

/** @param {Form} each */
const effectiveText = (each) => each.own_text || each.default_text;

function languageCard() {
  const untranslatedCount = state.texts.filter((each) => each.untranslated).length;
  const total = state.texts.filter((each) => each.english).length;
  return html`
    <section class="card">
      <label class="field">${say('staff.language')}
        <select name="language" @change=${(/** @type {Event} */ event) =>
          refreshInBackground(() => read(inputValue(event)))}>
          ${Object.entries(state.languages).map(
            ([tag, name]) => html`
            <option value=${tag} lang=${tag} .selected=${tag === state.language}>${name}</option>`,
          )}</select></label>
      ${
        untranslatedCount
          ? html`<p class="coverage">${sayCount('texts.missing', untranslatedCount, { total })}</p>`
          : nothing
      }
      <div class="row">
        <button @click=${download}>${say('texts.download')}</button>
        <button @click=${() => upload(state.language)}>${say('texts.upload')}</button>
        <button @click=${() => upload('')}>${say('texts.add')}</button>
        ${
          state.texts.some(isOverridden)
            ? html`<button class="danger" @click=${remove}>${removalLabel()}</button>`
            : nothing
        }</div>
    </section>`;
}

function paragraphCard() {
  const entry = /** @type {Entry} */ (state.texts.find((each) => each.key === paragraphKey));
  return html`
    <section class="card paragraph"><h2>${say('texts.paragraph')}</h2>
      <p class="wording" dir="auto">${effectiveText(entry.forms[0]) || say('texts.paragraph-how')}</p>
      <div><button @click=${() => edit(entry)}>${say('texts.edit-paragraph')}</button></div></section>`;
}

/** Returns the texts that match the search, or the library's own texts if there is no search. */
function matchingTexts() {
  const words = toSearchText(state.query).split(/\s+/).filter(Boolean);
  const matches = (/** @type {Entry} */ entry) => {
    const searchText = toSearchText(
      [entry.key, entry.english, ...entry.forms.flatMap((each) => [each.default_text, each.own_text])].join(' '),
    );
    return words.every((word) => searchText.includes(word));
  };
  const length = (/** @type {Entry} */ entry) => (words.length ? effectiveText(entry.forms[0]).length : 0);
  return state.texts
    .filter((each) => (state.showsUntranslated ? each.untranslated : words.length || isOverridden(each)))
    .filter((each) => each.key !== paragraphKey && matches(each))
    .sort((one, other) => Number(!one.problem) - Number(!other.problem) || length(one) - length(other));
}

function searchCard() {
  const results = matchingTexts();
  const isSearch = state.query.trim() || state.showsUntranslated;
  return html`
    <section class="card">
      <label class="field">${say('texts.search')}
        <input type="search" name="query" autocomplete="off" .value=${state.query}
          @input=${(/** @type {Event} */ event) => {
            state.query = inputValue(event);
            show();
          }}></label>
      ${
        state.texts.some((each) => each.untranslated)
          ? html`
        <label class="box"><input type="checkbox" .checked=${state.showsUntranslated}
          @change=${() => {
            state.showsUntranslated = !state.showsUntranslated;
            show();
          }}>
          ${say('texts.only-untranslated')}</label>`
          : nothing
      }
      <p class="small" role="status">${sayCount(isSearch ? 'texts.found' : 'texts.own', results.length)}</p>
      ${results.length ? html`<ul>${results.slice(0, resultsShownMax).map(row)}</ul>` : nothing}
      ${
        results.length > resultsShownMax
          ? html`<p class="small">${say('texts.more', { shown: resultsShownMax })}</p>`
          : nothing
      }
    </section>`;
}

/** @param {Entry} entry */
const row = (entry) => html`
  <li><button data-key=${entry.key} @click=${() => edit(entry)}>
    <bdi lang=${entry.untranslated ? 'en' : state.language}>${effectiveText(entry.forms[entry.forms.length - 1])}</bdi>
    <small><bdi translate="no">${entry.key}</bdi>
      ${
        isOverridden(entry) ? html` · <b>${say(entry.problem ? 'texts.unused' : 'texts.changed')}</b>` : nothing
      }</small>
  </button></li>`;

/** Labels a plural form with some of the numbers that use it. @param {Entry} entry @param {Form} each */
function pluralFormLabel(entry, each) {
  if (entry.forms.length === 1) {
    return say('texts.text');
  }
  const rules = new Intl.PluralRules(state.language);
  const numbers = [...Array(200).keys(), 1_000_000, 1.5].filter(
    (number) => each.key === `${entry.key}_${rules.select(number)}`,
  );
  return say('texts.text-for', { numbers: numbers.slice(0, 3).join(', ') + (numbers.length > 3 ? ', …' : '') });
}

/** @param {Entry} entry */
function edit(entry) {
  const defaultText = entry.forms[entry.forms.length - 1].default_text;
  const reload = watchTexts(entry.key);
  const save = (/** @type {Record<string, string>} */ texts) => change(() => reload(texts), path(), 'PATCH', { texts });
  showDialog(() =>
    form(
      say(entry.key === paragraphKey ? 'texts.paragraph' : 'texts.edit'),
      html`
    ${entry.problem ? html`<p>${say('texts.unused-why', { problem: entry.problem })}</p>` : nothing}
    ${entry.forms.map(
      (each, at) => html`
      <label class="field">${pluralFormLabel(entry, each)}
        <textarea name=${each.key} rows="3" lang=${state.language} dir="auto" maxlength=${textCharsMax}
          ?autofocus=${!at} .value=${effectiveText(each)}></textarea></label>`,
    )}
    ${defaultText ? html`<p class="small original">${say('texts.default', { text: defaultText })}</p>` : nothing}
    ${defaultText.includes('{{') ? html`<p class="small">${say('texts.placeholders')}</p>` : nothing}`,
      { text: say('staff.save'), send: save, said: say('texts.saved') },
      isOverridden(entry)
        ? html`
    <button type="button" @click=${() => attempt(() => save({ [entry.key]: '' }), say('texts.saved'))}>
      ${say('texts.reset')}</button>`
        : undefined,
    ),
  );
}

const download = () =>
  attempt(async () => {
    const { content } = await ask(`${path()}/file`);
    const bytes = Uint8Array.from(atob(content), (each) => each.charCodeAt(0));
    saveFile(`${state.language}.json`, new Blob([bytes], { type: 'application/json' }));
  });

/** @param {string} tag empty for a new language */
function upload(tag) {
  const reload = tag ? watchTexts() : async () => ({});
  showDialog(() =>
    form(
      say(tag ? 'texts.upload' : 'texts.add'),
      html`
    <p>${tag ? say('texts.upload-how', { language: state.languages[tag] }) : say('texts.add-how')}</p>
    ${tag ? nothing : field(say('texts.tag'), 'tag', '', { isNeeded: true, max: 35 })}
    <label class="field">${say('texts.file')}
      <input type="file" accept=".json,application/json" required></label>`,
      {
        text: say('staff.save'),
        said: say('texts.saved'),
        send: async (values) => {
          const enteredTag = values.tag?.replace(/_/g, '-').toLowerCase();
          if (!tag) {
            await read(); // a colleague may have added the language
          }
          if (Object.keys(state.languages).some((each) => each.toLowerCase() === enteredTag)) {
            throw new Problem(400, { detail: say('texts.exists') });
          }
          const input = /** @type {HTMLInputElement} */ (document.querySelector('dialog [type=file]'));
          const file = /** @type {FileList} */ (input.files)[0];
          input.value = ''; // a browser can't read a chosen file again after it has been corrected
          if (file.size > fileBytesMax) {
            throw new Problem(400, { detail: say('texts.too-large', { max: fileBytesMax / 1_000 }) });
          }
          await change(reload, `${path(tag || values.tag)}/file`, 'POST', { content: await toBase64(file) });
          Object.assign(state, { query: '', showsUntranslated: false });
        },
      },
    ),
  );
}

const removalLabel = () => say(state.bundled ? 'texts.reset-all' : 'texts.remove');

function remove() {
  const reload = watchTexts();
  showDialog(() =>
    form(removalLabel(), html`<p>${say('texts.remove-how', { language: state.languages[state.language] })}</p>`, {
      text: removalLabel(),
      said: say('texts.saved'),
      send: async () => {
        await guardedSave(reload, ({ expected_revision: revision }) =>
          ask(`${path()}?expected_revision=${revision}`, { verb: 'DELETE' }),
        );
        await read(state.bundled ? state.language : 'en');
        dismissDialog();
      },
    }),
  );
}

/**
 * Returns the function that reloads the texts before a save, and reports those that a colleague has changed.
 * @param {string} [key] the text that the form replaces; by default all
 */
function watchTexts(key) {
  const ownTexts = () =>
    Object.fromEntries(
      state.texts
        .filter((each) => !key || each.key === key)
        .flatMap((entry) => entry.forms.map((each) => [each.key, each.own_text])),
    );
  let seen = ownTexts();
  return async (/** @type {Record<string, string>} */ input = {}) => {
    await read();
    const changes = Object.entries(changedValues(seen, ownTexts()))
      .filter(([name, text]) => text !== input[name])
      .slice(0, conflictsShownMax);
    seen = ownTexts();
    const conflict = conflictText(changes.map(([name, text]) => [key ? say('texts.text') : name, text ?? '']));
    return { revision: state.revision, conflict };
  };
}

/**
 * Sends a change to the texts. If the server refuses a value, shows the server's own message, because that message
 * names the affected text keys.
 * @param {() => Promise<import('../common/guarded-save.js').Latest>} reload
 * @param {string} requestPath @param {string} verb @param {object} body
 */
async function change(reload, requestPath, verb, body) {
  const response = await guardedSave(reload, (precondition) =>
    ask(requestPath, { verb, body: { ...body, ...precondition } }),
  ).catch(quoteBadValue('texts.refused'));
  await read(response.language);
  dismissDialog();
}
