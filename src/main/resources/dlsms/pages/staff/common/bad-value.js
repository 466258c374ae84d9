/** Shows the server's own message about an invalid value, where only that message says what to correct. */

import { Problem } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';

/**
 * Returns a handler for `catch` that rethrows every error, and puts the message of BAD_VALUE into a text.
 * @param {import('../../shared/base/words.js').Text} text has the placeholder `problem`
 * @returns {(error: Problem) => never}
 */
export const quoteBadValue = (text) => (error) => {
  throw error.reason === 'BAD_VALUE' ? new Problem(400, { detail: say(text, { problem: error.detail }) }) : error;
};
