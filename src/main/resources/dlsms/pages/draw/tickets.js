/** Shows an allocation's tickets, its places and the changes made by staff. */

import { html, nothing } from '../lib/lit-html.js';
import { parseTime } from '../shared/base/times.js';
import { cancellationNote, reasonNote } from './announcement.js';
import { Pager } from './pager.js';
import { formatNumber, formatDateTime, drawText } from './words.js';

/** @typedef {import('./record.js').Ticket} Ticket */
/** @typedef {import('./words.js').Text} Text */

/**
 * The reasons for leaving the draw that count as changes by staff. Cancellation of the whole allocation is omitted,
 * because the page lists a cancellation once rather than for each ticket.
 */
const staffLeavingReasons = ['REMOVED', 'ERASED', 'GAVE_BACK_AT_DESK'];

/** @param {Ticket} ticket */
const link = ({ code }) => html`<a class="code" href=${`#${code}`}>${code}</a>`;

export class TicketsView {
  /**
   * @param {import('./record.js').DrawRecord} record
   * @param {() => void} show renders the page
   */
  constructor(record, show) {
    this.record = record;
    this.isRunning = record.allocation.stage === 'DRAWN';
    this.tickets = new Pager('tickets', (query) => record.findTickets(query), show);
    this.places = new Pager('places', (query) => record.findPlaces(query), show);
    this.changes = new Pager('changes', () => this.allChanges(), show);
    /** The ticket code from the URL fragment. */
    this.chosenCode = '';
  }

  /** @param {string} code */
  choose(code) {
    this.chosenCode = code;
    const ticket = this.record.ticketByCode(code);
    if (ticket) {
      this.tickets.goToRow(ticket);
    }
  }

  /** Renders the ticket named in the URL, and the holders of its requested places. */
  chosenTicketView() {
    const { record, chosenCode: requestedCode } = this;
    const ticket = record.ticketByCode(requestedCode);
    const missingReasonKey =
      record.allocation.stage === 'ARCHIVED'
        ? 'stage.ARCHIVED'
        : record.draw.list
          ? 'ticket.unknown'
          : 'ticket.not-public';
    return requestedCode
      ? html`
      <section class="card" id="ticket" aria-labelledby="ticket-title" tabindex="-1">
        <h2 id="ticket-title">${drawText('ticket.title', { code: ticket?.code ?? requestedCode })}</h2>
        ${ticket ? this.details(ticket) : html`<p class="fate">${drawText(missingReasonKey)}</p>`}
      </section>`
      : nothing;
  }

  /** @param {Ticket} ticket */
  details(ticket) {
    const { record } = this;
    const { leaving, rank } = ticket;
    const waitingAheadCount = record.tickets
      .slice(0, rank - 1)
      .filter((each) => !each.place_id && !each.leaving).length;
    return html`
      <p class="fate">${this.outcomeText(ticket)}</p>
      ${
        leaving
          ? html`<p>${this.formatTime(leaving.time)}${
              staffLeavingReasons.includes(leaving.why) ? html` · ${reasonNote(leaving.reason)}` : nothing
            }</p>`
          : nothing
      }
      <p>${
        rank ? drawText('ticket.rank', { rank: formatNumber(rank), all: formatNumber(record.tickets.length) }) : nothing
      }
        ${drawText('ticket.weighs', { weight: ticket.weight })}
        ${
          this.isRunning && !ticket.place_id && !leaving
            ? drawText('ticket.ahead', { count: formatNumber(waitingAheadCount), quantity: waitingAheadCount })
            : nothing
        }</p>
      ${ticket.kept_after.map((round) => html`<p>${drawText('ticket.kept', { round })}</p>`)}
      ${leaving?.after_round ? html`<p>${drawText('ticket.left-after', { round: leaving.after_round })}</p>` : nothing}
      <h3>${drawText('ticket.wishes')}</h3>
      <ol class="wishes">
        ${ticket.wishes.map(
          (wish) => html`<li><b>${record.placeLabel(wish)}</b> ${this.holderView(wish, ticket)}</li>`,
        )}
        ${ticket.anyOther ? html`<li>${drawText('ticket.any')}</li>` : nothing}
      </ol>`;
  }

  /** @param {Ticket} ticket */
  outcomeText({ leaving, place_id: id, offered }) {
    if (leaving) {
      return drawText(/** @type {Text} */ (`left.${leaving.why}`));
    }
    if (id) {
      return drawText(offered ? 'fate.offered' : 'fate.accepted', { place: this.record.placeLabel(id) });
    }
    const isUndecided = ['FROZEN', 'AWAITS_NUMBER'].includes(this.record.allocation.stage);
    return drawText(this.isRunning ? 'fate.waits' : isUndecided ? 'fate.listed' : 'fate.none');
  }

