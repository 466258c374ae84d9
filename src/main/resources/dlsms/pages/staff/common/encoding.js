/** Lets staff choose the encoding of a text file that the server can't read as UTF-8. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { language, locale, say } from '../../shared/base/words.js';
import { inputValue } from './components.js';
import { show } from './desk.js';

/**
 * The encodings on offer, each with the languages for which it is preselected. The first is for all other languages.
 * These are the browsers' names. Java knows them too, except for one that `requested` translates.
 * @type {Record<string, string[]>}
 */
const languagesByEncoding = {
  'windows-1252': ['en', 'de', 'fr', 'es'],
  'windows-1250': ['pl', 'cs', 'hu', 'ro', 'sk', 'sl', 'hr', 'bs', 'sq', 'sr-Latn'],
  'windows-1251': ['ru', 'uk', 'bg', 'sr', 'be', 'mk', 'kk', 'ky', 'mn'],
  'windows-1253': ['el'],
  'windows-1254': ['tr', 'az'],
  'windows-1255': ['he'],
  'windows-1256': ['ar', 'fa', 'ur'],
  'windows-1257': ['lt', 'lv', 'et'],
  'windows-1258': ['vi'],
  'windows-874': ['th'],
  GB18030: ['zh-Hans'],
  Big5: ['zh-Hant'],
  'windows-31j': ['ja'],
  'windows-949': ['ko'],
  'EUC-JP': [],
  'ISO-8859-2': [],
  'ISO-8859-15': [],
  'KOI8-R': [],
  'x-mac-roman': [],
  'UTF-16LE': [],
  'UTF-16BE': [],
};

const labelLanguagesMax = 4;
const sampleLinesMax = 3;
const sampleCharsMax = 120;

/** The encoding that staff chose last. The next file, such as the corrected one, probably has it too. */
let lastChosen = '';

/**
 * Returns the encoding in which Excel saves CSV files on a computer with this language.
 * @param {string} tag
 */
function usualEncoding(tag) {
  const { language: base, script } = new Intl.Locale(tag).maximize();
  const names = Object.keys(languagesByEncoding);
  const find = (/** @type {string} */ wanted) => names.find((name) => languagesByEncoding[name].includes(wanted));
  return find(`${base}-${script}`) ?? find(base) ?? names[0];
}

/** @param {string} name */
function encodingLabel(name) {
  const displayNames = new Intl.DisplayNames(locale, { type: 'language' });
  const tags = languagesByEncoding[name];
  const listed = tags.slice(0, labelLanguagesMax).map((tag) => displayNames.of(tag));
  return tags.length ? `${listed.join(', ')}${tags.length < labelLanguagesMax ? '' : ', …'} (${name})` : name;
}

/**
 * Returns the first lines that depend on the encoding. In a long file, the import's own preview may show none of them.
 * @param {ArrayBuffer} bytes @param {string} name
 */
function sampleLines(bytes, name) {
  const lines = new TextDecoder(name).decode(bytes).split(/[\r\n]+/);
  return lines
    .map((line) => ({ line, at: line.search(/\P{ASCII}/u) }))
    .filter(({ at }) => at >= 0)
    .slice(0, sampleLinesMax)
    .map(({ line, at }) => line.slice(Math.max(0, at - sampleCharsMax / 2)).slice(0, sampleCharsMax));
}

/** The encoding of one chosen file. */
export class EncodingChoice {
  /** @param {Blob} [file] */
  constructor(file = new Blob()) {
    this.file = file;
    /** The name in the menu. Empty, and without a menu, unless the server has asked for an encoding. */
    this.name = '';
    this.isRefused = false;
    /** @type {string[]} */
    this.sample = [];
  }

  /** The value for a request's field `encoding`. */
  get requested() {
    return this.name === 'x-mac-roman' ? 'x-MacRoman' : this.name || undefined;
  }

  /**
   * Requests a preview. If the server asks for an encoding, preselects one and requests the preview again.
   * @template T
   * @param {() => Promise<T>} request must send `requested`
   * @returns {Promise<T | undefined>} undefined if the file is not valid in the chosen encoding
   */
  async preview(request) {
    const { name } = this;
    let response;
    try {
      response = await request();
      this.isRefused = false;
    } catch (error) {
      if (!(error instanceof Problem && error.field === 'encoding')) {
        throw error;
      }
      this.isRefused = Boolean(name);
      if (!name) {
        const library = await ask('/v1/library');
        await this.choose(lastChosen || usualEncoding(library.default_language || language));
      }
    }
    // Staff may also have chosen another encoding while the preview was loading.
    return name === this.name ? response : this.preview(request);
  }

  /** @param {string} name */
  async choose(name) {
    const bytes = await this.file.arrayBuffer();
    Object.assign(this, { name, sample: sampleLines(bytes, name) });
  }

  /** @param {() => unknown} onChange requests the preview again */
  render(onChange) {
    const change = async (/** @type {Event} */ event) => {
      lastChosen = inputValue(event);
      await this.choose(lastChosen);
      onChange();
      show();
    };
    return this.name
      ? html`
    <div class="encoding">
      <p>${say('staff.encoding-how')}</p>
      <label class="field">${say('staff.encoding')}
        <select name="encoding" @change=${change}>${Object.keys(languagesByEncoding).map(
          (name) => html`<option value=${name} .selected=${name === this.name}>${encodingLabel(name)}</option>`,
        )}</select></label>
      <div role="status">${this.sample.map((line) => html`<div dir="auto">${line}</div>`)}</div>
      ${this.isRefused ? html`<p class="alert" role="alert">${say('staff.encoding-wrong')}</p>` : nothing}
    </div>`
      : nothing;
  }
}
