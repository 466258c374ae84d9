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
    if (error instanceof Problem && error.reason === 'ACCOUNT_UNKNOWN' && isLocal) {
      // The account may be so new that this node doesn't have it yet, so retry with a linearizable read.
      return askOverview(query, true);
    }
    throw error;
  }
}
