/** Shows the server's error message for an invalid value, because it names the row or key to correct. */

import { Problem } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';

/**
 * Returns a `catch` handler that wraps the message of a BAD_VALUE error in `text`. Other errors are rethrown unchanged.
 * @param {import('../../shared/base/words.js').Text} text the key of a text with the placeholder `problem`
 * @returns {(error: Problem) => never}
 */
export const quoteBadValue = (text) => (error) => {
  throw error.reason === 'BAD_VALUE' ? new Problem(400, { detail: say(text, { problem: error.detail }) }) : error;
};
