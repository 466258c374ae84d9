/** A round: staff walk through an area, and tap the seats that aren't used as the plan says. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, newIdempotencyKey, Problem } from '../../shared/api/api.js';
import { libraryNow, parseTime } from '../../shared/base/times.js';
import { say, sayCount } from '../../shared/base/words.js';
import { availability } from '../../shared/domain/availability.js';
import { seatStateText } from '../../shared/ui/seat-plan.js';
import { form } from '../common/components.js';
import {
  areaName,
  attempt,
  branchPath,
  branchSeats,
  desk,
  dismissDialog,
  loadAllPages,
  loadOptional,
  sayOfSeat,
  seatCountText,
  show,
  showDialog,
} from '../common/desk.js';
import { loadPageData, withPageData, withSeats } from '../common/view-state.js';
import { fitButton, fitPlan, planFrame } from './live-plan.js';
import { isUntouched, roundStore, storedRound, storeRound } from './round-draft.js';

/** @typedef {import('../common/desk.js').Reservation} Reservation */
/** @typedef {import('../common/desk.js').Seat} Seat */
/** @typedef {import('./round-draft.js').Draft} Draft */

/**
 * What a round knows of a seat. `waiting` is one that is reserved or on a break, and `unusable` is closed or lent.
 * @typedef {'present' | 'empty' | 'free' | 'unreserved' | 'waiting' | 'unusable'} Finding
 */

/** The interval for reloading the reservations, because the seat stream doesn't report breaks, and for resending. */
const pollMillis = 5_000;
const minute = 60_000;

const state = {
  /**
   * The reservations that are checked in now and not on a break, by seat.
   * @type {Map<number, Reservation>}
   */
  holders: new Map(),
  isSending: false,
  /** Why the finished round was refused. */
  refusal: '',
  /**
   * How the last round ended.
   * @type {{area: string, emptyCount: number, askedCount: number} | undefined}
   */
  result: undefined,
};

async function read() {
  const { branch } = desk;
  const now = libraryNow();
  const period = `start_time=${now.toISOString()}&end_time=${new Date(+now + minute).toISOString()}`;
  /** @type {Reservation[]} */
  const reservations = await loadAllPages(`${branchPath(branch)}/reservations?${period}`, 'reservations');
  if (branch === desk.branch) {
    state.holders = new Map(
      reservations
        .filter((each) => each.status === 'CHECKED_IN' && !each.away && parseTime(each.start_time) <= libraryNow())
        .map((each) => [each.seat_id, each]),
    );
  }
}

setInterval(() => {
  if (desk.page === roundPage && !document.hidden && storedRound()) {
    loadOptional(storedRound()?.request ? send : read);
  }
}, pollMillis);

/** @type {import('../common/desk.js').Page} */
export const roundPage = {
  enter() {
    Object.assign(state, { holders: new Map(), refusal: '', result: undefined });
    if (desk.areas.length === 1 && !storedRound()) {
      start(desk.areas[0].id ?? '');
    }
    loadPageData(read);
    loadOptional(send);
  },
  drawn: fitPlan,
  view() {
    const draft = storedRound();
    return withPageData(() => withSeats(() => (draft ? roundView(draft) : areaChoice())));
  },
};

// Starting and stopping ----------------------------------------------------------------------------------------------

const areaChoice = () => html`
  <div class="title"><h1>${say('round.title')}</h1><a class="button" href="#today">${say('round.back')}</a></div>
  <div role="status">${resultCard()}</div>
  <p class="lead">${say('round.choose')}</p>
  <ul class="round-areas">${desk.areas.map(
    ({ id = '' }) => html`
    <li><button value=${id} @click=${() => chooseArea(id)}>
      <b>${areaName(id)}</b> <small>${seatCountText(branchSeats(id))}</small></button></li>`,
  )}</ul>`;

function resultCard() {
  if (!state.result) {
    return nothing;
  }
  const { area, emptyCount, askedCount } = state.result;
  return html`
    <section class="card round-result"><h2>${say('round.finished', { area: areaName(area) })}</h2>
      ${askedCount ? html`<p>${sayCount('round.asked', askedCount)}</p>` : nothing}
      ${emptyCount > askedCount ? html`<p>${sayCount('round.not-asked', emptyCount - askedCount)}</p>` : nothing}
    </section>`;
}

/** @param {string} area */
function start(area) {
  storeRound({ area, startTime: libraryNow().toISOString(), empty: {}, unreserved: [] });
  Object.assign(state, { refusal: '', result: undefined });
}

/** @param {string} area */
function chooseArea(area) {
  start(area);
  showAtTop();
  loadOptional(read);
}

function showAtTop() {
  show();
  document.getElementById('content')?.focus();
}

function discard() {
  storeRound(undefined);
  location.hash = '#today';
}

/** @param {Draft} draft */
function stop(draft) {
  if (isUntouched(draft)) {
    discard();
    return;
  }
  showDialog(() =>
    form(say('round.stop-title'), html`<p>${say(draft.request ? 'round.stop-sent' : 'round.stop-how')}</p>`, {
      text: say('round.discard'),
      send: async () => {
        dismissDialog();
        discard();
      },
    }),
  );
}

// The plan -----------------------------------------------------------------------------------------------------------

/** @param {Seat} seat */
function currentStanding(seat) {
  const from = libraryNow();
  const until = new Date(+from + minute);
  return availability(seat, { from, until, closing: until }, []);
}

/**
 * A tap stands for what staff saw at that time, whatever has happened to the seat since.
 * @param {Draft} draft @param {Seat} seat @returns {Finding}
 */
