/**
 * Keeps the last day of a period from lying before its first day, in every form. The date fields of a pair have names
 * that differ in `first` and `last`, or are `from` and `until`, or `date` and `last`.
 */

/**
 * What staff entered in a last day's field, and what was put there since. Typing a date passes through other dates, so
 * the field returns to the entered day as soon as that is possible.
 * @type {WeakMap<HTMLInputElement, {entered: string, shown: string}>}
 */
const lastDays = new WeakMap();

/** @param {HTMLInputElement | null} field @param {string} earliestDay */
export function keepNotBefore(field, earliestDay) {
  if (!field?.value) {
    return;
  }
  const known = lastDays.get(field);
  const entered = known?.shown === field.value ? known.entered : field.value;
  const shown = earliestDay > entered ? earliestDay : entered;
  if (shown !== field.value) {
    setValue(field, shown);
  }
  lastDays.set(field, { entered, shown });
}

/**
 * Changes a field as if staff had.
 * @param {HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement} field @param {string} value
 */
export function setValue(field, value) {
  field.value = value;
  ['input', 'change'].forEach((type) => field.dispatchEvent(new Event(type, { bubbles: true })));
}

addEventListener('change', ({ target }) => {
  if (target instanceof HTMLInputElement && target.type === 'date') {
    lastDays.delete(target);
    const lastName = target.name.replace(/first|^date$/, 'last').replace(/^from$/, 'until');
    if (lastName !== target.name) {
      keepNotBefore((target.form ?? document).querySelector(`[type=date][name="${lastName}"]`), target.value);
    }
  }
});
