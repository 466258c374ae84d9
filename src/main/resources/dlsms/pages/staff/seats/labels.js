/** Generates consecutive seat labels. */

/**
 * Increments a label's trailing number by `steps`: A9 becomes A10, and 007 becomes 008.
 * @param {string} label
 * @param {number} steps
 */
export function labelAfter(label, steps) {
  const [, prefix, digits] = /** @type {RegExpMatchArray} */ (label.match(/^(.*?)(\d*)$/su));
  if (digits) {
    return prefix + String(Number(digits) + steps).padStart(digits.length, '0');
  }
  return label && steps ? `${label}${steps + 1}` : label;
}
