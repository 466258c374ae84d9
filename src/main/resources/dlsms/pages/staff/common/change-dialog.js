/** The dialog for every change that can displace people. It shows the effects first, and its button names them. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { reactionMillis } from '../../shared/base/taps.js';
import { withProgress } from '../../shared/ui/progress.js';
import { actionWithEffect, affectedCount, effectsText, effectsView } from './change-preview.js';
import { form, formValues } from './components.js';
import { desk, loadOptional, show, showDialog } from './desk.js';
import * as feedback from './feedback.js';

/** @typedef {import('./change-preview.js').Preview} Preview */
/** @typedef {import('./desk.js').Drawn} Drawn */
/** @typedef {Record<string, string>} Values */
/** @typedef {{path: string, body: object}} Request */

/**
 * @typedef {object} Change
 * @property {string} title
 * @property {(displaces: boolean, preview: Preview) => Drawn} content `displaces` is whether reservations would lose
 *   their seat or time
 * @property {(displaces: boolean) => string} action the button's label without the effect, or empty for no button
 * @property {(values: Values) => Request | undefined} previewRequest undefined if there is nothing to preview
 * @property {(values: Values, displaces: boolean) => Promise<void>} send
 * @property {boolean} [contentHasEffects] whether `content` shows the effects, which the footer then leaves out
 * @property {string} [said] the confirmation message
 * @property {Drawn} [extraButtons]
 */

const debounceMillis = 250;

/** @param {Request | undefined} request */
const keyOf = (request) => (request ? JSON.stringify(request) : '');

/** @param {Change} change */
export function showChangeDialog(change) {
  showDialog(new ChangeDialog(change).view);
}

class ChangeDialog {
  /** @param {Change} change */
  constructor(change) {
    this.change = change;
    /** @type {Preview} */
    this.preview = {};
    /** Why the effects of the current input are unknown. */
    this.failure = '';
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
    const { change, preview } = this;
    const displaces = affectedCount(preview) > 0;
    const action = change.action(displaces);
    const schedule = () => this.schedulePreview();
    schedule();
    const onKeyDown = (/** @type {KeyboardEvent} */ event) => this.keepEnterFromConfirming(event);
    return html`<div class="change" @input=${schedule} @change=${schedule} @keydown=${onKeyDown}>${form(
      change.title,
      change.content(displaces, preview),
      action ? { text: actionWithEffect(action, preview), send: (values) => this.submit(values) } : undefined,
      html`<div class="effects-slot" role="status">${this.effects()}</div>${change.extraButtons ?? nothing}`,
    )}</div>`;
  }

  effects() {
    if (this.failure) {
      return feedback.problem ? nothing : html`<p class="warning failure">${this.failure}</p>`;
    }
    return effectsText(this.preview) && !this.change.contentHasEffects ? effectsView(this.preview) : nothing;
  }

  /** If people are affected, Enter in a field only moves the focus to the button. @param {KeyboardEvent} event */
  keepEnterFromConfirming(event) {
    if (event.key === 'Enter' && event.target instanceof HTMLInputElement && effectsText(this.preview)) {
      event.preventDefault();
      /** @type {HTMLElement | null} */ (document.querySelector('dialog footer .main'))?.focus();
    }
  }

  /** Updates the effects while staff edit the form. */
  schedulePreview() {
    this.timer ??= setTimeout(() => {
      this.timer = undefined;
      const element = /** @type {HTMLFormElement | null} */ (document.querySelector('dialog form.sheet'));
      if (element && this.isOpen && !desk.isBusy) {
        const request = element.matches(':valid') ? this.requestFor(formValues(element)) : undefined;
        if (keyOf(request) !== this.inputKey) {
          const load = () => this.loadPreview(request).finally(show);
          loadOptional(() => withProgress(load, () => this.isOpen));
        }
      }
    }, debounceMillis);
  }

  /** The reason is left out, because it changes no effect. @param {Values} values */
  requestFor(values) {
    return this.change.previewRequest({ ...values, reason: '' });
  }

  /** @param {Request | undefined} request */
  async loadPreview(request) {
    const key = keyOf(request);
    this.inputKey = key;
    try {
      this.setPreview(key, request ? await ask(request.path, { verb: 'POST', body: request.body }) : {});
    } catch (error) {
      this.setPreview(key, {}, /** @type {Error} */ (error).message);
      throw error;
    }
  }

  /** Ignores the answer for an earlier input. @param {string} key @param {Preview} preview */
  setPreview(key, preview, failure = '') {
    if (key === this.inputKey) {
      if (effectsText(preview) !== effectsText(this.preview)) {
        this.shownAt = performance.now();
      }
      this.preview = preview;
      this.failure = failure;
    }
  }

  /** Makes the change, unless it has effects that staff have not seen. @param {Values} values */
  async submit(values) {
    const seenUntil = performance.now() - reactionMillis;
    const request = this.requestFor(values);
    await this.loadPreview(request);
    const hasUnseenEffects = effectsText(this.preview) && this.shownAt > seenUntil;
    if (!this.isOpen || hasUnseenEffects || keyOf(request) !== this.inputKey) {
      return;
    }
    await this.change.send(values, affectedCount(this.preview) > 0);
    if (!this.isOpen) {
      feedback.confirmByDefault(this.change.said ?? '');
    }
  }
}
