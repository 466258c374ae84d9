/** The page with the user's current, future and past reservations, and their notices. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatDayAndTime, formatDatedPeriod, parseTime } from '../../shared/base/times.js';
import { say, sayCount } from '../../shared/base/words.js';
import { hasOffer } from '../../shared/domain/availability.js';
import { noticeText } from '../../shared/domain/notice-texts.js';
import { idsOfClosureNotices } from '../state/closures.js';
import { isOfLinkedStay, linkedStayId } from '../state/linked-view.js';
import { noticesMax } from '../state/load.js';
import { loanRows, loansRead } from '../state/loan-data.js';
import * as mine from '../state/mine.js';
import { seatAndArea, seatTextValues, areaName } from '../state/names.js';
import { goToTab } from '../state/navigation.js';
import * as place from '../state/place.js';
import { loadingStatus } from '../state/reads.js';
import * as route from '../state/route.js';
import * as session from '../state/session.js';
import { byAction, markRead, currentNotices, lastReadTime, noticesUnreadSince } from '../state/unread-notices.js';
import { offlineNotice, seriesCard, cardsAndRows } from './card.js';
import { awaitResults, drawEntryRows } from './draw-entries.js';
import { invitationList } from './invitations.js';
import { pastList, pastReservation, pastReservationsRequest } from './past.js';
import { rowList } from './rows.js';
import { freeSeatCard, waitlistCards, waitlistRow } from './waits.js';

/** @typedef {import('../state/types.js').Notice} Notice */

/**
 * The time up to which the user had read the notices when this page was opened. Newer notices stay at the top until the
 * user leaves the page.
 */
let initialReadMarker = { visit: '', until: 0 };

/** Renders only the stay that the URL names. Returns undefined if the user has no such stay. */
function linkedStayView() {
  const cards = [...mine.reservations.filter(isOfLinkedStay).map(seriesCard), ...invitationList(isOfLinkedStay)];
  const past = pastReservationsRequest();
  const ended = (past.value?.reservations ?? []).filter((each) => isOfLinkedStay(each) && !each.continued);
  return cards.length || ended.length || !(past.isLoaded || past.problem || mine.cachedAt)
    ? html`
    <main class="reads">
      <h1>${say('mine.title')}</h1>
      ${offlineNotice()}
      ${cards.length ? cards : html`<ul class="plain">${ended.map(pastReservation)}</ul>${loadingStatus(past)}`}
      <button class="wide" @click=${() => goToTab('mine')}>${say('mine.all')}</button>
    </main>`
    : undefined;
}

export const mySeatsTab = () => (linkedStayId() ? linkedStayView() : undefined) ?? allStaysView();

function allStaysView() {
  awaitResults();
  const { cards, rows } = cardsAndRows();
  const waiting = mine.waiting.filter((each) => !hasOffer(each));
  const drawRows = drawEntryRows();
  const invitationCards = invitationList();
  const visit = [session.user?.id, route.visit].join();
  initialReadMarker = initialReadMarker.visit === visit ? initialReadMarker : { visit, until: lastReadTime() };
  markRead();
  const unreadNotices = noticesUnreadSince(initialReadMarker.until);
  const relevantNotices = currentNotices();
  const olderNotices = byAction(relevantNotices.filter((each) => !unreadNotices.includes(each)));
  const closureNoticeIds = idsOfClosureNotices(relevantNotices.slice(0, noticesMax));
  const unreadActions = byAction(unreadNotices);
  const unreadList = (/** @type {Notice[][]} */ actions) =>
    actions.length ? html`<div class="told">${noticeList(actions, closureNoticeIds)}</div>` : nothing;
  // Only the newest notice comes before the cards, so that the current seat is always on the screen.
  return html`
    <main class="reads">
      <h1>${say('mine.title')}</h1>
      ${offlineNotice()}
      ${linkedStayId() && !mine.cachedAt ? html`<p role="status">${say('mine.linked-gone')}</p>` : nothing}
      ${unreadList(unreadActions.slice(0, 1))}
      ${waitlistCards(mine.waiting.filter(hasOffer))}
      ${cards}
      ${unreadList(unreadActions.slice(1))}
      ${waiting.map(freeSeatCard)}
      ${invitationCards}
      ${rowList('mine.later', rows)}
      ${rowList('mine.waiting', [...waiting.map(waitlistRow), ...drawRows])}
      ${
        mine.reservations.length || mine.waiting.length || invitationCards.length || drawRows.length
          ? nothing
          : html`
        <p>${say('mine.none')}</p>
        <button class="main" @click=${() => goToTab('seats')}>${say('mine.find')}</button>`
      }
      ${rowList('nav.loans', loanRows())}
      ${
        olderNotices.length ? html`<h2>${say('news.title')}</h2>${noticeList(olderNotices, closureNoticeIds)}` : nothing
      }
      ${pastList()}
      ${loadingStatus(pastReservationsRequest(), loansRead())}
    </main>`;
}

/**
 * Renders notices with up to two lines each. A tap shows the rest, with the area and the time of sending.
 * @param {Notice[][]} actions the notices of each action
 * @param {string[]} closureNoticeIds see {@link idsOfClosureNotices}
 */
const noticeList = (actions, closureNoticeIds) => html`
  <ul class="plain news" aria-label=${say('news.title')}>${actions
    .slice(0, noticesMax)
    .map((each) => noticeItem(each, closureNoticeIds.includes(each[0].id)))}</ul>`;

/** @param {Notice[]} notices those of one action @param {boolean} isClosure */
function noticeItem(notices, isClosure) {
  const [notice, ...others] = [...notices].sort((a, b) => +parseTime(a.start_time) - +parseTime(b.start_time));
  const periods = others.map((each) => html`<small>${formatDatedPeriod(each.start_time, each.end_time)}</small>`);
  const seatValues = notice.kind === 'MOVED' ? seatAndArea(notice.seat_id) : seatTextValues(notice.seat_id);
  const text = `${noticeText(notice, seatValues)} ${isClosure ? say('news.library-closed') : ''}`;
  const details = [
    formatDayAndTime(parseTime(notice.create_time)),
    areaName(place.live?.seats.get(notice.seat_id)?.area),
  ];
  return html`
    <li><details><summary><span title=${text}>${
      others.length ? html`<b>${sayCount('news.several', notices.length)}</b> ` : nothing
    }${text}</span></summary>
      ${periods}<small>${details.filter(Boolean).join(' · ')}</small></details></li>`;
}
