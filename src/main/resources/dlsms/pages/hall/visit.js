/** Shows the actions available to the signed-in kiosk user. */

import { html, nothing } from '../lib/lit-html.js';
import { ask, Problem } from '../shared/api/api.js';
import { refusalText } from '../shared/api/refusals.js';
import { formatEnd, inZone, libraryNow, parseTime, useZone, formatTimeOrDate } from '../shared/base/times.js';
import { byName, say } from '../shared/base/words.js';
import { textContext, isRoom, seatLabel } from '../shared/domain/availability.js';
import { nextStepOf, nextStepText } from '../shared/domain/next-step.js';
import { findPlace } from '../shared/domain/places.js';
import { digitsForm } from '../shared/ui/digits.js';
import { displayWidth } from '../shared/ui/seat-plan.js';

/** @typedef {import('dlsms/api').components['schemas']['Reservation']} Reservation */
/** @typedef {import('dlsms/api').components['schemas']['Seat']} Seat */
/** @typedef {import('dlsms/api').components['schemas']['SeatActions']} SeatActions */
/** @typedef {(work: () => Promise<KioskVisit>) => void} Attempt */

const hourMillis = 3_600_000;

/** The durations offered for taking a seat, in hours. */
const durationHours = [1, 2, 3];

/** Ends are rounded to the quarter hour. If a stay would be shorter by this much or more, the user is asked first. */
const roundingMillis = 15 * 60_000;

const quotaRefusals = /^(DAY|WEEK|MONTH|TERM)_TOO_LONG$/;

/** Maps each kiosk action to its API method. */
const methods = /** @type {const} */ ({ CHECK_IN: 'checkIn', END: 'end' });

export class KioskVisit {
  /**
   * @param {string | undefined} token the session token, or undefined to use the browser's session
   * @param {string} branch
   */
  constructor(token, branch) {
    this.token = token;
    this.branch = branch;
    this.userName = '';
    /** @type {{reservation: Reservation, label: string, place: string, zone: string, actions: SeatActions}[]} */
    this.mine = [];
    /** @type {Seat[]} */
    this.availableSeats = [];
    this.area = '';
    /**
     * The free seats of the area that the user can take.
     * @type {Seat[]}
     */
    this.possibleSeats = [];
    /** If there are none, the reason. */
    this.areaRefusal = '';
    /**
     * The area names by id.
     * @type {Map<string, string>}
     */
    this.areaNames = new Map();
    this.hours = 2;
    this.isClosed = false;
    this.confirmationText = '';
    /**
     * A stay that is shorter than the chosen one, and that the user has yet to accept.
     * @type {{seat: Seat, end: number} | undefined}
     */
    this.shorterStay = undefined;
    /**
     * The action that is waiting for the user to enter a presence code.
     * @type {((code?: string) => Promise<KioskVisit>) | undefined}
     */
    this.actionAwaitingCode = undefined;
  }

  /** @param {string} path @param {object} [body] @returns {Promise<any>} */
  ask(path, body) {
    return ask(path, { token: this.token, ...(body && { verb: 'POST', body }) });
  }

  async begin() {
    const user = await this.ask('/v1/users/me');
    this.userName = user.name || user.student_id;
    return this.refresh();
  }

