/** Loads the views that most visits don't need when one of them is first shown, which keeps the first view small. */

import { html } from '../../lib/lit-html.js';
import { say } from '../../shared/base/words.js';
import { loading } from '../../shared/ui/view-state.js';
import { show } from './render.js';

/** @typedef {import('dlsms/api').components['schemas']['MessageSettings']} MessageSettings */
/** @typedef {import('../../shared/domain/availability.js').Wish} Wish */
/** @typedef {import('../../shared/ui/seat-plan.js').Shown} Shown */

/**
 * @typedef {object} Views
 * @property {(picker: {date: string, choose: (date: string) => void, close: () => void}, times: unknown) => unknown}
 *     calendar
 * @property {(series: import('./selection.js').Series, close: () => void) => unknown} seriesSheet
 * @property {(wish: Wish, area: Shown[], drawTime: Date) => unknown} drawPage
 * @property {(seat: import('./types.js').Seat, wish: Wish) => unknown} nearestSeat
 * @property {(wish: Wish, view: {freeAreas: string[], wasAsked: boolean}) => unknown} otherChoices
 * @property {(seat: import('./types.js').Seat, forOthers: () => unknown) => unknown} lentDesk
 * @property {() => unknown} loansPage
 * @property {() => unknown} scanPage
 * @property {(settings: MessageSettings) => unknown} emailPrompt
 * @property {(settings: MessageSettings) => unknown} emailSettings
 * @property {(subject: string) => unknown} subscription
 * @property {(subject: string) => unknown} myDataView
 */

/** @type {() => Promise<Views>} */
let load;
/** @type {Promise<unknown> | undefined} */
let request;
/** @type {Views | undefined} */
let views;
let hasFailed = false;

/** @param {typeof load} loader */
export function setViewLoader(loader) {
  load = loader;
}

/**
 * Renders one of those views. A retry reloads the page, because browsers remember a failed import, and because the
 * nodes may have been upgraded since the page was opened.
 * @param {(loaded: Views) => unknown} view
 * @param {(status: unknown) => unknown} frame wraps the message that is shown instead of the view
 */
export function onDemand(view, frame = (status) => status) {
  request ??= load()
    .then(
      (loaded) => (views = loaded),
      () => (hasFailed = true),
    )
    .then(show);
  return views ? view(views) : frame(hasFailed ? failure() : loading());
}

const failure = () => html`
  <div class="alert row not-loaded"><p class="grow" role="alert">${say('NO_ANSWER')}</p>
    <button @click=${() => location.reload()}>${say('here.again')}</button></div>`;
