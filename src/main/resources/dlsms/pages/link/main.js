/**
 * The landing page for email links. It describes the link's action and has one button to perform it, without sign-in.
 * Opening the page changes nothing, because email scanners open every link.
 */

import { html, nothing, render } from '../lib/lit-html.js';
import { ask, Problem } from '../shared/api/api.js';
import { useZone } from '../shared/base/times.js';
import { say } from '../shared/base/words.js';
import { nameAndLogo, legalLinks, loadLibrary } from '../shared/ui/library.js';
import '../shared/ui/prompts.js';
import { placeText, wordingOf } from './wording.js';

/** @typedef {import('dlsms/api').components['schemas']['ActionLink']} ActionLink */

const root = /** @type {HTMLElement} */ (document.getElementById('app'));
const path = `/v1/actionLinks/${location.pathname.split('/').pop()}`;

/** @type {ActionLink | undefined} */
let link;
let refusalMessage = '';
let isBusy = false;
/** Whether `link` is the response to a press of the button. */
let isAfterPress = false;

/**
 * Fetches the link's description, or performs its action if `methodSuffix` is given.
 * @param {string} [methodSuffix]
 */
async function requestLink(methodSuffix) {
  if (isBusy) {
    return;
  }
  isBusy = true;
  renderPage();
  try {
    // Send no credentials: the signed-in user may not be the recipient of the link.
    link = await ask(path + (methodSuffix ?? ''), methodSuffix ? { verb: 'POST', body: {}, token: '' } : { token: '' });
    isAfterPress = Boolean(methodSuffix);
    useZone(link?.time_zone || undefined);
    refusalMessage = '';
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    refusalMessage = error.message;
    if (error.reason === 'LINK_OVER') {
      link = undefined;
    }
    error.afterOutage(() => requestLink());
  } finally {
    isBusy = false;
    renderPage();
  }
}

function renderPage() {
  document.title = say('seats.title');
  root.toggleAttribute('aria-busy', isBusy);
  render(
    html`
    <main class="reads desk">
      ${nameAndLogo()}
      ${link ? linkView(link) : title()}
      ${refusalMessage ? html`<p class="alert" role="alert">${refusalMessage}</p>` : nothing}
      ${refusalMessage && !link ? html`<a class="main" href="/#mine">${say('mine.title')}</a>` : nothing}
      ${legalLinks()}
    </main>`,
    root,
  );
}

const title = (text = say('seats.title')) => html`<h1 class="title">${text}</h1>`;

/** @param {ActionLink} shown */
function linkView(shown) {
  const isDone = shown.state === 'DONE';
  const { headline, lines, warning, step, button, onward } = wordingOf(shown, isDone && isAfterPress);
  const place = placeText(shown);
  return html`
    ${place ? html`<small>${place}</small>` : nothing}
    ${shown.seat ? html`<h1>${shown.seat}</h1>` : title(shown.waiting && say('link.waitlist'))}
    <p class="state ${isDone ? 'free' : ''}" role="status">${headline}</p>
    ${lines.filter(Boolean).map((line) => html`<p>${line}</p>`)}
    ${warning ? html`<p><b>${warning}</b></p>` : nothing}
    ${step ? html`<p class="next-step">${step}</p>` : nothing}
    ${
      button
        ? html`<button class="main wide" ?disabled=${isBusy} @click=${() => requestLink(':use')}>${button}</button>`
        : nothing
    }
    ${onward ? html`<a class="main" href=${onward.path}>${onward.label}</a>` : nothing}`;
}

requestLink();
loadLibrary(renderPage);

// Reload when the page becomes visible, because the link's state may have changed.
document.addEventListener('visibilitychange', () => {
  if (!document.hidden) {
    requestLink();
  }
});
