/** Requests the overview, which has all data of the seat page except the seats. */

import { ask, resetLogIndex, Problem } from '../../shared/api/api.js';

/** @typedef {import('dlsms/api').components['schemas']['Overview']} Overview */
/** @typedef {{branch?: string, area?: string, prefer_reserved?: boolean, own_only?: boolean}} Query */

/**
 * Whether the next overview must be read through the leader. Normally any node may answer once it has reached the last
 * log index that this page has seen. That is not enough after a failed request, or when a caller needs the latest data.
 * Cleared when a read through the leader succeeds.
 */
let needsLeader = false;

/** @param {string} branch */
export const branchPath = (branch) => `/v1/branches/${encodeURIComponent(branch)}`;

/**
 * @param {Query} query
 * @param {boolean} needsLatest whether the response must reflect all changes, not only those that this tab has seen
 * @returns {Promise<Overview>}
 */
export async function askOverview(query, needsLatest) {
  needsLeader ||= needsLatest;
  const isLocal = !needsLeader;
  const search = Object.entries(query)
    .filter(([, value]) => value)
    .map(([name, value]) => `${name}=${encodeURIComponent(value)}`)
    .join('&');
  try {
    const overview = await ask(`/v1/users/me/overview?${search}`, { isLocal });
    needsLeader &&= isLocal;
    return overview.outdated ? askOverview(query, true) : overview;
  } catch (error) {
    needsLeader = true;
    resetLogIndex(); // a cluster that was restored from a backup may never reach it
    if (error instanceof Problem && error.needsUpgrade) {
      return loadFromOlderNode(query);
    }
    if (error instanceof Problem && error.reason === 'ACCOUNT_UNKNOWN' && isLocal) {
      // The account may be so new that this node doesn't have it yet, so retry with a linearizable read.
      return askOverview(query, true);
    }
    throw error;
  }
}

/**
 * Assembles the overview from several separate API calls. This is needed during a rolling upgrade, because nodes of the
 * previous release have no overview method.
 * @param {Query} query
 * @returns {Promise<any>}
 */
async function loadFromOlderNode(query) {
  const [{ user }, { reservations }, { entries }, settings] = await Promise.all([
    ask('/v1/sessions/current'),
    ask('/v1/users/me/reservations?upcoming_only=true&statuses=CONFIRMED&statuses=CHECKED_IN'),
    ask('/v1/users/me/waitlist'),
    ask('/v1/users/me/messageSettings').catch(() => ({})),
  ]);
  return {
    user,
    reservations,
    waitlist_entries: entries,
    notices_pending: true,
    loans_need_attention: true,
    seat_labels: {},
    push_key: settings.push_key,
    push_subscription_keys: [],
    own_areas: [],
    own_rules: await Promise.all(reservations.map(loadRules)),
    place: query.own_only ? undefined : await loadPlace((query.prefer_reserved && reservations[0]) || query),
  };
}

/** @param {Query} place */
const loadRules = ({ branch = '', area = '' }) =>
  ask(`${branchPath(branch)}/bookingRules?area=${encodeURIComponent(area)}`);

/** @param {Query} requestedPlace */
async function loadPlace(requestedPlace) {
  /** @param {{id: string}[]} places @param {string} [id] */
  const pick = (places, id) => (places.find((each) => each.id === id) ?? places[0])?.id ?? '';
  const [{ branches }, library] = await Promise.all([ask('/v1/branches'), ask('/v1/library').catch(() => ({}))]);
  const branch = pick(branches, requestedPlace.branch);
  if (!branch) {
    return { library, branches };
  }
  const { areas } = await ask(`${branchPath(branch)}/areas`);
  const area = pick(areas, requestedPlace.area);
  const [rules, days] = await Promise.all([
    loadRules({ branch, area }),
    ask(`${branchPath(branch)}/openDays?day_count=14&area=${encodeURIComponent(area)}`),
  ]);
  return { library, branches, branch, areas, area, booking_rules: rules, open_days: days, later_rules: {} };
}
