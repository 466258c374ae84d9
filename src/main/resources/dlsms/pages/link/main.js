/**
 * The landing page for email links. It describes the link's action and has one button to perform it, without sign-in.
 * Opening the page changes nothing, because email scanners open every link.
 */

import { html, nothing, render } from '../lib/lit-html.js';
import { ask, Problem } from '../shared/api/api.js';
import { refusalText } from '../shared/api/refusals.js';
import { formatEnd, parseTime, useZone, formatTimeOrDate } from '../shared/base/times.js';
import { localName, say } from '../shared/base/words.js';
import { textContext, isTaken } from '../shared/domain/availability.js';
import { nextStepText } from '../shared/domain/next-step.js';
import { nameAndLogo, legalLinks, loadLibrary } from '../shared/ui/library.js';
import '../shared/ui/prompts.js';

/** @typedef {import('dlsms/api').components['schemas']['ActionLink']} ActionLink */

const root = /** @type {HTMLElement} */ (document.getElementById('app'));
const path = `/v1/actionLinks/${location.pathname.split('/').pop()}`;

/** The text keys for each action: the prompt, the button label and the confirmation. */
const texts = /** @type {const} */ ({
  TAKE_SEAT: ['link.free', 'link.take', 'link.yours'],
  CHECK_IN: ['link.yours', 'mine.check-in', 'link.there'],
  GIVE_BACK: ['link.yours', 'link.give-back', 'link.given-back'],
  STAY_LONGER: ['link.longer', 'link.stay', 'link.yours'],
  LEAVE_WAITLIST: ['link.waits', 'waiting.stop', 'waiting.said-over'],
  ACCEPT_INVITATION: ['link.invited', 'invitation.accept', 'invitation.accepted'],
  DECLINE_INVITATION: ['link.invited', 'invitation.decline', 'invitation.declined'],
});

/** Whether a refusal means that an offer ended before its link was opened. @param {string} [reason] */
const isOfferOver = (reason) => isTaken({ reason }) || reason === 'WAITLIST_ENTRY_UNKNOWN';

/** @type {ActionLink | undefined} */
let link;
let refusalMessage = '';
let isBusy = false;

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
    useZone(link?.time_zone || undefined);
    refusalMessage = '';
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    refusalMessage = error.message;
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
      ${refusalMessage && !link ? html`<a class="main" href="/">${say('mine.find')}</a>` : nothing}
      ${legalLinks()}
    </main>`,
    root,
  );
}

const title = () => html`<h1 class="title">${say('seats.title')}</h1>`;

/** @param {ActionLink} shown */
function linkView({ action, state, reason, text, details, whole_series: isForSeries, ...seat }) {
  const [promptKey, buttonKey, confirmationKey] = texts[/** @type {keyof typeof texts} */ (action)];
  /** @type {import('../shared/base/words.js').Values} */
  const values = seat.start_time
    ? {
        from: formatTimeOrDate(parseTime(seat.start_time)),
        until: formatEnd(parseTime(seat.end_time), parseTime(seat.start_time)),
      }
    : {};
  const context = textContext(seat.group_room);
  values.context = context;
  const stepText = nextStepText(seat.next_step ?? {}, context);
  const step = stepText ? html`<p class="next-step">${stepText}</p>` : nothing;
  const isKept = action !== 'GIVE_BACK' && action !== 'DECLINE_INVITATION';
  const place = [localName(seat.branch_names) ?? seat.branch, localName(seat.area_names) ?? seat.area]
    .filter(Boolean)
    .join(' · ');
  return html`
    ${place ? html`<small>${place}</small>` : nothing}
    ${seat.seat ? html`<h1>${seat.seat}</h1>` : title()}
    ${
      state === 'POSSIBLE'
        ? html`
      <p class="state">${say(promptKey, values)}</p>
      ${isForSeries ? html`<p>${say('link.whole-series')}</p>` : nothing}
      ${step}
      <button class="main wide" ?disabled=${isBusy} @click=${() =>
        requestLink(':use')}>${say(seat.counts_as_no_show ? 'rule.cancel-as-missed' : buttonKey, values)}</button>`
        : state === 'DONE'
          ? html`
      <p class="state free" role="status">${say(confirmationKey, values)}</p>
      ${step}
      ${isKept && seat.seat_note ? html`<p>${seat.seat_note}</p>` : nothing}
      <a class="main" href="/#mine">${say('mine.title')}</a>`
          : html`
      <p class="state" role="status">${
        action === 'TAKE_SEAT' && isOfferOver(reason)
          ? say('link.offer-over')
          : refusalText({ reason, detail: text, details })
      }</p>
      ${step}
      ${
        reason === 'TERMS_NOT_ACCEPTED'
          ? html`<a class="main" href="/#mine">${say('link.terms')}</a>`
          : stepText
            ? html`<a class="main" href="/#mine">${say('mine.title')}</a>`
            : html`<a class="main" href="/">${say('mine.find')}</a>`
      }`
    }`;
}

requestLink();
loadLibrary(renderPage);

// Reload when the page becomes visible, because the link's state may have changed.
document.addEventListener('visibilitychange', () => {
  if (!document.hidden) {
    requestLink();
  }
});
