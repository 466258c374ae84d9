/**
 * Computes the ticket order and assigns the places, as described in docs/api/draw-method.md. The computation yields
 * often to keep the page responsive.
 */

/** @typedef {import('./list.js').Draw} Draw */
/** @typedef {import('./list.js').Listed} Listed */
/** @typedef {(share: number) => void} Progress receives the completed fraction of a step, from 0 to 1 */

/** The computation yields after this time, so that the browser can render and handle input. */
const workMillisMax = 30;

/** Tickets are hashed in batches of this size. The computation can yield after each batch. */
const ticketBatchSize = 100;

/**
 * Returns the hash as `sha256sum` prints it. Browsers compute it only over HTTPS or on localhost.
 * @param {string} text
 */
export async function sha256(text) {
  const hash = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text));
  return Array.from(new Uint8Array(hash), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/**
 * Returns a function that reports progress and yields to the browser when the time slice is used up.
 * @param {Progress} progress
 */
function createYielder(progress) {
  let sliceStart = performance.now();
  return async (/** @type {number} */ fractionDone) => {
    if (performance.now() - sliceStart > workMillisMax) {
      progress(fractionDone);
      await new Promise((resolve) => {
        // avoids timers, which hidden tabs throttle to 1 s
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = () => resolve(port1.close());
        port2.postMessage('');
      });
      sliceStart = performance.now();
    }
  };
}

/**
 * Sorts the tickets by hash. A ticket of weight w has w hashes and is ranked by the smallest.
 * @param {string} number @param {Listed[]} tickets @param {Progress} progress
 */
export async function drawOrder(number, tickets, progress) {
  const yieldIfDue = createYielder(progress);
  const hashedTickets = [];
  for (let at = 0; at < tickets.length; at += ticketBatchSize) {
    hashedTickets.push(
      ...(await Promise.all(
        tickets.slice(at, at + ticketBatchSize).map(async (ticket) => {
          const copies = Array.from({ length: ticket.weight }, (_, copy) =>
            sha256(`${number} ${ticket.code} ${copy + 1}`),
          );
          return { ticket, hash: (await Promise.all(copies)).sort()[0] };
        }),
      )),
    );
    await yieldIfDue(at / tickets.length);
  }
  return hashedTickets.sort((one, other) => (one.hash < other.hash ? -1 : 1)).map(({ ticket }) => ticket);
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
 * @param {Draw} draw provides the round after which each ticket left or kept its place, and each place was withdrawn
 * @param {Listed[]} order
 * @param {number[]} places in ascending order
 * @param {Progress} progress
 */
export async function replayRounds(draw, order, places, progress) {
  const yieldIfDue = createYielder(progress);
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
  const withdrawnPlaces = new Set();
  for (let completedRounds = 0; completedRounds <= draw.rounds; completedRounds++) {
    const lostPlaces = applyPlaceChanges(
      withdrawnPlaces,
      draw.changes.filter((change) => change.after_round === completedRounds),
    );
    for (const claim of claims) {
      claim.place = claim.leavesAfter <= completedRounds || lostPlaces.has(claim.place) ? 0 : claim.place;
      claim.isKept = claim.place !== 0 && (claim.isKept || claim.keptAfter.includes(completedRounds));
    }
    if (completedRounds < draw.rounds) {
      const freePlaces = new Set(places.filter((place) => !withdrawnPlaces.has(place)));
      claims.forEach((claim) => freePlaces.delete(claim.place));
      const activeClaims = claims.filter((claim) => claim.leavesAfter > completedRounds && !claim.isKept);
      await runRound(activeClaims, freePlaces, () => yieldIfDue(completedRounds / draw.rounds));
    }
    await yieldIfDue(completedRounds / draw.rounds);
  }
  return new Map(claims.map(({ ticket, place }) => [ticket.code, place]));
}

/**
 * Applies the given withdrawals and reinstatements to `withdrawnPlaces`. Returns every place that `changes` withdraws,
 * even if a later change reinstates it, because the holder loses the place either way.
 * @param {Set<number>} withdrawnPlaces
 * @param {Draw['changes']} changes
 */
export function applyPlaceChanges(withdrawnPlaces, changes) {
  const lostPlaces = new Set();
  for (const { kind, place_id: place } of changes) {
    if (kind === 'PUT_BACK') {
      withdrawnPlaces.delete(place);
    } else {
      withdrawnPlaces.add(place);
      lostPlaces.add(place);
    }
  }
  return lostPlaces;
}

/**
 * Runs one round. The first ticket that can get a better place takes it and frees its old place. This repeats until no
 * ticket can improve.
 * @param {Claim[]} claims
 * @param {Set<number>} freePlaces
 * @param {() => Promise<void>} yieldIfDue
 */
async function runRound(claims, freePlaces, yieldIfDue) {
  /**
   * For each taken place, the index of the first ticket that asked for it in vain. If the place becomes free, the loop
   * goes back to that index.
   * @type {Map<number, number>}
   */
  const firstClaimByPlace = new Map();
  for (let at = 0; at < claims.length && freePlaces.size; at++) {
    const claim = claims[at];
    const oldPlace = claim.place;
    claim.place = bestFreePlace(claim, freePlaces, (wish) =>
      firstClaimByPlace.set(wish, Math.min(at, firstClaimByPlace.get(wish) ?? at)),
    );
    freePlaces.delete(claim.place);
    if (oldPlace && oldPlace !== claim.place) {
      freePlaces.add(oldPlace);
      at = Math.min(at, (firstClaimByPlace.get(oldPlace) ?? Infinity) - 1);
      await yieldIfDue();
    }
  }
}

/** @param {Claim} claim @param {Set<number>} freePlaces @param {(wish: number) => void} onUnavailable */
function bestFreePlace({ ticket, place }, freePlaces, onUnavailable) {
  for (const wish of ticket.wishes) {
    if (wish === place || freePlaces.has(wish)) {
      return wish;
    }
    onUnavailable(wish);
  }
  return !place && ticket.anyOther ? Math.min(...freePlaces) : place;
}