  /**
   * Renders the ticket that holds a place.
   * @param {number} id
   * @param {Ticket} [viewedTicket]
   */
  holderView(id, viewedTicket) {
    const ticket = this.record.holders.get(id);
    if (!ticket) {
      return this.record.withdrawnPlaceIds.has(id)
        ? drawText('place.out')
        : this.record.isDrawn
          ? drawText('place.free')
          : nothing;
    }
    return ticket === viewedTicket
      ? drawText('place.own')
      : html`${drawText(ticket.offered ? 'place.offered' : 'place.accepted')}
      ${link(ticket)} <span class="small holder-rank">${drawText('tickets.rank', {
        rank: formatNumber(ticket.rank),
      })}</span>`;
  }

  ticketList() {
    const { record } = this;
    const chosenTicket = record.ticketByCode(this.chosenCode);
    const wish = (/** @type {Ticket} */ ticket, /** @type {number} */ id) =>
      id === ticket.place_id ? html`<b>${record.placeLabel(id)}</b> ` : html`<span>${record.placeLabel(id)}</span> `;
    return record.tickets.length
      ? html`
      <section class="card" id="tickets" aria-labelledby="tickets-title">
        <h2 id="tickets-title">${drawText(record.isDrawn ? 'tickets.drawn' : 'tickets.listed')}</h2>
        ${this.tickets.searchField(drawText('tickets.search'))}
        ${this.tickets.list(
          (ticket) => html`
          <li aria-current=${ticket === chosenTicket} data-code=${ticket.code}>
            ${
              ticket.rank
                ? html`<b class="rank">${drawText('tickets.rank', { rank: formatNumber(ticket.rank) })}</b>`
                : nothing
            }
            ${link(ticket)}
            <span class=${ticket.place_id ? 'fate has' : 'fate'}>${this.outcomeText(ticket)}</span>
            <small class="wished">${drawText('tickets.wishes', { weight: ticket.weight })}
              ${ticket.wishes.map((id) => wish(ticket, id))}
              ${ticket.anyOther ? html`<span>${drawText('ticket.any')}</span>` : nothing}</small>
          </li>`,
        )}
      </section>`
      : nothing;
  }

  placeList() {
    return this.record.places.length
      ? html`
      <section class="card" id="places" aria-labelledby="places-title">
        <h2 id="places-title">${drawText('terms.places')}</h2>
        ${this.places.searchField(drawText('places.search'))}
        ${this.places.list(
          (place) => html`
          <li><b>${place.label}</b>
            <span class="small">${drawText(`kind.${/** @type {'SEAT'} */ (place.kind)}`)} ·
              ${this.record.areaName(place)}</span>
            <span class="fate">${this.holderView(place.id)}</span></li>`,
        )}
      </section>`
      : nothing;
  }

  changeList() {
    return this.record.allocation.stage === 'ARCHIVED'
      ? nothing
      : html`
      <section class="card" id="changes" aria-labelledby="changes-title">
        <h2 id="changes-title">${drawText('changes.title')}</h2>
        ${
          this.changes.rows.length
            ? this.changes.list(({ at, what }) => html`<li><p><small>${this.formatTime(at)}</small>${what()}</p></li>`)
            : html`<p>${drawText('changes.none')}</p>`
        }
      </section>`;
  }

  /** Returns the changes made by staff, oldest first. */
  allChanges() {
    const { record } = this;
    const { allocation } = record;
    const places = record.draw.changes.map(({ kind, place_id: id, time: at, reason }) => ({
      at,
      what: () => html`${drawText(/** @type {Text} */ (`changes.${kind}`), { place: record.placeLabel(id) })}
        ${reasonNote(reason)}`,
    }));
    const tickets = record.tickets.flatMap((ticket) => {
      const { leaving } = ticket;
      return leaving && staffLeavingReasons.includes(leaving.why)
        ? [
            {
              at: leaving.time,
              what: () => html`${link(ticket)} ${this.outcomeText(ticket)} ${reasonNote(leaving.reason)}`,
            },
          ]
        : [];
    });
    const cancellations = allocation.cancel_time
      ? [{ at: allocation.cancel_time, what: () => cancellationNote(allocation) }]
      : [];
    return [...places, ...tickets, ...cancellations].sort(
      (one, other) => parseTime(one.at).getTime() - parseTime(other.at).getTime(),
    );
  }

  /** @param {string} at */
  formatTime(at) {
    return formatDateTime(at, this.record.allocation.time_zone);
  }
}
