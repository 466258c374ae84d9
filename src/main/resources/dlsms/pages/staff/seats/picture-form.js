/** The form for an area's picture or a room's photo, and its descriptions. Nothing changes until it is saved. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { languages, say } from '../../shared/base/words.js';
import { pictureUrl } from '../../shared/ui/plan-picture.js';
import { form, toBase64 } from '../common/components.js';
import {
  areaName,
  dismissDialog,
  desk,
  showDialog,
  branchPath,
  refreshAreas,
  sayOfSeat,
  seatName,
  show,
} from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import {
  sizeLimits,
  dataUrl,
  fileMegabytesMax,
  prepareUpload,
  rasterise,
  svgType,
  UnusableFileError,
} from './picture-file.js';

/**
 * @typedef {object} Subject
 * @property {'plan' | 'photo'} kind
 * @property {string} name
 * @property {string} alt
 * @property {string} address where the picture is set
 * @property {import('../../shared/ui/plan-picture.js').Picture} [picture]
 */

const descriptionCharsMax = 300;

/** @param {string} id */
export const editAreaPicture = (id) =>
  edit({
    kind: 'plan',
    name: areaName(id),
    alt: say('staff.plan-of', { area: areaName(id) }),
    address: `${branchPath(desk.branch)}/areas/${encodeURIComponent(id)}/picture`,
    picture: desk.areas.find((each) => each.id === id)?.picture,
  });

/** @param {import('../common/desk.js').Seat} room */
export const editRoomPhoto = (room) =>
  edit({
    kind: 'photo',
    name: sayOfSeat('staff.seat-named', room.id),
    alt: say('room.photo', { seat: seatName(room) }),
    address: `/v1/seats/${room.id}/picture`,
    picture: room.picture,
  });

/** @param {Subject} subject */
function edit(subject) {
  const editor = new PictureForm(subject);
  showDialog(() => editor.view());
}

class PictureForm {
  /** @param {Subject} subject */
  constructor(subject) {
    this.subject = subject;
    /**
     * The file to upload. It is empty to remove the picture, and undefined to keep it.
     * @type {Blob | undefined}
     */
    this.file = undefined;
    this.preview = this.savedPreview;
    this.refusal = '';
    /**
     * Settles when the chosen file has been scaled down.
     * @type {Promise<void> | undefined}
     */
    this.preparing = undefined;
  }

  get savedPreview() {
    return this.subject.picture?.hash ? pictureUrl(this.subject.picture) : '';
  }

  view() {
    const { kind, name, alt, picture } = this.subject;
    return form(
      `${say(`picture.title-${kind}`)} · ${name}`,
      html`
      <p class="small">${say(`picture.how-${kind}`)}</p>
      ${this.preview ? html`<img class="picture-preview" src=${this.preview} alt=${alt}>` : nothing}
      ${this.buttons()}
      <fieldset class="local-names"><legend>${say('picture.descriptions')}</legend>
        <p class="small">${say('picture.descriptions-how')}</p>
        ${Object.entries(languages).map(
          ([tag, title]) => html`
          <label class="field" lang=${tag}>${title}
            <input name="description_${tag}" dir="auto" maxlength=${descriptionCharsMax} autocomplete="off"
              .value=${picture?.descriptions?.[tag] ?? ''}></label>`,
        )}</fieldset>`,
      { text: say('staff.save'), send: (values) => this.save(values) },
    );
  }

  buttons() {
    const { kind } = this.subject;
    const isRemoved = this.file?.size === 0;
    return html`
      <div class="row picture-buttons">
        <label class="button">${say(this.preview ? `picture.replace-${kind}` : `picture.add-${kind}`)}
          <input class="unseen" type="file" accept="image/png,image/jpeg,image/webp,${svgType}"
            ?disabled=${Boolean(this.preparing)} @change=${(/** @type {Event} */ event) =>
              this.chooseFile(event)}></label>
        ${
          this.preview || isRemoved
            ? html`
          <button type="button" class="remove" ?disabled=${Boolean(this.preparing)}
            @click=${() => this.toggleRemoval()}>${say(isRemoved ? 'staff.undo' : 'staff.remove')}</button>`
            : nothing
        }
        <small class="grow" role="status">${
          this.preparing
            ? say('picture.preparing')
            : isRemoved
              ? say('picture.removed')
              : this.file
                ? say('picture.unsaved')
                : ''
        }</small>
        ${this.refusal ? html`<p class="alert" role="alert">${this.refusal}</p>` : nothing}</div>`;
  }

  /** @param {Event} event */
  async chooseFile(event) {
    const input = /** @type {HTMLInputElement} */ (event.target);
    const chosenFile = input.files?.[0];
    if (!chosenFile) {
      return;
    }
    this.refusal = '';
    this.preparing = prepareUpload(chosenFile, sizeLimits[this.subject.kind])
      .then(async (file) => {
        Object.assign(this, { file, preview: await dataUrl(file) });
      })
      .catch((error) => this.showFileError(error))
      .finally(() => {
        this.preparing = undefined;
      });
    show();
    await this.preparing;
    input.value = ''; // lets staff choose the same file again
    show();
    if (document.activeElement === document.body) {
      input.focus();
    }
  }

  toggleRemoval() {
    this.file = this.preview && this.savedPreview ? new Blob() : undefined;
    this.preview = this.preview ? '' : this.savedPreview;
    this.refusal = '';
    show();
  }

  /** @param {Record<string, string>} values */
  async save(values) {
    if (this.preparing) {
      await this.preparing;
      if (this.refusal) {
        return;
      }
    }
    const changedDescriptions = Object.keys(languages)
      .map((tag) => [tag, values[`description_${tag}`]])
      .filter(([tag, text]) => text !== (this.subject.picture?.descriptions?.[tag] ?? ''));
    try {
      if (this.file || changedDescriptions.length) {
        await this.send(this.file, Object.fromEntries(changedDescriptions));
        await refreshAreas();
        feedback.confirm(say('picture.saved'));
      }
      dismissDialog();
    } catch (error) {
      this.showFileError(error);
      show();
      document.querySelector('.picture-buttons')?.scrollIntoView({ block: 'nearest' });
    }
  }

  /**
   * Uploads the changes. An SVG file that the server refuses, for example for its scripts, is rasterised and sent
   * again.
   * @param {Blob | undefined} file
   * @param {Record<string, string>} descriptions
   * @returns {Promise<void>}
   */
  async send(file, descriptions) {
    const content = file?.size ? await toBase64(file) : file && '';
    try {
      await ask(this.subject.address, { verb: 'POST', body: { content, descriptions } });
    } catch (error) {
      if (!(error instanceof Problem && error.field === 'content')) {
        throw error;
      }
      if (error.detail.includes('only links to its picture')) {
        throw new UnusableFileError('only-linked');
      }
      if (file?.type !== svgType) {
        throw new UnusableFileError('unreadable');
      }
      await this.send(await rasterise(file, sizeLimits[this.subject.kind]), descriptions);
    }
  }

  /**
   * If the error concerns the chosen file, shows it beside the file button. Rethrows any other error.
   * @param {unknown} error
   */
  showFileError(error) {
    if (error instanceof UnusableFileError) {
      this.refusal = say(`picture.${error.why}`, { megabytes: fileMegabytesMax });
    } else if (error instanceof Problem && error.details.limit === 'picturesBytesMax') {
      this.refusal = say('picture.storage-full');
    } else {
      throw error;
    }
  }
}
