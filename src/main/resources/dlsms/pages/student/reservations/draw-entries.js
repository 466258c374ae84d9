/** Cards for the user's entries in the daily draw. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import {
  formatDeadline,
  libraryNow,
  formatPeriod,
  parseTime,
  formatWeekday,
  mapWeek,
} from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { act } from '../actions/actions.js';
import { refreshMine, showSeatOnPlan } from '../state/load.js';
import * as feedback from '../state/feedback.js';
import * as mine from '../state/mine.js';
import { locationText } from '../state/names.js';
import { goToTab } from '../state/navigation.js';
import { refusalSlot } from '../state/refusal.js';
import { show } from '../state/render.js';
import { openingDay, drawEntryOn } from '../state/requested-period.js';
import * as route from '../state/route.js';
import { entryRow } from './rows.js';

/** @typedef {import('dlsms/api').components['schemas']['DailyDrawEntry']} Entry */

/** The minimum reload delay. The actual delay is up to three times as long, to spread the requests of many phones. */
const reloadMillis = 10_000;

const drawEntries = () => mine.overview?.draw_entries ?? [];

/** @param {Entry} entry */
const isDue = (entry) => parseTime(entry.draw_time) <= libraryNow();

/** @param {Entry} entry */
const isExcluded = (entry) => entry.excluded && !isDue(entry);

let isReloadScheduled = false;

/**
 * Polls entries whose draw is due. The event stream reports results, but not that an entry has moved to another area's
 * draw.
 */
export function awaitResults() {
  if (!isReloadScheduled && !mine.cachedAt && drawEntries().some(isDue)) {
    isReloadScheduled = true;
    setTimeout(
      async () => {
        await refreshMine().catch(() => {}); // the next render retries
        isReloadScheduled = false;
        show();
      },
      reloadMillis * (1 + 2 * Math.random()),
    );
  }
}

/** @param {Entry} entry */
const withdraw = (entry) =>
  act(async () => {
    await ask(`/v1/drawEntries/${entry.id}`, { verb: 'DELETE' });
    feedback.askForEmail(false);
    return say('daily.said-withdrawn');
  });

/** @param {Entry} entry */
function edit(entry) {
  goToTab('seats');
  showSeatOnPlan({
    branch: entry.branch,
    area: entry.preferences.find((each) => each.area)?.area ?? '',
    start_time: entry.requested_start_time ?? entry.start_time,
    end_time: entry.requested_end_time ?? entry.end_time,
  });
}

/** @param {number[]} weekdays */
const dayNames = (weekdays) =>
  mapWeek((_, at) => at + 1)
    .filter((each) => weekdays.includes(each))
    .map((each) => formatWeekday(each, 'short'))
    .join(', ');

/** @param {Entry} entry */
const statusText = (entry) =>
  isDue(entry)
    ? say('daily.under-way')
    : say(isExcluded(entry) ? 'daily.excluded-hint' : 'daily.result-at', { time: formatDeadline(entry.draw_time) });

/** @param {Entry} entry */
const card = (entry) => html`
  <section class="card waits entered">
    <div class="grow"><h2>${say(isExcluded(entry) ? 'daily.excluded' : 'daily.entered', {
      when: formatPeriod(parseTime(entry.start_time), parseTime(entry.end_time)),
    })}</h2>
      <p class="where detail">${locationText(entry)}</p>
      <small>${statusText(entry)}
        ${entry.weekdays.length ? say('daily.repeats', { days: dayNames(entry.weekdays) }) : nothing}</small></div>
    ${
      route.tab === 'mine' && !isDue(entry)
        ? html`
      <button class="edit" ?disabled=${!!mine.cachedAt} @click=${() => edit(entry)}>${say('daily.change')}</button>`
        : nothing
    }
    <button class="withdraw" ?disabled=${!!mine.cachedAt} @click=${() => withdraw(entry)}>${say(
      'daily.withdraw',
    )}</button>
    ${refusalSlot(`entry-${entry.id}`)}
  </section>`;

export const drawEntryRows = () =>
  drawEntries().map((entry) =>
    entryRow(`entry-${entry.id}`, {
      start: entry.start_time,
      end: entry.end_time,
      title: say('mine.draw'),
      details: [statusText(entry)],
      card: () => card(entry),
    }),
  );

/** @param {Date} start */
export function entryCardFor(start) {
  const entry = drawEntryOn(openingDay(start));
  return entry ? card(entry) : nothing;
}
