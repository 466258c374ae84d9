/** The fields that change a reservation's seat and period. They show what that overrides, and send one command. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { obstacleProblem, sendChanges, previewChanges } from '../../shared/api/reservation-changes.js';
import { reactionMillis } from '../../shared/base/taps.js';
import {
  currentZone,
  dayMillis,
  formatClock,
  formatMinutes,
  inZone,
  isoDate,
  isoTime,
  libraryNow,
  parseTime,
  toInstant,
} from '../../shared/base/times.js';
import { byName, say } from '../../shared/base/words.js';
import { periodOn } from '../../shared/domain/series.js';
import { daysAfter } from '../../shared/domain/slots.js';
import { unavailableReason, unknownPeriodWarning } from '../common/components.js';
import { setValue } from '../common/date-pairs.js';
import {
  anyPlaceName,
  branchPath,
  branchSeats,
  desk,
  loadAllPages,
  loadOptional,
  seatName,
  show,
} from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { SeatPicker, seatChoice } from '../common/seat-picker.js';
import { overriddenText } from './booking-preview.js';
import { reasonForCut, typedReason } from './initiator.js';

/** @typedef {import('../common/desk.js').Reservation} Reservation */
/** @typedef {import('../common/desk.js').Seat} Seat */
/** @typedef {import('../../shared/api/reservation-changes.js').Change} Change */
/** @typedef {import('../../shared/api/reservation-changes.js').Preview} Preview */
/** @typedef {{zone: string | undefined, seats: () => Seat[]}} Library */
/** @typedef {{seat: number, until: Date}} Prefill */

const debounceMillis = 250;
const minute = 60_000;

/** A stay that grows by more than this has probably had AM and PM confused. */
const usualGrowthMillisMax = 8 * 60 * minute;

/** Returns the library that the desk shows. @returns {Library} */
export const deskLibrary = () => ({ zone: currentZone(), seats: branchSeats });

/** @param {string} branch @returns {Promise<Library>} */
export async function loadLibrary(branch) {
  const [days, seats] = await Promise.all([
    ask(`${branchPath(branch)}/openDays?day_count=1`),
    loadAllPages(`${branchPath(branch)}/seats?`, 'seats'),
  ]);
  seats.sort((one, other) => byName(seatName(one), seatName(other)));
  return { zone: days.time_zone, seats: () => seats };
}

export class ReservationChange {
  /** @param {Reservation} reservation @param {Library} library the reservation's own @param {Prefill} [prefill] */
  constructor(reservation, library, prefill) {
    this.reservation = reservation;
    this.library = library;
    this.start = parseTime(reservation.start_time);
    this.end = parseTime(reservation.end_time);
    this.hasBegun = reservation.status === 'CHECKED_IN' || this.start <= libraryNow();
    this.picker = new SeatPicker(prefill?.seat ?? reservation.seat_id);
    /** The fields' first values. They aren't rendered again, because that would interrupt typing. */
    this.initial = inZone(library.zone, () => ({
      date: isoDate(this.start),
      from: isoTime(this.start),
      until: isoTime(prefill?.until ?? this.end),
    }));
    this.values = { ...this.initial };
    /** Identifies the change that the form shows. */
    this.key = '';
    /** @type {Preview | undefined} */
    this.preview = undefined;
    /** When the warnings on the screen last changed. */
    this.shownAt = 0;
  }

  /**
   * Returns the period that the fields describe. What staff have left alone stays exact, including its seconds. A new
   * end is the first such time after the start, or in the last 24 hours of a reservation that lasts longer.
   * @returns {{start_time: Date, end_time: Date} | undefined} undefined while a field is incomplete
   */
  period() {
    const { date, from, until } = this.values;
    if (!/^2\d{3}-/.test(date) || !from || !until) {
      return undefined;
    }
    return inZone(this.library.zone, () => {
      const moved = periodOn({ from: this.start, until: this.end }, this.initial.date, date);
      const start = from === this.initial.from ? moved.start_time : toInstant(date, from);
      if (from === this.initial.from && until === isoTime(this.end)) {
        return moved;
      }
      const earliest = new Date(+start + Math.floor((+this.end - +this.start - 1) / dayMillis) * dayMillis);
      const sameDay = toInstant(isoDate(earliest), until);
      return {
        start_time: start,
        end_time: sameDay > earliest ? sameDay : toInstant(daysAfter(isoDate(earliest), 1), until),
      };
    });
  }

  /** Returns only what differs from the reservation, or undefined if nothing does. @returns {Change | undefined} */
  change() {
    const period = this.period();
    const isStartNew = period && +period.start_time !== +this.start;
    const fields = {
      ...(this.picker.chosen !== this.reservation.seat_id && { seat_id: this.picker.chosen }),
      ...(isStartNew && { start_time: period.start_time }),
      ...(period && (isStartNew || +period.end_time !== +this.end) && { end_time: period.end_time }),
    };
    return period && Object.keys(fields).length ? { reservation_id: this.reservation.id, ...fields } : undefined;
  }

  /** Call it in the library's time zone. @param {string} seatLabel */
  fields(seatLabel) {
    this.follow();
    const input = (/** @type {'date' | 'from' | 'until'} */ name, /** @type {string} */ label) => html`
      <label class="field">${label}
        <input name=${name} type=${name === 'date' ? 'date' : 'time'} required .value=${this.initial[name]}
          ?disabled=${this.hasBegun && name !== 'until'} @input=${(/** @type {Event} */ event) => {
            this.values[name] = /** @type {HTMLInputElement} */ (event.target).value;
            feedback.clearProblem();
            show();
          }}></label>`;
    return html`
      <div class="seat-and-period">
        ${input('date', say('staff.day'))}${input('from', say('staff.from'))}${input('until', say('staff.until'))}
        ${this.picker.render(seatLabel, this.seatChoices())}</div>
      <div class="warnings-slot" role="status">${this.renderWarnings()}</div>`;
  }

