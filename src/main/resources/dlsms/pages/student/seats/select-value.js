/**
 * Returns the value of the drop-down list that has changed.
 * @param {Event} event
 */
export const selectValue = (event) => /** @type {HTMLSelectElement} */ (event.target).value;
