/** The opening hours page: the regular week, and a calendar of exceptions. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import {
  formatTimesOfDay,
  formatClock,
  isoDate,
  formatDay,
  toInstant,
  formatShortDay,
  mapWeek,
  parseTime,
  useZone,
  currentZone,
} from '../../shared/base/times.js';
import { locale, say } from '../../shared/base/words.js';
import { startOfWeek } from '../../shared/domain/slots.js';
import { areaChoices, select, inputValue } from '../common/components.js';
import { dateJump } from '../common/date-jump.js';
import { dismissDialog, desk, refreshInBackground, branchPath, noteZone } from '../common/desk.js';
import { guardedSave } from '../common/guarded-save.js';
import { browserZone } from '../common/time-zone.js';
import { loadPageData, withPageData } from '../common/view-state.js';
import { weekdayName } from '../common/weekdays.js';
import { exportLink } from '../imports/export.js';
import { importTable } from '../imports/tables.js';
import { watchNotificationCounts, notificationCounts } from '../messages/told.js';
import { closeAreas } from './close-areas.js';
import { importHolidays } from './holidays.js';
import { describeDays, describeWeek, hoursOf, watchHours } from './saved-hours.js';
import { editSpecialDays } from './special-days.js';
import { editWeek, proposedWeek } from './week.js';

/** @typedef {import('../common/desk.js').Schemas} Schemas */

const weeksShown = 6;

const state = {
  /** The id of the selected area, or empty for the whole branch. */
  area: '',
  /** A date in the month that the calendar shows. */
  date: '',
  /** @type {Schemas['OpenDay'][]} */
  days: [],
  /** @type {Schemas['OpeningHours'][]} */
  all: [],
  revision: '',
};

const shownMonth = () => state.date.slice(0, 7);

async function read() {
  if (!desk.branch) {
    return;
  }
  state.date ||= isoDate(new Date());
  const firstDay = startOfWeek(`${shownMonth()}-01`);
  const rangeQuery = `from_date=${firstDay}&day_count=${weeksShown * 7}&area=${encodeURIComponent(state.area)}`;
  const [calendar, hoursResponse] = await Promise.all([
    ask(`${branchPath(desk.branch)}/openDays?${rangeQuery}`),
    ask('/v1/openingHours'),
  ]);
  useZone(calendar.time_zone);
  state.days = calendar.days;
  state.all = hoursResponse.opening_hours;
  state.revision = hoursResponse.revision;
  noteZone(state.all);
}

const refresh = () => refreshInBackground(read);

/** @type {import('../common/desk.js').Page} */
export const hoursPage = {
  enter() {
    watchNotificationCounts();
    state.area = '';
    loadPageData(read);
  },
  view: () => html`
    <div class="title"><h1>${say('staff.hours')}</h1>
      ${select(
        say('staff.place'),
        'area',
        [{ id: '', text: say('staff.whole-library') }, ...areaChoices()],
        state.area,
        (event) => {
          state.area = inputValue(event);
          loadPageData(read);
        },
      )}
      <button @click=${() => closeAreas(state.area, refresh)}>${say('closing.title')}</button>
      <button @click=${() => importHolidays(place(), refresh)}>${say('staff.holidays')}</button>
      <button @click=${() => importTable('openingHours', refresh)}>${say('staff.import')}</button>
      ${exportLink('openingHours')}</div>
    ${notificationCounts()}
    ${withPageData(
      () => html`
      <section class="card week"><div class="row"><h2 class="grow">${say('staff.usual-week')}</h2>${weekButton()}</div>
        ${week()}
        <p class="small">${say('zone.named', { zone: currentZone() ?? '' })}</p></section>
      ${calendar()}`,
    )}`,
};

/**
 * Saves a change, and reloads the page even if it is refused, so that a form never reopens with old hours.
 * @param {'set' | 'setSpecialDays'} method @param {object} body
 * @param {() => Promise<import('../common/guarded-save.js').Latest>} reload
 */
async function save(method, body, reload) {
  try {
    await guardedSave(reload, (precondition) =>
      ask(`/v1/openingHours:${method}`, { verb: 'POST', body: { ...body, ...precondition } }),
    );
  } finally {
    await refresh();
  }
  dismissDialog();
}

const place = () => ({ branch: desk.branch, area: state.area });

const ownHours = () => hoursOf(state.all, place());

/** @param {Schemas['OpeningHours'] | undefined} openingHours */
const hasWeek = (openingHours) => Boolean(openingHours?.week?.length || openingHours?.closed_all_week);

/** Returns the opening hours that are set for all branches. */
const libraryHours = () => state.all.find((each) => !each.branch && !each.area);

/** Describes the inherited hours, which apply if the selected branch or area has none of its own. */
const inheritedHoursText = () =>
  say(state.area ? 'staff.as-library' : hasWeek(libraryHours()) ? 'staff.as-all' : 'staff.always-open');

/**
 * Returns the initial value of the time zone field. This is the zone set for the selected branch or area, if any.
 * Otherwise it is empty if a zone is inherited, and the browser's zone if not.
 */
