/** Explains why the user can't reserve, from what the server says about their account and their groups. */

import { formatFullDate } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { exclusionText } from '../../shared/domain/rule-texts.js';
import { blockEnd, currentSuspensions, suspensionText } from '../../shared/domain/suspensions.js';
import { loadAreaNames } from '../state/load.js';
import { anyPlaceName } from '../state/names.js';
import * as place from '../state/place.js';
import * as session from '../state/session.js';

/**
 * Returns one sentence if the user is blocked, and one for each current suspension.
 * @param {(place: {branch?: string, area?: string}) => boolean} isRelevant selects the local suspensions
 */
export function suspensionTexts(isRelevant = () => true) {
  loadAreaNames(session.user?.local_suspensions ?? []);
  const sentences = currentSuspensions(session.user ?? {})
    .filter((each) => !each.branch || isRelevant(each))
    .map((each) => suspensionText(each.end_time, anyPlaceName(each)));
  return session.user?.blocked ? [blockText(), ...sentences] : sentences;
}

function blockText() {
  const until = blockEnd(session.user ?? {});
  return until
    ? say('me.blocked-until', { day: formatFullDate(until) })
    : say(session.user?.block_columns?.includes('valid_until') ? 'me.expired' : 'me.blocked');
}

/**
 * Returns why a student can never reserve under these rules, or undefined. Staff may be exempt.
 * @param {import('../../shared/domain/booking-rules.js').BookingRules} rules
 */
export function exclusionReason(rules) {
  const { group_refusal: refusal, groups_only: admitted = '' } = rules;
  const { role, blocked, groups = [] } = session.user ?? {};
  return role !== 'STUDENT'
    ? undefined
    : blocked
      ? blockText()
      : refusal === 'ONLY_FOR_GROUPS'
        ? say('rule.groups-only', { groups: admitted })
        : refusal && exclusionText(rules, groups);
}

/**
 * Returns why a student can't make another reservation in the current area now, or undefined.
 * @param {import('../../shared/domain/booking-rules.js').BookingRules} rules
 */
export function reasonCannotReserve(rules) {
  const isHere = (/** @type {{branch?: string, area?: string}} */ { branch, area }) =>
    branch === place.branch && (!area || area === place.area);
  return session.user?.role !== 'STUDENT' ? undefined : (exclusionReason(rules) ?? suspensionTexts(isHere)[0]);
}
