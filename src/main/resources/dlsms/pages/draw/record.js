/** Combines, indexes and searches an allocation's public record. */

import { byName, toSearchText } from '../shared/base/words.js';
import { parseFrozenList } from './list.js';
import { applyPlaceChanges } from './method.js';

/** @typedef {import('./list.js').Draw} Draw */
/** @typedef {import('./list.js').Schemas['LoanPlace']} Place */

/**
 * A ticket with its preferences and outcome. The rank is 0 before the draw.
 * @typedef {Draw['tickets'][number] & import('./list.js').Listed & {rank: number}} Ticket
 */

/** The minimum query length for matching ticket codes. A shorter query would match too many. */
const codeDigitsMin = 4;

/** @param {string} code */
const normalizeCode = (code) =>
  code
    .normalize('NFKC')
    .replace(/[\s\p{Pd}]/gu, '')
    .toUpperCase();

export class DrawRecord {
  /** @param {Draw} draw @param {(place: Place) => string} areaName */
  constructor(draw, areaName = (place) => place.area) {
    this.areaName = areaName;
    this.draw = draw;
    this.allocation = draw.allocation;
    this.isDrawn = Boolean(draw.allocation.draw_time);
    this.list = parseFrozenList(draw.list);
    const listedTickets = new Map(this.list.tickets.map((ticket) => [ticket.code, ticket]));
    /**
     * The tickets. Their weights and preferences are taken only from the frozen list, which can be verified by its
     * hash.
     * @type {Ticket[]}
     */
    this.tickets = draw.tickets.map((ticket, at) => ({
      ...ticket,
      weight: 0,
      wishes: [],
      anyOther: false,
      ...listedTickets.get(ticket.code),
      rank: this.isDrawn ? at + 1 : 0,
    }));
    this.ticketsByCode = new Map(this.tickets.map((ticket) => [normalizeCode(ticket.code), ticket]));
    this.holders = new Map(this.tickets.filter((each) => each.place_id).map((each) => [each.place_id, each]));
    this.places = [...draw.allocation.places].sort(
      (one, other) => byName(one.area, other.area) || byName(one.label, other.label),
    );
    this.placesById = new Map(this.places.map((place) => [place.id, place]));
    this.hasUniqueLabels = new Set(this.places.map((place) => place.label)).size === this.places.length;
    /**
     * The ids of the places that staff have withdrawn.
     * @type {Set<number>}
     */
    this.withdrawnPlaceIds = new Set();
    applyPlaceChanges(this.withdrawnPlaceIds, draw.changes);
  }

  /** @param {string} code may be written in lower case or without hyphens */
  ticketByCode(code) {
    return this.ticketsByCode.get(normalizeCode(code));
  }

  /**
   * Returns the label of a place, prefixed with its area if labels are not unique.
   * @param {number} id
   */
  placeLabel(id) {
    const place = this.placesById.get(id);
    return !place ? `#${id}` : this.hasUniqueLabels ? place.label : `${this.areaName(place)} / ${place.label}`;
  }

  /**
   * Finds tickets by partial code, or by an assigned or requested place.
   * @param {string} query
   */
  findTickets(query) {
    const [text, digits] = [toSearchText(query), normalizeCode(query)];
    if (!text) {
      return this.tickets;
    }
    const places = new Set(
      this.places
        .filter(({ id, label }) => toSearchText(label) === text || toSearchText(this.placeLabel(id)) === text)
        .map(({ id }) => id),
    );
    const isCode = digits.length >= codeDigitsMin || !places.size;
    return [...this.ticketsByCode]
      .filter(
        ([code, ticket]) =>
          (isCode && code.includes(digits))
          || places.has(ticket.place_id)
          || ticket.wishes.some((wish) => places.has(wish)),
      )
      .map(([, ticket]) => ticket);
  }

  /** @param {string} query */
  findPlaces(query) {
    const text = toSearchText(query);
    return text
      ? this.places.filter((place) => toSearchText(`${this.areaName(place)} / ${place.label}`).includes(text))
      : this.places;
  }
}
