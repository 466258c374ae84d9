/** Generates consecutive seat labels. */

/**
 * Increments the number at the end of a label by `steps`: A9 becomes A10, and 007 becomes 008.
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