  /**
   * Loads the user's reservations and the free seats. The fields are updated together at the end, because the page may
   * render during loading.
   * @param {string} [confirmation]
   */
  async refresh(confirmation = '') {
    const { branches } = await this.ask('/v1/branches');
    this.branch = findPlace(branches, this.branch)?.id ?? (this.branch || branches[0]?.id);
    const branchPath = `/v1/branches/${encodeURIComponent(this.branch)}`;
    const hours = await this.ask(`${branchPath}/openDays?day_count=1`);
    const { areas } = await this.ask(`${branchPath}/areas`);
    useZone(hours.time_zone);
    const statuses = 'statuses=CONFIRMED&statuses=CHECKED_IN';
    const answer = await this.ask(`/v1/users/me/reservations?upcoming_only=true&${statuses}`);
    const nextReservations = /** @type {Reservation[]} */ (answer.reservations).slice(0, 2);
    const mine = await Promise.all(
      nextReservations.map(async (reservation) => {
        const seat = `/v1/seats/${reservation.seat_id}`;
        const { branch = '', area = '' } = reservation;
        const itsPath = `/v1/branches/${encodeURIComponent(branch)}`;
        const [{ label }, actions, itsBranch, { time_zone: zone }] = await Promise.all([
          this.ask(seat),
          this.ask(`${seat}/actions`),
          branch === this.branch ? { areas } : this.ask(`${itsPath}/areas`),
          branch === this.branch ? hours : this.ask(`${itsPath}/openDays?day_count=1`),
        ]);
        const place = [findPlace(itsBranch.areas, area)?.name ?? area, findPlace(branches, branch)?.name ?? branch];
        return { reservation, label: label || String(reservation.seat_id), place: place.join(' · '), zone, actions };
      }),
    );
    const { seats } = hasStartedReservation(mine)
      ? { seats: [] }
      : await this.ask(`${branchPath}/seats?available_only=true`);
    const isClosed = !seats.length && !hasStartedReservation(mine) && (await this.isBranchClosed());
    /** @type {Seat[]} */
    const sortedSeats = seats.sort((/** @type {Seat} */ one, /** @type {Seat} */ other) =>
      byName(seatLabel(one), seatLabel(other)),
    );
    const first = sortedSeats.find((seat) => !isRoom(seat)) ?? sortedSeats[0];
    await this.chooseArea(
      sortedSeats.some((seat) => seat.area === this.area) ? this.area : (first?.area ?? ''),
      sortedSeats,
    );
    this.areaNames = new Map(areas.map((/** @type {{id: string, name: string}} */ { id, name }) => [id, name]));
    this.isClosed = isClosed;
    this.availableSeats = sortedSeats;
    // Current stays come first, so that a check-in doesn't move their "Check out" up to where "Check in" was.
    this.mine = mine.sort((one, other) => +isCheckedIn(other) - +isCheckedIn(one));
    this.confirmationText = confirmation;
    this.shorterStay = undefined;
    return this;
  }

  /** Selects an area, and asks which of its seats the user can take. @param {string} area @param {Seat[]} seats */
  async chooseArea(area, seats = this.availableSeats) {
    const areaSeats = seats.filter((seat) => seat.area === area);
    const sizes = [...new Set(areaSeats.map((seat) => seat.people))].sort((one, other) => one - other);
    const answers = await Promise.all(
      sizes.map((size) => this.findPossible(areaSeats.filter((seat) => seat.people === size))),
    );
    const refusal = answers[0]?.refusal;
    this.area = area;
    this.possibleSeats = areaSeats.filter((seat) => answers.some((each) => each.seats.includes(seat)));
    this.areaRefusal = quotaRefusals.test(refusal?.reason)
      ? say('kiosk-quota-used')
      : refusal && refusalText({ ...refusal, detail: refusal.text });
    return this;
  }

  /**
   * Seats of one area and size have the same rules. So the seat that is free for longest gives the earliest possible
   * end, until which the others must be free. Without an answer, all are offered.
   * @param {Seat[]} seats
   */
  async findPossible(seats) {
    const longest = seats.reduce((one, other) => (freeUntil(other) > freeUntil(one) ? other : one));
    const { end_times: ends, refusal } = await this.ask(`/v1/seats/${longest.id}/walkInEnds`).catch(() => ({}));
    return { seats: seats.filter((seat) => !ends || (ends.length && freeUntil(seat) >= +parseTime(ends[0]))), refusal };
  }

  async isBranchClosed() {
    /** @type {import('dlsms/api').components['schemas']['FreeSeats']} */
    const { branches } = await this.ask('/v1/free');
    return branches.some((each) => each.id === this.branch && !each.open);
  }

  /** @param {boolean} isBusy @param {Attempt} attempt */
  view(isBusy, attempt) {
    const { actionAwaitingCode: pendingAction } = this;
    if (pendingAction) {
      const send = (/** @type {string} */ digits) => isBusy || attempt(() => this.withProof(pendingAction, digits));
      return digitsForm(send, () =>
        attempt(async () => {
          this.actionAwaitingCode = undefined;
          return this;
        }),
      );
    }
    if (this.shorterStay) {
      return this.shorterStayView(this.shorterStay, isBusy, attempt);
    }
    return html`
      ${this.mine.map((each) => inZone(each.zone, () => this.card(each, isBusy, attempt)))}
      ${hasStartedReservation(this.mine) ? nothing : this.freeSeatsView(isBusy, attempt)}`;
  }

