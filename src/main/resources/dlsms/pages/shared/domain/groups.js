/** Writes and reads a user's groups as one line. A comma separates them too, as it does in the rules. */

const quoted = /^"(?:[^"]|"")*"$/;

/** @param {string[]} [groups] */
export const formatGroups = (groups = []) =>
  groups.map((name) => (/^"|[;；,，]/.test(name) ? `"${name.replace(/"/g, '""')}"` : name)).join('; ');

/** @param {string} text */
export const parseGroups = (text) =>
  (text.match(/\s*"(?:[^"]|"")*"\s*(?=[;；,，]|$)|[^;；,，]+/g) ?? [])
    .map((item) => item.trim())
    .filter(Boolean)
    .map((item) => (quoted.test(item) ? item.slice(1, -1).replace(/""/g, '"') : item));
