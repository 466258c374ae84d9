/** The daily draw for the requested day and area. */

import { ask } from '../../shared/api/api.js';
import * as mine from './mine.js';
import { branchPath } from './overview.js';
import * as place from './place.js';
import { createReader } from './reads.js';
import { openingDay } from './requested-period.js';

/** @typedef {import('../../shared/domain/availability.js').Wish} Wish */

const readDraw = createReader(
  (path) =>
    /** @type {Promise<import('dlsms/api').components['schemas']['DailyDraw']>} */ (ask(path, { isLocal: true })),
);

/** Loads the requested day's draw. It is reloaded together with the overview. @param {Wish} wish */
export const drawOf = ({ from }) =>
  readDraw({
    subject: `${branchPath(place.branch)}/draws/${openingDay(from)}?area=${encodeURIComponent(place.area)}`,
    version: mine.overview,
  });

/**
 * Whether the server reports that the day has no draw or that the draw is over. This can happen even if the booking
 * rules of the user's group specify a draw.
 * @param {Wish} wish
 */
export const isDrawClosed = (wish) => ['NONE', 'DONE'].includes(drawOf(wish).value?.state ?? '');