  /** Lists the free seats first. */
  seatChoices() {
    const { reservation } = this;
    const { start_time: start, end_time: end } = this.period() ?? { start_time: this.start, end_time: this.end };
    const from = new Date(Math.max(+libraryNow(), +start));
    const seats = this.library
      .seats()
      .filter((seat) => seat.id === this.picker.chosen || (seat.people || 1) >= (reservation.party?.people ?? 1))
      .map((seat) => ({
        seat,
        note:
          seat.id === reservation.seat_id ? '' : unavailableReason(seat, from, end) || unknownPeriodWarning(seat, end),
      }))
      .sort((one, other) => +Boolean(one.note) - +Boolean(other.note));
    return seats.map(({ seat, note }) => seatChoice(seat, note));
  }

  renderWarnings() {
    const refusal = this.preview?.refusal;
    const [first, ...others] = refusal ? [obstacleProblem(refusal).message] : this.warnings();
    return first && !(refusal && feedback.problem)
      ? html`<div class="warning overrides"><p><b>${first}</b></p>${others.map((each) => html`<p>${each}</p>`)}</div>`
      : nothing;
  }

  /** Returns a sentence for each thing that staff should know before they make the change. @returns {string[]} */
  warnings() {
    const { preview } = this;
    if (!preview?.after) {
      return [];
    }
    const [start, end] = [parseTime(preview.after.start_time), parseTime(preview.after.end_time)];
    const length = formatMinutes(Math.round((+end - +(this.hasBegun ? this.start : start)) / minute));
    const minutesMax = preview.overridden.find(({ reason }) => reason === 'LONGER_THAN_ALLOWED')?.details.minutes_max;
    const others = preview.overridden
      .map(({ reason }) => reason)
      .filter((reason) => !(reason === 'CLOSED' && preview.closing_time))
      .filter((reason) => !(reason === 'LONGER_THAN_ALLOWED' && minutesMax));
    const growth = +end - +(this.hasBegun ? this.start : start) - (+this.end - +this.start);
    const place = anyPlaceName(preview.after);
    return inZone(this.library.zone, () =>
      [
        preview.closing_time && say('reschedule.closes', { place, time: formatClock(parseTime(preview.closing_time)) }),
        isOvernight(start, end) && !isOvernight(this.start, this.end)
          ? say('reschedule.overnight', { length })
          : growth > usualGrowthMillisMax && !minutesMax && say('reschedule.much-longer', { length }),
        minutesMax && say('reschedule.too-long', { length, max: formatMinutes(Number(minutesMax)) }),
        others.length && say('staff.overrides', { rules: overriddenText({ ...preview, overridden_reasons: others }) }),
      ].flatMap((each) => each || []),
    );
  }

  /** Returns the closing time, if ending then would keep the change within the opening hours. */
  closingTime() {
    const closing = this.preview?.closing_time ? parseTime(this.preview.closing_time) : undefined;
    return closing && closing > libraryNow() ? closing : undefined;
  }

  /** @param {Date} end */
  setEnd(end) {
    const field = /** @type {HTMLInputElement} */ (document.querySelector('dialog [name=until]'));
    setValue(
      field,
      inZone(this.library.zone, () => isoTime(end)),
    );
  }

  /** Loads the preview once the input has settled. */
  follow() {
    const change = this.change();
    const key = JSON.stringify(change) ?? '';
    if (key !== this.key) {
      this.key = key;
      this.preview = undefined;
      const { dialog } = desk;
      const isCurrent = () => key === this.key && dialog === desk.dialog && !desk.isBusy;
      setTimeout(
        () => change && isCurrent() && loadOptional(async () => void (await this.load(change))),
        debounceMillis,
      );
    }
  }

  /** Returns the preview's token, or undefined if the fields have changed meanwhile. @param {Change} change */
  async load(change) {
    const { key } = this;
    const { previews, preview_token: token } = await previewChanges([change]);
    if (key !== this.key) {
      return undefined;
    }
    const before = this.warnings().join();
    [this.preview] = previews;
    this.shownAt = this.warnings().join() === before ? this.shownAt : performance.now();
    return token;
  }

  /**
   * Makes the change, unless it has warnings that staff have not had time to read.
   * @param {Change} change
   * @returns {Promise<Reservation | undefined>} the changed reservation
   */
  async send(change) {
    const seenUntil = performance.now() - reactionMillis;
    const length = change.end_time ? +change.end_time - +(change.start_time ?? this.start) : Infinity;
    const reason = length <= +this.end - +this.start - minute ? reasonForCut() : typedReason();
    const token = await this.load(change);
    const refusal = token !== undefined && this.preview?.refusal;
    if (refusal) {
      throw inZone(this.library.zone, () => obstacleProblem(refusal));
    }
    if (!token || (this.warnings().length && this.shownAt > seenUntil)) {
      return undefined;
    }
    return (await sendChanges([change], token, { reason }))[0];
  }
}

/** @param {Date} start @param {Date} end */
const isOvernight = (start, end) => isoDate(start) !== isoDate(new Date(+end - 1));
