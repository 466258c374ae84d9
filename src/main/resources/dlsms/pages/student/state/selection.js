/** The store of what the user has chosen: the time, the filters, the seat and the open sheet. */

/** @typedef {import('./types.js').Reservation} Reservation */
/**
 * The reservation that is to be repeated.
 * @typedef {{seats: import('./types.js').Seat[], from: Date, until: Date, people?: import('./types.js').People}} Series
 */

export const defaultMinutes = 120;

/**
 * The requested start time, or undefined for now.
 * @type {Date | undefined}
 */
export let start;
/** The requested duration. 0 means until closing time or the seat's next reservation. */
export let minutes = defaultMinutes;

/** @type {ReadonlySet<string>} */
export let features = new Set();
/** The minimum room capacity, or 0 for any. */
export let people = 0;
/** The number of adjacent seats requested. */
export let together = 1;

/**
 * The id of the seat whose sheet is open.
 * @type {number | undefined}
 */
export let chosen;
/**
 * The reservation for which another seat or time is being chosen.
 * @type {Reservation | undefined}
 */
export let changing;
/** Whether that reservation keeps its times, so that only a seat is being chosen. */
export let isMoving = false;
/** Whether the time picker is open. */
export let isPickingTime = false;
/** Whether the user has asked for the time picker's calendar. */
export let isPickingDay = false;
/** How often the calendar has been opened, so that it never shows the full days of an earlier time. */
export let calendarOpenCount = 0;
/**
 * The series whose sheet is open.
 * @type {Series | undefined}
 */
export let series;
/** The card whose further actions are shown. This is the name that the card passed to `refusalSlot`. */
export let openCard = '';
/**
 * Whether desks and group rooms are shown as a list instead of a plan.
 * @type {Readonly<{desks: boolean, rooms: boolean}>}
 */
export let isList = { desks: false, rooms: true };

/** @param {Date | undefined} time undefined for now */
export function chooseStart(time) {
  start = time;
}

/** @param {number} duration */
export function chooseMinutes(duration) {
  minutes = duration;
}

/** @param {Series | undefined} first */
export function chooseSeries(first) {
  series = first;
}

/** @param {string} feature */
export function toggleFeature(feature) {
  const toggled = new Set(features);
  if (!toggled.delete(feature)) {
    toggled.add(feature);
  }
  features = toggled;
}

/** @param {number} capacity */
export function choosePeople(capacity) {
  people = capacity;
}

/** @param {number} seatCount */
export function chooseTogether(seatCount) {
  together = seatCount;
}

export function clearFilters() {
  features = new Set();
  people = 0;
  together = 1;
}

/** @param {number | undefined} id */
export function chooseSeat(id) {
  chosen = id;
  series = undefined;
}

export const clearSeat = () => chooseSeat(undefined);

export function openTimePicker() {
  isPickingTime = true;
  series = undefined;
}

/** @param {boolean} isOpen */
export function showCalendar(isOpen) {
  calendarOpenCount += +isOpen;
  isPickingDay = isOpen;
}

export function closeTimePicker() {
  isPickingTime = false;
  isPickingDay = false;
}

/** @param {Reservation | undefined} reservation */
export function change(reservation, keepsTimes = false) {
  changing = reservation;
  isMoving = keepsTimes && Boolean(reservation);
}

/** @param {string} name */
export function toggleCard(name) {
  openCard = openCard === name ? '' : name;
}

export function closeCard() {
  openCard = '';
}

/** @param {keyof typeof isList} kind @param {boolean} asList */
export function chooseView(kind, asList) {
  isList = { ...isList, [kind]: asList };
}

/** Prepares for the next reservation, which is for one seat. */
export function finishReserving() {
  together = 1;
  closeTimePicker();
}

/** Closes what belongs to the current view, and abandons the change of a reservation. */
export function leaveView() {
  closeTimePicker();
  closeCard();
  series = undefined;
  if (changing) {
    resetTime();
  }
}

function resetTime() {
  change(undefined);
  start = undefined;
  minutes = defaultMinutes;
}
