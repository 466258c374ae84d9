/** Names a seat's open report, for the lists and plans that mark it. */

import { libraryNow } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { isReported } from '../../shared/domain/availability.js';

/**
 * Returns "Broken" or "Occupied", or an empty text if the seat has no report at that time.
 * @param {import('./desk.js').Seat | undefined} seat
 */
export const reportLabel = (seat, time = libraryNow()) =>
  seat && isReported(seat, time) ? say(`staff.problem-${/** @type {'BROKEN'} */ (seat.report?.kind)}`) : '';
