/** Previews and makes a list of changes to reservations, which the server applies as one command. */

import { ask, Problem } from './api.js';

/** @typedef {import('dlsms/api').components['schemas']} Schemas */
/** @typedef {Schemas['ReservationChangePreview']} Preview */
/**
 * @typedef {object} Change
 * @property {number} reservation_id
 * @property {number} [seat_id]
 * @property {Date} [start_time]
 * @property {Date} [end_time]
 * @property {boolean} [check_in]
 * @property {boolean} [step_away]
 * @property {boolean} [check_out]
 * @property {boolean} [cancel]
 * @property {boolean} [undo]
 * @property {boolean} [similar_seat]
 * @property {boolean} [withdraw_no_show]
 */

const path = '/v1/reservations:change';

/** @param {Change[]} changes @param {string} [code] @returns {Promise<Schemas['ChangeReservationsResponse']>} */
export const previewChanges = (changes, code) =>
  ask(path, { verb: 'POST', body: { changes, code, validate_only: true } });

/**
 * Makes the changes that a preview allowed, or none.
 * @param {Change[]} changes @param {string} token the preview's @param {{reason?: string, code?: string}} [details]
 * @returns {Promise<Schemas['Reservation'][]>}
 */
export const sendChanges = async (changes, token, details) =>
  (await ask(path, { verb: 'POST', body: { changes, preview_token: token, ...details } })).reservations;

/** @param {Schemas['ChangeObstacle']} obstacle */
export const obstacleProblem = ({ reason, text, details }) => new Problem(400, { reason, detail: text, details });
