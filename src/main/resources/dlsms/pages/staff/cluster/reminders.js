/** Says on every page that the installation is a trial, and asks how long to keep names until somebody has decided. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { signInMethods } from '../../shared/api/session.js';
import { say } from '../../shared/base/words.js';
import { loadOptional, may, show } from '../common/desk.js';

/** @type {boolean | undefined} undefined until the server has answered */
let isRetentionUndecided;

const isAsked = () => may('administer') || may('operate');

/** A decision is never withdrawn, so the server isn't asked again after one. */
export function refreshRetentionReminder() {
  if (isAsked() && isRetentionUndecided !== false) {
    loadOptional(async () => {
      isRetentionUndecided = Boolean((await ask('/v1/sessions/current')).retention_undecided);
    });
  }
}

export const retentionReminder = () =>
  isAsked() && isRetentionUndecided
    ? html`<p class="health undecided no-print">${say('names.undecided')}
      ${may('operate') ? html`<a href="#retention">${say('names.decide')}</a>` : say('names.ask-operator')}</p>`
    : nothing;

export const trialLabel = () =>
  signInMethods(show)?.trial ? html`<p class="trial-label">${say('staff.trial')}</p>` : nothing;
