/** Lists the closed days and the areas that a change of special days reaches, and lets staff decide about each. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatOpenTimes, weekdayList, weekdayOf } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { inputValue } from '../common/components.js';
import { areaName, show } from '../common/desk.js';
import { formatDates } from './date-lists.js';

/** @typedef {import('../common/desk.js').Schemas} Schemas */
/** @typedef {import('../common/change-preview.js').Preview} Preview */

/** The default choice, which a request leaves out. */
const shortened = 'SHORTEN';
const hoursChoices = /** @type {const} */ ([shortened, 'FOLLOW', 'KEEP']);
const allDay = '00:00-24:00';

/** @param {Schemas['ClosedDay']} day */
const causeOf = (day) => (day.regular ? weekdayOf(day.date) : `${day.open_times} ${day.reason}`);

export class HoursChoices {
  /** @param {string} branch */
  constructor(branch) {
    this.branch = branch;
    /** @type {Map<string, boolean>} whether to keep a closed day, for the dates that staff have ticked or unticked */
    this.keptByDate = new Map();
    /** @type {Map<string, string>} the choice for each area whose “Change” staff have pressed */
    this.hoursByArea = new Map();
  }

  /** The request's field `closed_days`. */
  get closedDays() {
    return [...this.keptByDate].map(([date, kept]) => ({ date, kept }));
  }

  /** The request's field `inner_places`. */
  get innerPlaces() {
    return [...this.hoursByArea]
      .filter(([, hours]) => hours !== shortened)
      .map(([area, hours]) => ({ branch: this.branch, area, hours }));
  }

  /** @param {Preview} preview */
  renderClosedDays({ closed_days: days = [] }) {
    const groups = [...new Set(days.map(causeOf))].map((cause) => days.filter((day) => causeOf(day) === cause));
    return days.length
      ? html`<div class="hours-choices closed-days"><h3>${say('staff.special-closed-days')}</h3>
          ${groups.map((group) => this.closedDaysBox(group))}</div>`
      : nothing;
  }

  /** @param {Schemas['ClosedDay'][]} group the days that have the same reason, or fall on the same weekday */
  closedDaysBox(group) {
    const [first] = group;
    const isKept = group.every((day) => this.keptByDate.get(day.date) ?? day.kept);
    const days =
      first.regular && group.length > 1
        ? say('staff.special-every', { weekday: weekdayList([weekdayOf(first.date)], 'long') })
        : formatDates(group.map((day) => day.date));
    const toggle = () => {
      group.forEach((day) => this.keptByDate.set(day.date, !isKept));
      show();
    };
    const text = first.open_times
      ? say('staff.special-keep-hours', { days, times: formatOpenTimes(first.open_times) })
      : say('staff.special-keep-closed', { days });
    return html`<label class="box"><input type="checkbox" .checked=${isKept} @change=${toggle}>
      <span>${text} <small>${first.reason}</small></span></label>`;
  }

  /** @param {Preview} preview */
  renderAreas({ inner_places: places = [] }) {
    return places.length
      ? html`<div class="hours-choices inner-places"><h3>${say('staff.special-inner')}</h3>
          <table><tbody>${places.map((place) => this.areaRow(place))}</tbody></table></div>`
      : nothing;
  }

  /** @param {Schemas['InnerPlaceHours']} place */
  areaRow({ area, days }) {
    const label = say('staff.special-change', { place: areaName(area) });
    const chosen = this.hoursByArea.get(area);
    const choose = (/** @type {string} */ hours) => {
      this.hoursByArea.set(area, hours);
      show();
    };
    const offerChoices = (/** @type {Event} */ event) => {
      const cell = /** @type {HTMLElement} */ (event.target).closest('td');
      choose(shortened);
      requestAnimationFrame(() => cell?.querySelector('select')?.focus());
    };
    const option = (/** @type {typeof hoursChoices[number]} */ hours) =>
      html`<option value=${hours} .selected=${hours === chosen}>${say(`staff.special-${hours}`)}</option>`;
    const control = chosen
      ? html`<select aria-label=${label} @change=${(/** @type {Event} */ event) => choose(inputValue(event))}>
          ${hoursChoices.map(option)}</select>`
      : html`<button type="button" class="quiet" aria-label=${label} @click=${offerChoices}>
          ${say('staff.change')}</button>`;
    return html`<tr><th scope="row">${areaName(area)}</th>
      <td>${effectLines(days).map((line) => html`<div>${line}</div>`)}</td><td>${control}</td></tr>`;
  }
}

/** @param {Schemas['DaysWithHours'][]} groups */
function effectLines(groups) {
  const changed = groups.filter((each) => each.old_open_times !== each.new_open_times);
  if (!changed.length) {
    return [groups.length === 1 ? unchangedText(groups[0].old_open_times) : say('staff.special-unchanged')];
  }
  return changed.map(({ dates, old_open_times: before, new_open_times: after }) => {
    const change = say('staff.special-instead', { before: timesText(before), after: timesText(after) });
    return groups.length === 1 ? change : say('staff.special-on', { days: formatDates(dates), change });
  });
}

/** @param {string} openTimes */
function unchangedText(openTimes) {
  if (openTimes === allDay) {
    return say('staff.special-stays-all-day');
  }
  return openTimes ? say('staff.special-stays', { times: timesText(openTimes) }) : say('staff.special-stays-closed');
}

/** @param {string} openTimes */
function timesText(openTimes) {
  if (openTimes === allDay) {
    return say('staff.special-all-day');
  }
  return openTimes ? formatOpenTimes(openTimes) : say('staff.special-closed');
}
