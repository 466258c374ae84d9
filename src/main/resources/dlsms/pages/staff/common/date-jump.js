/** The field between a calendar's arrows, which lets staff jump to any date. */

import { html } from '../../lib/lit-html.js';
import { isoDate, libraryNow } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { daysAfter } from '../../shared/domain/slots.js';

/** How far from today a date may be. The server lists the days of a room's week for little more than this. */
const distanceDaysMax = 731;

/**
 * @param {string} date one of the days that are shown
 * @param {(date: string) => void} choose
 */
export function dateJump(date, choose) {
  const today = isoDate(libraryNow());
  const fieldOf = (/** @type {Event} */ event) => /** @type {HTMLInputElement} */ (event.target);
  // The field also reports the incomplete dates that occur while somebody types.
  const chooseIfValid = (/** @type {Event} */ event) => fieldOf(event).validity.valid && choose(fieldOf(event).value);
  const restore = (/** @type {Event} */ event) => {
    fieldOf(event).value = date;
  };
  return html`
    <input class="date-jump" type="date" name="shown-date" required aria-label=${say('staff.go-to-date')} .value=${date}
      min=${daysAfter(today, -distanceDaysMax)} max=${daysAfter(today, distanceDaysMax)}
      @change=${chooseIfValid} @blur=${restore}>`;
}
