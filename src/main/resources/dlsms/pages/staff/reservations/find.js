/** The search box for a card, name, ID or seat. It also works with scanners, which type a number and press Enter. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { libraryNow, parseTime } from '../../shared/base/times.js';
import { sayCount, toSearchText, say } from '../../shared/base/words.js';
import { findPeople, moreMatchesHint, inputValue } from '../common/components.js';
import {
  areaName,
  attempt,
  desk,
  refreshInBackground,
  may,
  sayOfSeat,
  seatName,
  branchSeats,
  show,
  worksEverywhere,
} from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { openSeat } from './live-plan.js';

/** @typedef {import('../common/desk.js').User} User */
/** @typedef {import('../common/desk.js').Seat} Seat */
/** @typedef {{key: string, name: string, more: string, go: () => void}} Found */

const debounceMillis = 120;
const seatsMax = 6;

/**
 * How long the search still finds a reservation after its end. This lets staff help a user whose phone is offline and
 * still shows a released or moved reservation.
 */
const searchableAfterEndMillis = 12 * 3_600_000;

const state = {
  text: '',
  /** @type {User[]} */
  people: [],
  /** @type {Seat[]} */
  seats: [],
  /** @type {import('../common/desk.js').Reservation[]} */
  current: [],
  at: -1,
  /** The query that produced the current results. */
  searched: '',
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  next: undefined,
};

/** @type {(user: User, matchDescription?: string) => void} */
let openPerson = () => {};

/** Sets how a found user is shown. That dialog is in a higher layer. @param {typeof openPerson} opener */
export function setPersonOpener(opener) {
  openPerson = opener;
}

/** @param {string | undefined} one @param {string} other */
const isSame = (one, other) => toSearchText(one ?? '') === toSearchText(other);

async function search() {
  const { text } = state;
  const people = text.length > 1 ? await findPeople(text) : [];
  if (text === state.text) {
    state.people = people;
    state.seats = text
      ? branchSeats()
          .filter((each) => toSearchText(seatName(each)).startsWith(toSearchText(text)))
          .slice(0, seatsMax)
      : [];
    state.at = -1;
    state.searched = text;
    show();
  }
}

/** Repeats the search if the current query has no results yet. */
export const searchAgain = () => (state.text === state.searched ? undefined : search());

const resetSearch = () => Object.assign(state, { text: '', searched: '', people: [], seats: [], at: -1 });

function clear() {
  resetSearch();
  /** @type {HTMLInputElement} */ (document.getElementById('find')).value = '';
  show();
}

/** @returns {Found[]} */
const searchResults = () =>
  state.text !== state.searched
    ? []
    : [
        ...state.people.map((each) => ({
          key: `p${each.id}`,
          name: each.name ?? '',
          more: each.student_id ?? '',
          go: () => {
            clear();
            openPerson(each);
          },
        })),
        ...state.seats.map((each) => ({
          key: `s${each.id}`,
          name: sayOfSeat('staff.seat-named', each.id),
          more: areaName(each.area),
          go: () => {
            clear();
            openSeat(each.id ?? 0, state.current);
          },
        })),
      ];

/** @param {string} text */
const isNumber = (text) => /^[1-9]\d{0,8}$/.test(text);

/** Returns a note to show with the search results. */
function resultsNote() {
  const { text } = state;
  if (text.length < 2 || feedback.problem) {
    return '';
  } else if (text !== state.searched) {
    return say('loading');
  }
  return searchResults().length
    ? moreMatchesHint(state.people)
    : say(isNumber(text) ? 'today.found-number' : 'today.found-none', { number: text });
}

/** Finds the user by the reservation number that an offline phone shows. @param {string} text */
async function findReservationHolder(text) {
  const reservation =
    isNumber(text)
    && (await ask(`/v1/reservations/${text}`).catch((error) =>
      [400, 403, 404].includes(error.status) ? undefined : Promise.reject(error),
    ));
  return reservation && parseTime(reservation.end_time).getTime() > libraryNow().getTime() - searchableAfterEndMillis
    ? (await findPeople(reservation.student_id)).find(({ id }) => id === reservation.user_id)
    : undefined;
}

