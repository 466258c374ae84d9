/** Shows how many users have been notified of recent staff actions, such as closing a day. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatClock, formatShortDay, parseTime } from '../../shared/base/times.js';
import { locale, say } from '../../shared/base/words.js';
import { desk, refreshInBackground, show } from '../common/desk.js';
import { channelsText, loadChannels } from '../common/recipients.js';

/** @typedef {import('../common/desk.js').Schemas['Announcement']} Announcement */

const path = '/v1/announcements';
const pollMillis = 3_000;
const announcementsMax = 3;

/** @type {Announcement[]} */
let announcements = [];

/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;

/** Polls the notification counts while the current page is open. */
export function watchNotificationCounts() {
  const { page } = desk;
  refreshInBackground(async () => {
    const [answer] = await Promise.all([ask(path).catch(() => undefined), loadChannels()]);
    announcements = answer?.announcements ?? [];
    if (!answer || answer.sends_messages) {
      schedulePoll(page);
    }
  });
}

/** @param {import('../common/desk.js').Page | undefined} page */
function schedulePoll(page) {
  if (page !== desk.page) {
    return;
  }
  clearTimeout(timer);
  timer = setTimeout(async () => {
    if (page === desk.page && desk.user) {
      const answer = document.hidden ? undefined : await ask(path).catch(() => undefined);
      if (answer && JSON.stringify(answer.announcements) !== JSON.stringify(announcements)) {
        announcements = answer.announcements;
        show();
      }
      schedulePoll(page);
    }
  }, pollMillis);
}

export const notificationCounts = () =>
  announcements.length
    ? html`
  <section class="card announced" aria-live="polite"><h2>${say('staff.notified-title')}</h2>
    <p class="small">${channelsText()}</p>
    ${announcements.slice(0, announcementsMax).map(announcementRow)}</section>`
    : nothing;

/** @param {number} value */
const formatNumber = (value) => value.toLocaleString(locale);

/** @param {Announcement} announcement */
function announcementRow({
  time: at,
  reason,
  people: userCount = 0,
  told: notifiedCount = 0,
  waiting: waitingCount = 0,
}) {
  const unnotifiedCount = userCount - notifiedCount - waitingCount;
  return html`
    <p><small>${formatShortDay(parseTime(at))} ${formatClock(parseTime(at))}${
      reason ? html` · <bdi>${reason}</bdi>` : nothing
    }</small><br>
      <b>${say('staff.notified', { told: formatNumber(notifiedCount), count: userCount })}</b>
      ${waitingCount ? say('staff.told-soon', { people: formatNumber(waitingCount) }) : nothing}
      ${unnotifiedCount ? say('staff.told-not', { people: formatNumber(unnotifiedCount) }) : nothing}</p>`;
}
