/** The field in which staff search for a seat, a room or a locker, and choose one. */

import { html, nothing } from '../../lib/lit-html.js';
import { say, toSearchText } from '../../shared/base/words.js';
import { anyPlaceName, seatName, show } from './desk.js';

/** @typedef {{id: number, name: string, more: string}} Choice `more` is searched too, such as the area's name */

const matchesShownMax = 50;

/**
 * Describes a seat of any branch for the picker.
 * @param {{id: number, label?: string, branch: string, area: string}} seat
 * @param {string} [note] such as why it is unavailable
 * @returns {Choice}
 */
export const seatChoice = (seat, note) => ({
  id: seat.id,
  name: seatName(seat),
  more: [anyPlaceName(seat), note].filter(Boolean).join(' · '),
});

/** @param {Choice} choice */
const textOf = ({ name, more }) => (more ? `${name} · ${more}` : name);

/**
 * Returns the choices that contain every word of the query. Exact names come first, then names that begin with it.
 * @param {Choice[]} choices @param {string} query
 */
function searchChoices(choices, query) {
  const wanted = toSearchText(query);
  const words = wanted.split(/\s+/);
  const rank = (/** @type {Choice} */ { name }) =>
    toSearchText(name) === wanted ? 0 : toSearchText(name).startsWith(wanted) ? 1 : 2;
  return choices
    .filter((each) => words.every((word) => toSearchText(textOf(each)).includes(word)))
    .sort((one, other) => rank(one) - rank(other));
}

/** Create one for each dialog, and call `render` on each render. The form gets the chosen id under `name`. */
export class SeatPicker {
  /** @param {number} [chosen] */
  constructor(chosen = 0, name = 'seat') {
    /** The id of the chosen seat. */
    this.chosen = chosen;
    this.name = name;
    /** @type {string | undefined} what staff have typed since their last choice */
    this.query = undefined;
    /** @type {HTMLInputElement | undefined} the field, while its list is open */
    this.openField = undefined;
    /** The position of the match that Enter chooses. */
    this.at = 0;
  }

  /** @param {string} label @param {Choice[]} choices in the order in which they are offered */
  render(label, choices) {
    const chosen = choices.find(({ id }) => id === this.chosen);
    const matches = this.openField ? searchChoices(choices, this.query ?? '') : [];
    const shownMatches = matches.slice(0, matchesShownMax);
    const id = `${this.name}-picker`;
    return html`
      <div class="seat-picker">
        <label class="field">${label}
          <input id=${id} role="combobox" required autocomplete="off" placeholder=${say('picker.hint')}
            aria-autocomplete="list" aria-controls="${id}-matches" aria-expanded=${shownMatches.length > 0}
            aria-activedescendant=${shownMatches[this.at] ? `${id}-${shownMatches[this.at].id}` : nothing}
            .value=${this.query ?? (chosen ? textOf(chosen) : '')}
            @focus=${(/** @type {Event} */ event) => fieldOf(event).select()}
            @click=${(/** @type {Event} */ event) => this.onClick(fieldOf(event))}
            @input=${(/** @type {Event} */ event) => this.onInput(fieldOf(event))}
            @keydown=${(/** @type {KeyboardEvent} */ event) => this.onKeyDown(event, shownMatches)}
            @blur=${(/** @type {Event} */ event) => this.onBlur(fieldOf(event), matches)}></label>
        <input type="hidden" name=${this.name} value=${chosen?.id ?? ''}>
        ${this.renderMatches(id, label, shownMatches, matches.length)}
      </div>`;
  }

  /**
   * The list has a fixed position, so that the dialog neither clips it nor grows.
   * @param {string} id @param {string} label @param {Choice[]} matches @param {number} count
   */
  renderMatches(id, label, matches, count) {
    const field = this.openField;
    if (!field) {
      return nothing;
    }
    const { bottom, left, width } = field.getBoundingClientRect();
    const note = count
      ? count > matches.length && say('today.found-first', { number: matches.length, count: matches.length })
      : say('today.found-none');
    // A press in the list leaves the focus in the field.
    return html`
      <div class="matches" .style=${`--top: ${bottom + 4}px; left: ${left}px; width: ${width}px`}
          @mousedown=${(/** @type {Event} */ event) => event.preventDefault()}>
        <ul id="${id}-matches" role="listbox" aria-label=${label} ?hidden=${!count}>${matches.map(
          (each, at) => html`
          <li id="${id}-${each.id}" role="option" aria-selected=${at === this.at}
            @click=${() => this.choose(field, each.id)}><b>${each.name}</b> <small>${each.more}</small></li>`,
        )}</ul>
        ${note ? html`<p class="small" role="status">${note}</p>` : nothing}</div>`;
  }

  /** @param {HTMLInputElement} field */
  open(field) {
    this.openField = field;
    this.at = 0;
    show();
  }

  /** @param {HTMLInputElement} field */
  onClick(field) {
    if (!this.openField) {
      field.select();
      this.open(field);
    }
  }

  /** Until a match is chosen, the form can't be sent with the previous seat. @param {HTMLInputElement} field */
  onInput(field) {
    this.query = field.value;
    field.setCustomValidity(say('picker.choose'));
    this.open(field);
  }

  /** @param {KeyboardEvent} event @param {Choice[]} matches */
  onKeyDown(event, matches) {
    const field = fieldOf(event);
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.isComposing) {
      return;
    } else if (step && !this.openField) {
      this.open(field);
    } else if (step && matches.length) {
      this.at = (this.at + step + matches.length) % matches.length;
      show();
      document.querySelector('.seat-picker [aria-selected=true]')?.scrollIntoView({ block: 'nearest' });
    } else if (event.key === 'Enter' && matches[this.at]) {
      this.choose(field, matches[this.at].id);
    } else if (event.key === 'Escape' && this.openField) {
      this.choose(field, this.chosen);
    } else {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  }

  /**
   * Leaving the field chooses the seat that the text clearly means.
   * @param {HTMLInputElement} field @param {Choice[]} matches
   */
  onBlur(field, matches) {
    const { query } = this;
    const named = matches.filter(
      (each) => toSearchText(each.name) === toSearchText(query ?? '') || textOf(each) === query,
    );
    const meant = named.length ? named : matches;
    if (query && meant.length === 1) {
      this.choose(field, meant[0].id);
    } else if (this.openField) {
      this.openField = undefined;
      show();
    }
  }

  /** @param {HTMLInputElement} field @param {number} id */
  choose(field, id) {
    this.chosen = id;
    this.query = undefined;
    this.openField = undefined;
    field.setCustomValidity('');
    show();
    if (field === document.activeElement) {
      field.select();
    }
  }
}

/** @param {Event} event */
const fieldOf = (event) => /** @type {HTMLInputElement} */ (event.target);
