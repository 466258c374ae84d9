/** Writes small tables in the format that the API imports. */

/** Marks a text that begins like a formula as text, because a spreadsheet would compute it. @param {string} text */
const inCell = (text) => `"${(/^'*[=+\-@]/.test(text) ? `'${text}` : text).replace(/"/g, '""')}"`;

/** @param {string[][]} rows the first one has the titles @param {string} separator a German Excel expects semicolons */
export const csv = (rows, separator = ',') => rows.map((row) => `${row.map(inCell).join(separator)}\n`).join('');

/** @param {string[][]} rows */
export const importOf = (rows) => ({
  file: btoa(Array.from(new TextEncoder().encode(csv(rows)), (byte) => String.fromCharCode(byte)).join('')),
  encoding: 'UTF-8',
});