  /** @param {KioskVisit['mine'][number]} mine @param {boolean} isBusy @param {Attempt} attempt */
  card({ reservation, label, place, actions }, isBusy, attempt) {
    const isPresent = reservation.status === 'CHECKED_IN' && !reservation.check_in_deadline && !reservation.away;
    const kioskActions = (actions.actions ?? []).flatMap((each) =>
      (each.kind === 'CHECK_IN' && !isPresent) || each.kind === 'END' ? [{ ...each, kind: each.kind }] : [],
    );
    const isSameReservation = actions.reservation_id === reservation.id;
    const allowedActions = kioskActions.filter(
      (each) => isSameReservation && (each.allowed || each.reason === 'CODE_NEEDED'),
    );
    const step = nextStepOf(reservation);
    // The step already says when check-in opens.
    const refusedCheckIn = kioskActions
      .filter((each) => !(each.reason === 'TOO_EARLY_TO_CHECK_IN' && step.from_time))
      .find((each) => isSameReservation && !allowedActions.length && each.kind === 'CHECK_IN');
    const from = parseTime(reservation.start_time);
    const times = { from: formatTimeOrDate(from), until: formatEnd(parseTime(reservation.end_time), from) };
    const stepText = nextStepText(step, textContext(reservation.group_room));
    const button = (/** @type {keyof typeof methods} */ kind) =>
      allowedActions.some((each) => each.kind === kind)
        ? html`
          <button class=${kind === 'CHECK_IN' ? 'main wide' : ''} data-action=${kind} ?disabled=${isBusy}
            @click=${() => attempt(() => this.withProof((code) => this.act(reservation, kind, label, code)))}>
            ${say(`kiosk-${kind}`)}</button>`
        : nothing;
    return html`
      <section class="card">
        <header>
          <div><h2>${say('kiosk-seat', { label, context: textContext(reservation.group_room) })}</h2>
            <p class="place">${place}</p>
            <p>${say('kiosk-times', times)}</p></div>
          ${button('END')}
        </header>
        ${stepText ? html`<p class="next-step">${stepText}</p>` : nothing}
        ${button('CHECK_IN')}
        ${
          refusedCheckIn
            ? html`<p class="small">${refusalText({ ...refusedCheckIn, detail: refusedCheckIn.text })}</p>`
            : nothing
        }
      </section>`;
  }

  /**
   * @param {Reservation} reservation @param {keyof typeof methods} kind @param {string} label @param {string} [code]
   */
  async act(reservation, kind, label, code) {
    const updatedReservation = await this.post(`/v1/reservations/${reservation.id}:${methods[kind]}`, { code });
    const context = textContext(updatedReservation.group_room);
    return this.refresh(
      say(`kiosk-${kind}-done`, { label, context, until: formatEnd(parseTime(updatedReservation.end_time)) }),
    );
  }

  /** @param {boolean} isBusy @param {Attempt} attempt */
  freeSeatsView(isBusy, attempt) {
    const areas = [...new Set(this.availableSeats.map((seat) => seat.area ?? ''))];
    if (!areas.length) {
      return html`<p>${say(this.isClosed ? 'kiosk-closed' : 'kiosk-none')}</p>`;
    }
    return html`
      <section aria-labelledby="free">
        <h2 id="free">${say('kiosk-sit-down')}</h2>
        <p class="chips">${areas.map(
          (area) => html`
          <button class="chip" aria-pressed=${area === this.area}
            @click=${() => attempt(() => this.chooseArea(area))}>
            ${this.areaNames.get(area)}</button>`,
        )}</p>
        ${
          this.possibleSeats.length
            ? this.seatButtons(isBusy, attempt)
            : html`<p class="barred" role="status">${this.areaRefusal}</p>`
        }
      </section>`;
  }

  /** @param {boolean} isBusy @param {Attempt} attempt */
  seatButtons(isBusy, attempt) {
    return html`
        <p class="chips">${durationHours.map(
          (hours) => html`
          <button class="chip" aria-pressed=${hours === this.hours}
            @click=${() =>
              attempt(async () => {
                this.hours = hours;
                return this;
              })}>
            ${say('kiosk-hours', { hours })}</button>`,
        )}</p>
        <ul class="free-seats">${this.possibleSeats.map(
          (seat) => html`
          <li class=${displayWidth(seatLabel(seat)) > 8 ? 'long' : ''}><button data-seat=${seat.id} ?disabled=${isBusy}
            @click=${() => attempt(() => this.withProof((code) => this.sitDown(seat, code)))}>
            ${seat.label || seat.id}</button></li>`,
        )}</ul>`;
  }

