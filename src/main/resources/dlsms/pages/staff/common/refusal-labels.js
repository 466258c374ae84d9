/** Names the rule behind a refusal in a few words. */

import { say } from '../../shared/base/words.js';

/** @typedef {import('../../shared/base/words.js').Text} Text */

/** Maps the API's refusal reasons to text keys. */
const refusalTextKeys = /** @type {Record<string, Text>} */ ({
  TOO_SHORT: 'staff.because-short',
  LONGER_THAN_ALLOWED: 'staff.because-long',
  START_BETWEEN_STEPS: 'staff.because-start',
  NOT_OPEN_YET: 'staff.because-early',
  DAY_NOT_OPEN_YET: 'staff.because-early',
  DAY_TOO_LONG: 'staff.because-day',
  DAY_HAS_ENOUGH: 'staff.because-day',
  WEEK_TOO_LONG: 'staff.because-week',
  WEEK_HAS_ENOUGH: 'staff.because-week',
  TOO_MANY_OPEN: 'staff.because-many',
  OPEN_TOO_LONG: 'staff.because-held',
  HAS_SEAT_THEN: 'staff.because-two',
  PAUSED: 'staff.because-paused',
  NOT_A_SLOT: 'staff.because-slot',
  LENGTH_BETWEEN_STEPS: 'staff.because-length',
  TOO_LATE_TO_RESERVE: 'staff.because-late',
  ONLY_FOR_NOW: 'staff.because-early',
  RESERVATION_NEEDED: 'staff.because-sat',
  MONTH_TOO_LONG: 'staff.because-month',
  MONTH_HAS_ENOUGH: 'staff.because-month',
  TERM_TOO_LONG: 'staff.because-term',
  TERM_HAS_ENOUGH: 'staff.because-term',
  ONLY_FOR_GROUPS: 'staff.because-group',
  NOT_FOR_GROUP: 'staff.because-group',
  PAUSED_HERE: 'staff.because-paused',
  TOO_LATE_FOR_DAY: 'staff.because-late',
  GAP_TOO_SHORT: 'staff.because-gap',
  SEAT_TURNOVER: 'staff.because-turnover',
  EXTENDED_ENOUGH: 'staff.because-extended',
  TOO_FEW_PEOPLE: 'staff.because-few',
  TOO_FEW_GUESTS: 'staff.because-few',
  TOO_LATE_TO_CHECK_IN: 'staff.because-arrival',
  ONLY_SITTING_DOWN: 'staff.because-reserved',
  CLOSED: 'staff.because-closed',
  OFFERED: 'staff.because-offered',
  DRAW_UNDER_WAY: 'staff.because-draw',
  BLOCKED: 'staff.because-blocked',
  ACCOUNT_NOT_VALID_THEN: 'staff.because-not-valid',
});

/** @param {string} reason */
export const refusalLabel = (reason) => say(refusalTextKeys[reason] ?? 'staff.because-other');
