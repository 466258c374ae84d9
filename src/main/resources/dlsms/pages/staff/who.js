/**
 * The picker for the user on whose behalf staff act. Its state is global, because only one dialog is open at a time.
 */

import { html } from '../lib/lit-html.js';
import { say } from '../words.js';
import { may, show } from './desk.js';
import { findPeople, value } from './parts.js';

/** @typedef {import('./desk.js').User} User */

const debounceMillis = 120;

const state = {
  /** @type {User | undefined} */
  user: undefined,
  /** @type {User[]} */
  people: [],
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  next: undefined,
};

/** Returns the selected user, or the only search result. With several results, staff must select one. */
export const chosenPerson = () => state.user ?? (state.people.length === 1 ? state.people[0] : undefined);

/** @param {User | undefined} user */
export function choosePerson(user) {
  state.user = user;
  state.people = [];
  show();
}

/** @param {Event} event */
function typed(event) {
  const text = value(event).trim();
  clearTimeout(state.next);
  state.next = setTimeout(async () => {
    state.people = text.length > 1 ? await findPeople(text) : [];
    show();
  }, debounceMillis);
}

export const who = () => (state.user ? html`
  <p class="chosen row"><b class="grow">${state.user.name} <small>${state.user.student_id}</small></b>
    <button type="button" class="quiet" @click=${() => choosePerson(undefined)}>${
      say('staff.somebody-else')}</button></p>`
  : html`<div>
    <label class="field">${say('staff.for-whom')}
      <input name="who" type="search" autocomplete="off" autofocus
        placeholder=${say(may('manage') ? 'staff.who-hint' : 'staff.who-hint-desk')} @input=${typed}
        @keydown=${(/** @type {KeyboardEvent} */ event) => {
          if (event.key === 'Enter' && state.people.length) {
            event.preventDefault();
            choosePerson(state.people[0]);
          }
        }}></label>
    <ul class="people">${state.people.map((each) => html`<li><button type="button" @click=${() => choosePerson(each)}>
      ${each.name} <small>${each.student_id}</small></button></li>`)}</ul></div>`);
