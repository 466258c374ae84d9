/** The cards for the user's invitations to group rooms. */

import { ask } from '../../api.js';
import { html, nothing } from '../../lib/lit-html.js';
import { period, time, when } from '../../times.js';
import { say } from '../../words.js';
import { act } from '../act.js';
import { getAreas } from '../data.js';
import { page, show, whereIs } from '../page.js';

/** @typedef {import('../page.js').Reservation} Reservation */

const loaded = {
  /**
   * The value of `page.mine` as of the last load. A change triggers a reload of the invitations.
   * @type {Reservation[] | undefined}
   */
  beside: undefined,
  /** @type {number | undefined} */
  user: undefined,
  /** @type {Reservation[]} */
  invitations: [],
};

async function load() {
  const { mine, user } = page;
  loaded.beside = mine;
  const { reservations } = await ask('/v1/users/me/invitations');
  if (loaded.beside === mine) {
    getAreas(reservations);
    Object.assign(loaded, { user: user?.id, invitations: reservations });
    show();
  }
}

/** @param {Reservation} invitation @param {boolean} accept */
const answer = (invitation, accept) => act(async () => {
  await ask(`/v1/reservations/${invitation.id}:answer`, { verb: 'POST', body: { accept } });
  return accept ? say('invitation.accepted') : say('invitation.declined');
});

/** Returns one card for each invitation. */
export function invitations() {
  if (loaded.beside !== page.mine && !page.asOf) {
    load().catch(() => {}); // the next refresh retries
  }
  return loaded.user === page.user?.id && !page.asOf ? loaded.invitations.map(card) : [];
}

/** @param {Reservation} invitation */
function card(invitation) {
  const { party } = invitation;
  const given = party?.guests?.[0]?.answer;
  const from = say('invitation.title', { name: invitation.user_name ?? '' });
  const title = say('room.when', {
    seat: invitation.seat_label || String(invitation.seat_id),
    when: period(time(invitation.start_time), time(invitation.end_time)),
  });
  return html`
    <section class="card invitation" aria-label=${`${from}: ${title}`}>
      <div class="grow"><h2>${title}</h2>
        <p>${from}</p>
        <small>${whereIs(invitation)}</small>
        <small>${given === 'CONFIRMED' ? say('invitation.accepted') : given === 'DECLINED' ? say('invitation.declined')
    : party?.confirm_deadline ? say('invitation.answer-by', { time: when(time(party.confirm_deadline)) }) : nothing}
        </small></div>
      ${given === 'CONFIRMED' ? nothing : html`
        <button class="main" @click=${() => answer(invitation, true)}>${say('invitation.accept')}</button>`}
      ${given === 'DECLINED' ? nothing : html`
        <button class="decline" @click=${() => answer(invitation, false)}>${say('invitation.decline')}</button>`}
    </section>`;
}
