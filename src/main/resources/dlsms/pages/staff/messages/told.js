/** Shows how many users have been notified of recent staff actions, such as closing a day. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../api.js';
import { clock, shortDay, time } from '../../times.js';
import { locale, say } from '../../words.js';
import { desk, refreshInBackground, show } from '../desk.js';

/** @typedef {import('../desk.js').Schemas['Announcement']} Announcement */

const path = '/v1/announcements';
const pollMillis = 3_000;
const shownMax = 3;

/** @type {Announcement[]} */
let steps = [];

/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;

/** Polls the notification counts while the current page is open. */
export function watchNotificationCounts() {
  const { page } = desk;
  refreshInBackground(async () => {
    const answer = await ask(path).catch(() => undefined);
    steps = answer?.announcements ?? [];
    if (!answer || answer.sends_messages) {
      schedulePoll(page);
    }
  });
}

/** @param {import('../desk.js').Page | undefined} page */
function schedulePoll(page) {
  if (page !== desk.page) {
    return;
  }
  clearTimeout(timer);
  timer = setTimeout(async () => {
    if (page === desk.page && desk.user) {
      const answer = document.hidden ? undefined : await ask(path).catch(() => undefined);
      if (answer && JSON.stringify(answer.announcements) !== JSON.stringify(steps)) {
        steps = answer.announcements;
        show();
      }
      schedulePoll(page);
    }
  }, pollMillis);
}

export const notificationCounts = () =>
  steps.length
    ? html`
  <section class="card announced" aria-live="polite"><h2>${say('staff.notified-title')}</h2>
    <p class="small">${say('staff.notified-how')}</p>
    ${steps.slice(0, shownMax).map(step)}</section>`
    : nothing;

/** @param {number} value */
const formatNumber = (value) => value.toLocaleString(locale);

/** @param {Announcement} announcement */
function step({ time: at, reason, people = 0, told = 0, waiting = 0 }) {
  const rest = people - told - waiting;
  return html`
    <p><small>${shortDay(time(at))} ${clock(time(at))}${reason ? html` · <bdi>${reason}</bdi>` : nothing}</small><br>
      <b>${say('staff.notified', { told: formatNumber(told), count: people })}</b>
      ${waiting ? say('staff.told-soon', { people: formatNumber(waiting) }) : nothing}
      ${rest ? say('staff.told-not', { people: formatNumber(rest) }) : nothing}</p>`;
}