const prefilledZone = () => ownHours()?.time_zone || (desk.lacksZone ? browserZone() : '');

function weekButton() {
  const hasNoHoursYet = !state.area && !hasWeek(ownHours()) && !hasWeek(libraryHours());
  const edit = () => {
    const reload = watchHours(state.all, place());
    editWeek(
      { ...place(), time_zone: prefilledZone(), expected_revision: state.revision },
      hasNoHoursYet ? proposedWeek : ownHours(),
      inheritedHoursText(),
      (body) => save('set', body, () => reload(describeWeek, body)),
    );
  };
  return html`
    <button class=${hasNoHoursYet ? 'main' : ''} @click=${edit}>${say(
      hasNoHoursYet ? 'steps.hours-go' : 'staff.change',
    )}</button>`;
}

function week() {
  if (!hasWeek(ownHours())) {
    return html`<p class="small">${
      state.area || hasWeek(libraryHours()) ? inheritedHoursText() : say('staff.no-week')
    }</p>`;
  }
  const weeklyHours = ownHours()?.week ?? [];
  return html`<dl>${mapWeek((weekday, at) => {
    const times = weeklyHours.filter((each) => each.days?.includes(weekday));
    return html`<div><dt>${weekdayName(at)}</dt>
      <dd>${
        times.length
          ? times.map(
              ({ opens, closes }, index) =>
                html`${index ? ', ' : ''}<span>${formatTimesOfDay(opens)}</span> – <span>${formatTimesOfDay(
                  closes,
                )}</span>`,
            )
          : say('staff.closed')
      }</dd></div>`;
  })}</dl>`;
}

// The calendar -------------------------------------------------------------------------------------------------------

/** @param {string} date */
function showDate(date) {
  state.date = date;
  refresh();
}

/** @param {number} months */
function shiftMonth(months) {
  const [year, month] = state.date.split('-').map(Number);
  showDate(new Date(Date.UTC(year, month - 1 + months)).toISOString().slice(0, 10));
}

function calendar() {
  const today = isoDate(new Date());
  const title = new Date(`${shownMonth()}-15`).toLocaleDateString(locale, { month: 'long', year: 'numeric' });
  const weeks = Array.from({ length: weeksShown }, (_, at) => state.days.slice(at * 7, at * 7 + 7));
  return html`
    <section class="calendar" aria-label=${say('staff.calendar')}>
      <div class="row"><h2 class="grow" aria-live="polite">${title}</h2>
        <button class="quiet" aria-label=${say('staff.month-before')} @click=${() => shiftMonth(-1)}>
          <span class="turns">‹</span></button>
        ${dateJump(state.date, showDate)}
        <button class="quiet" aria-label=${say('staff.month-after')} @click=${() => shiftMonth(1)}>
          <span class="turns">›</span></button></div>
      <table><thead><tr>${mapWeek((_, at) => html`<th scope="col">${weekdayName(at, 'short')}</th>`)}</tr></thead>
        <tbody>${weeks.map((days) => html`<tr>${days.map((each) => html`<td>${cell(each, today)}</td>`)}</tr>`)}</tbody>
      </table>
    </section>`;
}

/** @param {Schemas['OpenDay']} each */
function times(each) {
  const length = parseTime(each.end_time).getTime() - parseTime(each.start_time).getTime();
  const openPeriods = each.open_periods ?? [];
  return openPeriods.some((one) => parseTime(one.end_time).getTime() - parseTime(one.start_time).getTime() >= length)
    ? say('staff.all-day')
    : openPeriods
        .map((one) => `${formatClock(parseTime(one.start_time))} – ${formatClock(parseTime(one.end_time))}`)
        .join(', ') || say('staff.closed');
}

/** @param {Schemas['OpenDay']} each @param {string} today */
function cell(each, today) {
  const id = each.date ?? '';
  const isSpecial = Boolean(ownHours()?.special_days?.some((one) => one.date === id));
  const kind = [
    each.open_periods?.length ? '' : 'shut',
    isSpecial ? 'special' : '',
    id.startsWith(shownMonth()) ? '' : 'other',
  ].join(' ');
  return html`
    <button class="day ${kind}" aria-current=${id === today ? 'date' : nothing} data-date=${id}
      @click=${() => editDay(each, isSpecial)}><span class="unseen">${formatDay(toInstant(id, '12:00'))}: </span>
      <b aria-hidden="true">${Number(id.slice(8)).toLocaleString(locale)}</b>
      <b class="dated" aria-hidden="true">${formatShortDay(toInstant(id, '12:00'))}</b>
      <span>${times(each)}</span><small>${each.reason}</small></button>`;
}

/** @param {Schemas['OpenDay']} each @param {boolean} isSpecial */
function editDay(each, isSpecial) {
  const reload = watchHours(state.all, place());
  editSpecialDays(place(), each, isSpecial, (body, dates) =>
    save('setSpecialDays', body, () => reload(describeDays(dates), body)),
  );
}
