/** Sends the reads that search the history or return thousands of rows, for which the usual timeout is too short. */

import { ask } from './api.js';

/** The options of such a read. Its timeout is the longest that the API allows a call. */
export const longRead = { millisMax: 60_000 };

/** @param {string} path */
export const askLong = (path) => ask(path, longRead);
