/** Opens the person whose card is scanned, wherever the focus is. The scanner's keys change and press nothing. */

import { ScanDetector } from '../../shared/base/scanner.js';
import { say, toSearchText } from '../../shared/base/words.js';
import { findPeople } from '../common/components.js';
import { setValue } from '../common/date-pairs.js';
import { attempt, dismissDialog, desk, may } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { openPerson } from './person.js';

/** @typedef {HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement} Field */

/** The fields that look up what is scanned into them. */
const searchFields = '#find, [name=who], [name=query], .search input';

/** The fields that are meant to be filled by a scanner or a password manager. */
const numberFields = '[name=card], [name=student_id], [name=key], [type=password], [autocomplete=one-time-code]';

const detector = new ScanDetector();

/** @type {[Field, string][]} the values from before the first key of what may be a scan */
let earlierValues = [];

/** @param {KeyboardEvent} event */
function onKeyDown(event) {
  const { target } = event;
  if (!may('desk') || !(target instanceof HTMLElement) || target.matches(numberFields)) {
    return;
  }
  const text = detector.read(event);
  if (detector.text.length === 1 && event.key?.length === 1) {
    const form = target.closest('form');
    const fields = [...(form?.elements ?? [target])].filter((each) => each.matches('input, select, textarea'));
    earlierValues = /** @type {Field[]} */ (fields).map((field) => [field, field.value]);
  } else if (event.key === ' ' && target.matches('button, [type=checkbox], [type=radio]') && detector.text.trim()) {
    event.preventDefault(); // a space within a card's number
  }
  if (!text) {
    return;
  }
  if (target instanceof HTMLInputElement && target.matches(searchFields)) {
    if (target.value !== text) {
      setValue(target, text); // instead of adding it to the previous search
    }
    return;
  }
  event.preventDefault();
  event.stopImmediatePropagation();
  earlierValues.forEach(([field, value]) => field.value !== value && setValue(field, value));
  target.blur(); // some scanners send a second Enter
  attempt(() => openScannedPerson(text), '', text);
}

/** @param {string} text */
async function openScannedPerson(text) {
  const people = await findPeople(text);
  const person =
    people.find((each) => [each.card, each.student_id].some((id) => id && toSearchText(id) === toSearchText(text)))
    ?? (people.length === 1 ? people[0] : undefined);
  if (!person) {
    feedback.showProblem(say('staff.card-unknown', { card: text }));
    return;
  }
  if (desk.dialog) {
    dismissDialog();
  }
  openPerson(person);
}

addEventListener('keydown', onKeyDown, true);
