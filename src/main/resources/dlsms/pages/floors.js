/** Names of floors. */

import { say } from './words.js';

/** Adds the word for a floor where staff typed only a number. @param {string} [floor] */
export const floorName = (floor = '') => (/^-?\d+$/.test(floor) ? say('seats.floor-number', { floor }) : floor);
