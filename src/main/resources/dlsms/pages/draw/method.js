/**
 * Computes the ticket order and assigns the places, as described in docs/using/allocations.md. The computation yields
 * often to keep the page responsive.
 */

import { sha256 } from './sha256.js';

/** @typedef {import('./list.js').Draw} Draw */
/** @typedef {import('./list.js').Listed} Listed */
/** @typedef {(share: number) => void} Progress receives the completed fraction of a step, from 0 to 1 */

/** The computation yields after this time, so that the browser can render and handle input. */
const workMillisMax = 30;

/** Tickets are hashed in batches of this size. The computation can yield after each batch. */
const ticketBatchSize = 100;

/**
 * Returns a function that reports progress and yields to the browser when the time slice is used up.
 * @param {Progress} progress
 */
function pacer(progress) {
  let since = performance.now();
  return async (/** @type {number} */ share) => {
    if (performance.now() - since > workMillisMax) {
      progress(share);
      await new Promise((resolve) => {
        // avoids timers, which hidden tabs throttle to 1 s
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = () => resolve(port1.close());
        port2.postMessage('');
      });
      since = performance.now();
    }
  };
}

/**
 * Sorts the tickets by hash. A ticket of weight w has w hashes and is ranked by the smallest.
 * @param {string} number @param {Listed[]} tickets @param {Progress} progress
 */
export async function orderOf(number, tickets, progress) {
  const pause = pacer(progress);
  const hashed = [];
  for (let at = 0; at < tickets.length; at += ticketBatchSize) {
    hashed.push(
      ...(await Promise.all(
        tickets.slice(at, at + ticketBatchSize).map(async (ticket) => {
          const copies = Array.from({ length: ticket.weight }, (_, copy) =>
            sha256(`${number} ${ticket.code} ${copy + 1}`),
          );
          return { ticket, hash: (await Promise.all(copies)).sort()[0] };
        }),
      )),
    );
    await pause(at / tickets.length);
  }
  return hashed.sort((one, other) => (one.hash < other.hash ? -1 : 1)).map(({ ticket }) => ticket);
}

/**
 * The state of a ticket during the rounds.
 * @typedef {object} Claim
 * @property {Listed} ticket
 * @property {number} place the ticket's current place, or 0
 * @property {boolean} isKept whether the ticket keeps that place instead of moving up
 * @property {number[]} keptAfter
 * @property {number} leavesAfter
 */

/**
 * Replays all rounds and returns each ticket's final place, or 0 if it has none.
 * @param {Draw} draw records after which round tickets left or kept their place, and places were withdrawn
 * @param {Listed[]} order
 * @param {number[]} places in ascending order
 * @param {Progress} progress
 */
export async function placesOf(draw, order, places, progress) {
  const pause = pacer(progress);
  const ticketsByCode = new Map(draw.tickets.map((ticket) => [ticket.code, ticket]));
  /** @type {Claim[]} */
  const claims = order.map((ticket) => ({
    ticket,
    place: 0,
    isKept: false,
    keptAfter: ticketsByCode.get(ticket.code)?.kept_after ?? [],
    leavesAfter: ticketsByCode.get(ticket.code)?.leaving?.after_round ?? Infinity,
  }));
  /** @type {Set<number>} */
  const out = new Set();
  for (let done = 0; done <= draw.rounds; done++) {
    const lost = changePlaces(
      out,
      draw.changes.filter((change) => change.after_round === done),
    );
    for (const claim of claims) {
      claim.place = claim.leavesAfter <= done || lost.has(claim.place) ? 0 : claim.place;
      claim.isKept = claim.place !== 0 && (claim.isKept || claim.keptAfter.includes(done));
    }
    if (done < draw.rounds) {
      const free = new Set(places.filter((place) => !out.has(place)));
      claims.forEach((claim) => free.delete(claim.place));
      const activeClaims = claims.filter((claim) => claim.leavesAfter > done && !claim.isKept);
      await runRound(activeClaims, free, () => pause(done / draw.rounds));
    }
    await pause(done / draw.rounds);
  }
  return new Map(claims.map(({ ticket, place }) => [ticket.code, place]));
}

/**
 * Applies place withdrawals and reinstatements to `out`. Returns all withdrawn places, even reinstated ones, because
 * their holders still lose them.
 * @param {Set<number>} out
 * @param {Draw['changes']} changes
 */
export function changePlaces(out, changes) {
  const lost = new Set();
  for (const { kind, place_id: place } of changes) {
    if (kind === 'PUT_BACK') {
      out.delete(place);
    } else {
      out.add(place);
      lost.add(place);
    }
  }
  return lost;
}

/**
 * Runs one round. The first ticket that can get a better place takes it and frees its old place. This repeats until no
 * ticket can improve.
 * @param {Claim[]} claims
 * @param {Set<number>} free
 * @param {() => Promise<void>} pause
 */
async function runRound(claims, free, pause) {
  /**
   * Maps each place to the index of the first ticket that would rather have it than its current place.
   * @type {Map<number, number>}
   */
  const missedAt = new Map();
  for (let at = 0; at < claims.length && free.size; at++) {
    const claim = claims[at];
    const old = claim.place;
    claim.place = bestFreePlace(claim, free, (wish) => missedAt.set(wish, Math.min(at, missedAt.get(wish) ?? at)));
    free.delete(claim.place);
    if (old && old !== claim.place) {
      free.add(old);
      at = Math.min(at, (missedAt.get(old) ?? Infinity) - 1);
      await pause();
    }
  }
}

/** @param {Claim} claim @param {Set<number>} free @param {(wish: number) => void} missed */
function bestFreePlace({ ticket, place }, free, missed) {
  for (const wish of ticket.wishes) {
    if (wish === place || free.has(wish)) {
      return wish;
    }
    missed(wish);
  }
  return !place && ticket.anyOther ? Math.min(...free) : place;
}
