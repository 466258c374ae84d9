/** Shows staff, before they reserve for somebody, which rules they override and which dates are refused. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { outsideHoursText, refusalText } from '../../shared/api/refusals.js';
import { reactionMillis } from '../../shared/base/taps.js';
import { formatShortDay, isoDate } from '../../shared/base/times.js';
import { say, sayCount } from '../../shared/base/words.js';
import { isTaken } from '../../shared/domain/availability.js';
import { loadOptional, show } from '../common/desk.js';
import { refusalLabel } from '../common/refusal-labels.js';

/** @typedef {import('../common/desk.js').Schemas['DatePreview']} DatePreview */
/** @typedef {Pick<DatePreview, 'overridden_reasons' | 'closure_reason' | 'open_times'>} Overrides */
/** @typedef {{seat_id: number, start_time: Date, end_time: Date}} Item */
/** @typedef {{user: string, reservations: Item[], isWalkIn: boolean}} Request */

const debounceMillis = 250;

/** The preview is that of a reservation, but somebody who sits down needs no notice. */
const noticeReasons = ['TOO_LATE_TO_RESERVE', 'TOO_LATE_FOR_DAY', 'ONLY_SITTING_DOWN'];

export class BookingPreview {
  constructor() {
    /** Identifies the request that the form shows. */
    this.key = '';
    /** @type {DatePreview[]} empty while unknown */
    this.dates = [];
    /** When the warnings on the screen last changed. */
    this.shownAt = 0;
    /** @type {Map<string, boolean>} the dates that staff have ticked or unticked */
    this.choices = new Map();
  }

  /** Loads the preview once the input has settled. Call it on each render. @param {Request | undefined} request */
  follow(request) {
    const key = JSON.stringify(request) ?? '';
    if (key !== this.key) {
      this.key = key;
      this.dates = [];
      setTimeout(() => request && key === this.key && loadOptional(() => this.load(request)), debounceMillis);
    }
  }

  /** Reloads the preview, and returns whether staff have had time to read its warnings. @param {Request} request */
  async confirm(request) {
    const seenUntil = performance.now() - reactionMillis;
    this.follow(request);
    await this.load(request);
    return JSON.stringify(request) === this.key && (!this.warnings() || this.shownAt <= seenUntil);
  }

  /** @param {Request} request */
  async load(request) {
    const { isWalkIn, ...body } = request;
    /** @type {{dates: DatePreview[]}} */
    const { dates } = await ask('/v1/reservations:preview', { verb: 'POST', body });
    if (JSON.stringify(request) === this.key) {
      const before = this.warnings();
      this.dates = dates.map((date) => ({
        ...date,
        overridden_reasons: date.overridden_reasons.filter((each) => !(isWalkIn && noticeReasons.includes(each))),
      }));
      this.shownAt = this.warnings() === before ? this.shownAt : performance.now();
    }
  }

  /** A single date that is refused gets no warning, because saving it shows the refusal. */
  warnings() {
    const notes = this.dates.map((date) => (this.dates.length > 1 ? noteOn(date) : overriddenText(date)));
    return notes.some(Boolean) ? notes.join() : '';
  }

  /** Whether the only date lies outside the opening hours. */
  get isClosed() {
    return this.dates.length === 1 && isClosed(this.dates[0]);
  }

  /** Returns the items to reserve. A closed day of a series is left out unless staff tick it. @param {Item[]} items */
  chosen(items) {
    return items.filter((item, at) => {
      const date = this.dates[at];
      return (
        items.length === 1
        || (date?.allowed !== false && (this.choices.get(isoDate(item.start_time)) ?? !isClosed(date)))
      );
    });
  }

  /** @param {Item[]} items */
  render(items) {
    if (items.length === 1) {
      const text = this.warnings();
      return text ? html`<p class="warning overrides">${say('staff.overrides', { rules: text })}</p>` : nothing;
    }
    const chosenItems = this.chosen(items);
    const row = (/** @type {Item} */ item, /** @type {number} */ at) => {
      const date = this.dates[at];
      const choose = () => {
        this.choices.set(isoDate(item.start_time), !chosenItems.includes(item));
        show();
      };
      return html`
        <li><label class="box"><input type="checkbox" .checked=${chosenItems.includes(item)}
            ?disabled=${date?.allowed === false} @change=${choose}>
          <span>${formatShortDay(item.start_time)}</span> <small>${date ? noteOn(date) : ''}</small></label></li>`;
    };
    return html`
      <p class="small">${sayCount('staff.dates-chosen', items.length, { chosen: chosenItems.length })}</p>
      <ul class="series-dates">${items.map(row)}</ul>`;
  }
}

/** @param {DatePreview} [date] */
const isClosed = (date) => Boolean(date?.overridden_reasons.includes('CLOSED'));

/** @param {Overrides} date */
function closedText({ closure_reason: reason, open_times: openTimes }) {
  if (openTimes) {
    return outsideHoursText(openTimes);
  }
  return reason ? say('staff.closed-for', { reason }) : refusalLabel('CLOSED');
}

/** Names the rules that staff override. @param {Overrides} date */
export function overriddenText(date) {
  const texts = date.overridden_reasons.map((each) => (each === 'CLOSED' ? closedText(date) : refusalLabel(each)));
  return [...new Set(texts)].join(' · ');
}

/** @param {DatePreview} date */
function noteOn(date) {
  if (date.allowed) {
    return overriddenText(date);
  }
  return isTaken(date) ? say('staff.taken-then') : refusalText({ ...date, detail: date.text });
}
