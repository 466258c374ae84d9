/**
 * The picker for the user on whose behalf staff act. Its state is global, because only one dialog is open at a time.
 */

import { html, nothing } from '../../lib/lit-html.js';
import { say } from '../../shared/base/words.js';
import { whenLoaded, Read } from '../../shared/ui/view-state.js';
import { findPeople, moreMatchesHint, inputValue } from './components.js';
import { desk, loadOptional, show } from './desk.js';

/** @typedef {import('./desk.js').User} User */

const debounceMillis = 120;

const state = {
  /** @type {User | undefined} */
  user: undefined,
  /** @type {User[]} */
  people: [],
  /** @type {Read<void> | undefined} */
  search: undefined,
  /** Whether Enter was pressed for the current search. */
  isEntered: false,
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  next: undefined,
};

/** Returns the selected user, or the only search result. With several results, staff must select one. */
export const chosenPerson = () => state.user ?? (state.people.length === 1 ? state.people[0] : undefined);

/** @param {User | undefined} user */
export function choosePerson(user) {
  state.user = user;
  state.people = [];
  state.search = undefined;
  state.isEntered = false;
  clearTimeout(state.next);
  show();
}

/** @param {string} text */
function searchFor(text) {
  /** @type {Read<void>} */
  const search = new Read(
    async () => {
      const people = await findPeople(text);
      if (search === state.search) {
        state.people = people;
        if (state.isEntered && people.length === 1) {
          choosePerson(people[0]);
        }
      }
    },
    { run: loadOptional, isShown: () => search === state.search && Boolean(desk.dialog) },
  );
  state.search = search;
  state.next = setTimeout(() => {
    search.start();
    show();
  }, debounceMillis);
}

/** @param {Event} event */
function onInput(event) {
  const text = inputValue(event).trim();
  choosePerson(undefined); // a match for the previous text must not be taken for this one
  if (text.length > 1) {
    searchFor(text);
  }
}

/** A scanner presses Enter before the search has finished. @param {KeyboardEvent} event */
function onKeyDown(event) {
  if (event.key === 'Enter' && state.search) {
    event.preventDefault();
    state.isEntered = true;
    if (state.people.length) {
      choosePerson(state.people[0]);
    }
  }
}

const matches = () => html`
  <ul class="people">${state.people.map(
    (each) => html`<li><button type="button" @click=${() => choosePerson(each)}>
    ${each.name} <small>${each.student_id}</small></button></li>`,
  )}</ul>
  <small>${moreMatchesHint(state.people)}</small>`;

export const personPicker = () =>
  state.user
    ? html`
  <p class="chosen row"><b class="grow">${state.user.name} <small>${state.user.student_id}</small></b>
    <button type="button" class="quiet" @click=${() => choosePerson(undefined)}>${say(
      'staff.somebody-else',
    )}</button></p>`
    : html`<div>
    <label class="field">${say('staff.for-whom')}
      <input name="who" type="search" autocomplete="off" autofocus
        placeholder=${say('staff.who-hint')} @input=${onInput}
        @keydown=${onKeyDown}></label>
    ${state.search ? whenLoaded(state.search, matches, state.people.length ? '' : say('today.found-none')) : nothing}
  </div>`;
