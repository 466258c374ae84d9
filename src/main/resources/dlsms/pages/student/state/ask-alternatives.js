/** Asks the server what the user can have instead of a seat or a period. */

import { ask } from '../../shared/api/api.js';
import { libraryNow } from '../../shared/base/times.js';
import { branchPath } from './overview.js';

/** @typedef {import('./types.js').Schemas['ListAlternativesResponse']} Alternatives */

/**
 * @param {string} branch
 * @param {'alternatives' | 'fullDays'} method
 * @param {Record<string, unknown>} query the request's fields. A start that has passed is left out, so that the path
 *     doesn't change with the clock
 */
export function suggestionPath(branch, method, query) {
  const fields = Object.entries(query)
    .filter(([name, value]) => value && (name !== 'start_time' || value > libraryNow()))
    .flatMap(([name, value]) =>
      [value].flat().map((each) => [name, each instanceof Date ? each.toISOString() : String(each)]),
    );
  return `${branchPath(branch)}/${method}?${new URLSearchParams(fields)}`;
}

/** @param {string} branch @param {Record<string, unknown>} query @returns {Promise<Alternatives>} */
export const askAlternatives = (branch, query) => ask(suggestionPath(branch, 'alternatives', query));
