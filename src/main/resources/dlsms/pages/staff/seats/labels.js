/** Numbers desks. */

/**
 * Returns the label that comes a number of steps later: A10 after A9, 008 after 007.
 *
 * @param {string} label
 * @param {number} steps
 */
export function labelAfter(label, steps) {
  const [, before, digits] = /** @type {RegExpMatchArray} */ (label.match(/^(.*?)(\d*)$/su));
  if (digits) {
    return before + String(Number(digits) + steps).padStart(digits.length, '0');
  }
  return label && steps ? `${label}${steps + 1}` : label;
}