function findingAt(draft, seat) {
  if (draft.empty[seat.id]) {
    return 'empty';
  }
  if (draft.unreserved.includes(seat.id)) {
    return 'unreserved';
  }
  if (state.holders.has(seat.id)) {
    return 'present';
  }
  const { kind } = currentStanding(seat);
  return kind === 'free' || kind === 'short' ? 'free' : kind === 'closed' || kind === 'lent' ? 'unusable' : 'waiting';
}

/** @param {Draft} draft */
function countSeats(draft) {
  const seats = branchSeats(draft.area);
  /** @param {Finding[]} findings */
  const having = (...findings) => seats.filter((seat) => findings.includes(findingAt(draft, seat)));
  return {
    usableCount: seats.length - having('unusable').length,
    checkedInCount: having('present', 'empty').length,
    emptySeats: having('empty'),
    unreservedCount: having('unreserved').length,
  };
}

/** @param {number} id */
function toggleSeat(id) {
  const draft = storedRound();
  const seat = desk.live?.seats.get(id);
  if (!draft || !seat || draft.request) {
    return;
  }
  const finding = findingAt(draft, seat);
  if (finding === 'present') {
    draft.empty[id] = { reservation_id: state.holders.get(id)?.id ?? 0, seen_time: libraryNow().toISOString() };
  } else if (finding === 'free') {
    draft.unreserved.push(id);
  } else {
    delete draft.empty[id];
    draft.unreserved = draft.unreserved.filter((each) => each !== id);
  }
  storeRound(draft);
  show();
}

/** @param {Seat} seat @param {Finding} finding @returns {import('../../shared/ui/seat-plan.js').Shown} */
function shownSeat(seat, finding) {
  const isLeftAlone = finding === 'waiting' || finding === 'unusable';
  const stateText = finding === 'unusable' ? seatStateText(currentStanding(seat)) : say(`round.seat-${finding}`);
  return {
    seat,
    now: { kind: isLeftAlone ? 'closed' : finding === 'free' ? 'free' : 'taken', until: undefined },
    fits: true,
    label: `${sayOfSeat('staff.seat-named', seat.id)}, ${stateText}`,
    marks: `is-${finding}`,
  };
}

/** @param {Draft} draft */
function roundView(draft) {
  const area = desk.areas.find(({ id }) => id === draft.area);
  const seats = branchSeats(draft.area).map((seat) => shownSeat(seat, findingAt(draft, seat)));
  const tapped = seats.filter(({ seat }) => draft.empty[seat.id] || draft.unreserved.includes(seat.id));
  const hasOthers = seats.some(({ now }) => now.kind === 'closed');
  return html`
    <section class="round day-sheet">
      <header>
        <div class="row"><h1 class="grow">${say('round.of', { area: areaName(draft.area) })}</h1>
          ${fitButton(draft.area)}
          <button class="quiet stop" @click=${() => stop(draft)}>${say('round.stop')}</button></div>
        <p class="small">${say('round.how')}</p></header>
      ${planFrame(area, seats, tapped, toggleSeat)}
      <footer>
        <p class="small note" role="status">${note(draft, hasOthers)}</p>
        ${state.refusal ? html`<p class="alert" role="alert">${state.refusal}</p>` : nothing}
        ${summary(draft)}</footer></section>`;
}

/**
 * The line is always there, so that the plan doesn't move under a finger.
 * @param {Draft} draft @param {boolean} hasOthers whether some seats can't be tapped
 */
function note(draft, hasOthers) {
  if (draft.request) {
    return say('round.unsent');
  }
  if (desk.live?.mayBeStale()) {
    return say('round.offline');
  }
  if (draft.unreserved.length) {
    return say('round.unreserved', { number: draft.unreserved.length });
  }
  return hasOthers ? say('round.left-alone') : '';
}

/** @param {Draft} draft */
function summary(draft) {
  const { usableCount, checkedInCount, emptySeats } = countSeats(draft);
  const askCount = emptySeats.filter(({ id }) => state.holders.get(id)?.id === draft.empty[id].reservation_id).length;
  return html`
    <p class="tally" role="status"><b>${say('round.checked-in', { number: checkedInCount })}</b> ·
      <b class="empty">${say('round.empty', { number: emptySeats.length })}</b></p>
    <button class="main" ?disabled=${!usableCount} @click=${finish}>${
      draft.request ? say('round.resend') : askCount ? sayCount('round.finish-and-ask', askCount) : say('round.finish')
    }</button>`;
}

// Finishing ----------------------------------------------------------------------------------------------------------

function finish() {
  const draft = storedRound();
  if (draft && !draft.request) {
    const { usableCount, checkedInCount, emptySeats, unreservedCount } = countSeats(draft);
    const body = {
      area: draft.area,
      start_time: draft.startTime,
      seat_count: usableCount,
      checked_in_count: checkedInCount,
      empty_seats: emptySeats.map(({ id }) => draft.empty[id]),
      unreserved_count: unreservedCount,
    };
    storeRound({ ...draft, request: { key: newIdempotencyKey(), body } });
  }
  state.refusal = '';
  attempt(send);
}

/** Sends a finished round. Without an answer it stays stored, and after a refusal it can be changed again. */
async function send() {
  const draft = storedRound();
  if (!draft?.request || state.isSending) {
    return;
  }
  const store = roundStore();
  state.isSending = true;
  try {
    const answer = await ask(`${branchPath(desk.branch)}/rounds`, { verb: 'POST', ...draft.request });
    if (storedRound()?.startTime === draft.startTime || !storedRound()) {
      const askedCount = answer.reported_seats?.length ?? 0;
      state.result = { area: draft.area, emptyCount: Object.keys(draft.empty).length, askedCount };
    }
    store(undefined);
    showAtTop();
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    if (!error.isTemporary && !error.isSignedOut) {
      store({ ...draft, request: undefined });
      state.refusal = error.message;
    }
  } finally {
    state.isSending = false;
  }
}
