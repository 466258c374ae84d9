/** Writes small tables as CSV that the API can import. */

/**
 * Quotes a cell. A value that starts like a formula gets an apostrophe, so that a spreadsheet doesn't evaluate it.
 * @param {string} text
 */
const quoteCell = (text) => `"${(/^'*[=+\-@]/.test(text) ? `'${text}` : text).replace(/"/g, '""')}"`;

/**
 * @param {string[][]} rows the first row is the header
 * @param {string} separator German Excel expects semicolons
 */
export const toCsv = (rows, separator = ',') => rows.map((row) => `${row.map(quoteCell).join(separator)}\n`).join('');

/** @param {string[][]} rows */
export const toImportRequest = (rows) => ({
  file: btoa(Array.from(new TextEncoder().encode(toCsv(rows)), (byte) => String.fromCharCode(byte)).join('')),
  encoding: 'UTF-8',
});