/** Opens the user, seat or reservation that matches exactly, or the only result. */
const openBestMatch = () =>
  attempt(async () => {
    clearTimeout(state.next);
    const { text } = state;
    await search();
    const exactUserIndex = state.people.findIndex((each) => isSame(each.card, text) || isSame(each.student_id, text));
    const exactSeatIndex = state.seats.findIndex((each) => isSame(seatName(each), text));
    const results = searchResults();
    const match = results[exactUserIndex] ?? results[exactSeatIndex < 0 ? -1 : state.people.length + exactSeatIndex];
    const holder = match ? undefined : await findReservationHolder(text);
    const bestMatch = match ?? (results.length === 1 ? results[0] : undefined);
    if (text !== state.text) {
      return; // the query has changed meanwhile
    } else if (holder) {
      clear();
      openPerson(holder, say('staff.reservation-number', { number: text }));
    } else if (bestMatch) {
      bestMatch.go();
    } else if (text && !results.length) {
      feedback.showProblem(
        say(may('manage') && worksEverywhere() ? 'staff.nobody-found' : 'staff.nobody-found-desk', { text }),
      );
    }
  });

/** @param {KeyboardEvent} event */
function onKeyDown(event) {
  const results = searchResults();
  if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    const step = event.key === 'ArrowDown' ? 1 : -1;
    state.at = results.length ? (state.at + step + results.length) % results.length : -1;
  } else if (event.key === 'Enter') {
    event.preventDefault();
    if (state.at >= 0) {
      results[state.at].go();
    } else {
      openBestMatch();
    }
    return;
  } else if (event.key === 'Escape') {
    clear();
  } else {
    return;
  }
  event.preventDefault();
  show();
}

/** @param {Event} event */
function onInput(event) {
  state.text = inputValue(event).trim();
  clearTimeout(state.next);
  feedback.clearProblem();
  state.at = -1;
  show();
  // Search in the background. If the search ran through `attempt`, pressing Enter before it finishes would be ignored
  // as a repeated press.
  state.next = setTimeout(() => refreshInBackground(search), debounceMillis);
}

// Redirect typing to the search box. Otherwise a scanner's input would be lost, and its Enter would press the focused
// button.
addEventListener('keydown', (event) => {
  if (
    /^\S$/.test(event.key)
    && !event.ctrlKey
    && !event.metaKey
    && !event.altKey
    && !desk.dialog
    && !document.activeElement?.matches('input, select, textarea')
  ) {
    document.getElementById('find')?.focus();
  }
});

/** @param {import('../common/desk.js').Reservation[]} currentReservations the current reservations */
export function searchBox(currentReservations) {
  if (!document.getElementById('find')) {
    resetSearch(); // a newly rendered search box is empty
  }
  state.current = currentReservations;
  const results = searchResults();
  const hint = say('staff.find');
  return html`
    <div class="finder">
      <input id="find" type="search" role="combobox" aria-label=${hint} placeholder=${hint}
        aria-expanded=${results.length > 0} aria-controls="found" aria-autocomplete="list" autocomplete="off"
        aria-activedescendant=${state.at >= 0 ? `found-${results[state.at]?.key}` : nothing}
        @input=${onInput} @keydown=${onKeyDown}>
      <div class="results" ?hidden=${!results.length && !resultsNote()}>
        <ul id="found" role="listbox" aria-label=${say('staff.found')} ?hidden=${!results.length}>
          ${results.map(
            (each, at) => html`
            <li id="found-${each.key}" role="option" aria-selected=${at === state.at} @click=${each.go}>
              <b>${each.name}</b> <small>${each.more}</small></li>`,
          )}</ul>
        <p class="small" ?hidden=${!resultsNote()}>${resultsNote()}</p></div>
      <p class="unseen" role="status">${
        results.length ? sayCount('today.found', results.length) : state.text === state.searched ? resultsNote() : ''
      }</p>
    </div>`;
}
