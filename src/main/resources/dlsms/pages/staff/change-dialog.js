/** The dialog for every change that can displace people. It shows the effects first, and its button names them. */

import { html, nothing } from '../lib/lit-html.js';
import { ask } from '../api.js';
import { reactionMillis } from '../taps.js';
import { actionWithEffect, affectedCount, effectsText, effectsView } from './change-preview.js';
import { desk, loadOptional, showDialog } from './desk.js';
import { form, formValues } from './parts.js';

/** @typedef {import('./change-preview.js').Preview} Preview */
/** @typedef {import('./desk.js').Drawn} Drawn */
/** @typedef {Record<string, string>} Values */
/** @typedef {{path: string, body: object}} Request */

/**
 * @typedef {object} Change
 * @property {string} title
 * @property {(displaces: boolean) => Drawn} content `displaces` is whether reservations would lose their seat or time
 * @property {(displaces: boolean) => string} action the button's label without the effect, or empty for no button
 * @property {(values: Values) => Request[]} previewRequests
 * @property {(values: Values, displaces: boolean, previews: Preview[]) => Promise<void>} send
 * @property {string} [said] the confirmation message
 * @property {Drawn} [extraButtons]
 */

const debounceMillis = 250;

/** @param {Change} change */
export function showChangeDialog(change) {
  showDialog(new ChangeDialog(change).view);
}

class ChangeDialog {
  /** @param {Change} change */
  constructor(change) {
    this.change = change;
    /** @type {Preview[]} */
    this.previews = [];
    /** When the effects on the screen last changed. */
    this.shownAt = 0;
    /** Identifies the input for which the latest preview was requested. */
    this.inputKey = '';
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    this.timer = undefined;
    this.view = () => this.render();
  }

  get isOpen() {
    return desk.dialog === this.view;
  }

  render() {
    const { change, previews } = this;
    const displaces = affectedCount(previews) > 0;
    const action = change.action(displaces);
    const schedule = () => this.schedulePreview();
    schedule();
    const onKeyDown = (/** @type {KeyboardEvent} */ event) => this.keepEnterFromConfirming(event);
    return html`<div class="change" @input=${schedule} @change=${schedule} @keydown=${onKeyDown}>${form(
      change.title,
      change.content(displaces),
      action ? { text: actionWithEffect(action, previews), send: (values) => this.submit(values) } : undefined,
      html`<div class="effects-slot" role="status">${effectsText(previews) ? effectsView(previews) : nothing}</div>
        ${change.extraButtons ?? nothing}`,
    )}</div>`;
  }

  /** If people are affected, Enter in a field only moves the focus to the button. @param {KeyboardEvent} event */
  keepEnterFromConfirming(event) {
    if (event.key === 'Enter' && event.target instanceof HTMLInputElement && effectsText(this.previews)) {
      event.preventDefault();
      /** @type {HTMLElement | null} */ (document.querySelector('dialog footer .main'))?.focus();
    }
  }

  /** Updates the effects while staff edit the form. Errors are shown only when they submit it. */
  schedulePreview() {
    this.timer ??= setTimeout(() => {
      this.timer = undefined;
      const element = /** @type {HTMLFormElement | null} */ (document.querySelector('dialog form.sheet:valid'));
      if (element && this.isOpen && !desk.isBusy && this.keyOf(formValues(element)) !== this.inputKey) {
        loadOptional(() => this.loadPreview(formValues(element)));
      }
    }, debounceMillis);
  }

  /** The reason is left out, because it changes no effect. @param {Values} values */
  keyOf(values) {
    return JSON.stringify(this.change.previewRequests({ ...values, reason: '' }));
  }

  /** @param {Values} values */
  async loadPreview(values) {
    const key = this.keyOf(values);
    this.inputKey = key;
    const previews = [];
    for (const { path, body } of this.change.previewRequests(values)) {
      previews.push(await ask(path, { verb: 'POST', body }));
      if (key !== this.inputKey || !this.isOpen) {
        return;
      }
    }
    this.setPreviews(previews);
  }

  /** @param {Preview[]} previews */
  setPreviews(previews) {
    if (effectsText(previews) !== effectsText(this.previews)) {
      this.shownAt = performance.now();
    }
    this.previews = previews;
  }

  /** Makes the change, unless it has effects that staff have not seen. @param {Values} values */
  async submit(values) {
    const seenUntil = performance.now() - reactionMillis;
    await this.loadPreview(values);
    const hasUnseenEffects = effectsText(this.previews) && this.shownAt > seenUntil;
    if (!this.isOpen || hasUnseenEffects || this.keyOf(values) !== this.inputKey) {
      return;
    }
    await this.change.send(values, affectedCount(this.previews) > 0, this.previews);
    if (!this.isOpen) {
      desk.statusMessage ||= this.change.said ?? '';
    }
  }
}