  /** @param {{seat: Seat, end: number}} stay @param {boolean} isBusy @param {Attempt} attempt */
  shorterStayView({ seat, end }, isBusy, attempt) {
    const until = formatEnd(new Date(end));
    return html`
      <section class="card shorter">
        <h2>${say('kiosk-seat', { label: seatLabel(seat), context: textContext(isRoom(seat)) })}</h2>
        <p class="next-step" role="status">${say('kiosk-shorter', { until, hours: this.hours })}</p>
        <button class="main wide" ?disabled=${isBusy}
          @click=${() => attempt(() => this.withProof((code) => this.sitDown(seat, code, end)))}>
          ${say('kiosk-take-until', { until })}</button>
        <button class="quiet" ?disabled=${isBusy} @click=${() => attempt(() => this.refresh())}>
          ${say('here.cancel')}</button>
      </section>`;
  }

  /**
   * Runs an action, and prompts for the presence code if the server requires one.
   * @param {(code?: string) => Promise<KioskVisit>} work
   * @param {string} [digits]
   */
  async withProof(work, digits) {
    try {
      await work(digits);
      this.actionAwaitingCode = undefined;
    } catch (error) {
      const isCodeNeeded = error instanceof Problem && error.reason === 'CODE_NEEDED';
      this.actionAwaitingCode =
        isCodeNeeded || (digits && error instanceof Problem && error.allowsAnotherCode) ? work : undefined;
      if (!isCodeNeeded) {
        throw error;
      }
    }
    return this;
  }

  /**
   * Takes a seat, or asks first if the stay would be shorter than the user expects.
   * @param {Seat} seat
   * @param {string} [code]
   * @param {number} [acceptedEnd] the earlier end that the user has accepted
   */
  async sitDown(seat, code, acceptedEnd) {
    const ends = await this.possibleEnds(seat);
    const wantedEnd = acceptedEnd ?? +libraryNow() + this.hours * hourMillis;
    const [end] = ends
      .filter((each) => wantedEnd - each < roundingMillis)
      .sort((one, other) => Math.abs(one - wantedEnd) - Math.abs(other - wantedEnd));
    if (!end) {
      this.shorterStay = { seat, end: ends[ends.length - 1] };
      this.confirmationText = '';
      return this;
    }
    const newReservation = await this.post(`/v1/seats/${seat.id}:sitDown`, {
      end_time: new Date(end).toISOString(),
      code,
    });
    const [label, context] = [seatLabel(seat), textContext(isRoom(seat))];
    return this.refresh(
      say('kiosk-CHECK_IN-done', { label, context, until: formatEnd(parseTime(newReservation.end_time)) }),
    );
  }

  /**
   * Returns the ends that the server would accept, in order, or throws its refusal if there is none.
   * @param {Seat} seat
   * @returns {Promise<number[]>}
   */
  async possibleEnds({ id }) {
    const { end_times: ends, refusal } = await this.ask(`/v1/seats/${id}/walkInEnds`).catch(async (error) => {
      if (error.status !== 404) {
        throw error;
      }
      // During an upgrade, a node of the previous release only knows one possible end.
      /** @type {SeatActions} */
      const { actions } = await this.ask(`/v1/seats/${id}/actions`);
      const action = actions.find((each) => each.kind === 'SIT_DOWN');
      return { end_times: action?.end_time ? [action.end_time] : [], refusal: action };
    });
    if (!ends.length) {
      await this.refresh();
      throw new Problem(409, { ...refusal, detail: refusal?.text });
    }
    return ends.map((/** @type {string} */ end) => +parseTime(end));
  }

  /**
   * Sends a write. A refusal triggers a reload, because it is usually caused by another user's change.
   * @param {string} path
   * @param {object} body
   */
  async post(path, body) {
    try {
      return await this.ask(path, body);
    } catch (error) {
      await this.refresh();
      throw error;
    }
  }
}

/** @param {Seat} seat */
const freeUntil = ({ available_until: until }) => (until ? +parseTime(until) : Infinity);

/** @param {{reservation: Reservation}} mine */
const isCheckedIn = ({ reservation }) => reservation.status === 'CHECKED_IN';

/** @param {KioskVisit['mine']} mine */
const hasStartedReservation = (mine) =>
  mine.some(({ reservation }) => parseTime(reservation.start_time) <= libraryNow());
