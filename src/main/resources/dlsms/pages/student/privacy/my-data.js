/** Shows users the data that the library stores about them. */

import { html, nothing } from '../../lib/lit-html.js';
import { sentence } from '../../notices.js';
import { personalData, saveData } from '../../personal-file.js';
import { clock, ending, span, time, zoneNow } from '../../times.js';
import { loaded } from '../../view-state.js';
import { languageName, loadTexts, locale, say } from '../../words.js';
import { called, learnSeat, page } from '../page.js';
import { reader } from '../reads.js';

/** @typedef {import('../../personal-file.js').PersonalData} PersonalData */
/** @typedef {import('../page.js').Reservation} Reservation */
/** @typedef {import('../../words.js').TextOf<'data'>} Text */
/** @typedef {[string, string]} Row a heading, and a line in small type below it */

const tell = await loadTexts('data');

/** The maximum number of entries shown per list. The rest are only in the downloaded file. */
const shownMax = 20;

const readData = reader(async () => {
  const data = await personalData('me');
  [...(data.reservations ?? []), ...(data.invitations ?? [])].forEach(learnSeat);
  return data;
});

/** @param {string} subject changes each time the section is opened */
export const myData = (subject) => html`<div class="stored">${loaded(readData({ subject }), stored)}</div>`;

/** @param {PersonalData} data */
function stored(data) {
  const all = lists(data);
  const empty = all.filter(([, rows]) => !rows.length).map(([title]) => tell(title));
  return html`
    <p>${tell('intro')}</p>
    ${data.incomplete?.length ? html`<p class="alert">${tell('incomplete')}</p>` : nothing}
    <button class="main save" @click=${() => saveData(data)}>${tell('save')}</button>
    <h2>${tell('account')}</h2>
    <dl>${facts(data)
      .filter(([, value]) => value)
      .map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>
    <h2>${tell('further')}</h2>
    <div>${all.filter(([, rows]) => rows.length).map(([title, rows]) => list(title, rows))}</div>
    ${empty.length ? html`<p class="small">${tell('nothing', { lists: empty.join(' · ') })}</p>` : nothing}
    <h2>${tell('how-long')}</h2>
    <p>${keeping(data.keeping)}</p>
    ${data.loans?.length || data.applications?.length ? html`<p>${keepingLoans(data.keeping)}</p>` : nothing}
    <p class="small">${tell('rights')}</p>`;
}

/** @param {Text} title @param {Row[]} rows */
const list = (title, rows) => html`
  <details data-list=${title}>
    <summary>${tell(title)} <span class="number">${rows.length}</span></summary>
    <ul>${rows.slice(0, shownMax).map(
      ([line, below]) => html`
      <li>${line}<small class="small">${below}</small></li>`,
    )}</ul>
    ${rows.length > shownMax ? html`<p class="small">${tell('more', { count: rows.length - shownMax })}</p>` : nothing}
  </details>`;

/**
 * Formats a date with its year, because stored data can be years old.
 * @param {string} [text]
 * @param {string} [timeZone]
 */
const dated = (text, timeZone = zoneNow()) =>
  text ? time(text).toLocaleDateString(locale, { dateStyle: 'medium', timeZone }) : '';

/** @param {string} [text] */
const at = (text) => (text ? `${dated(text)}, ${clock(time(text))}` : '');

/** @param {{start_time?: string, end_time?: string}} each */
const periodOf = (each) => `${at(each.start_time)} – ${ending(time(each.end_time), time(each.start_time))}`;

/** @param {(string | undefined | false)[]} parts */
const joined = (...parts) => parts.filter(Boolean).join(' · ');

/** @param {string} [id] */
const branchName = (id = '') => page.branches.find((each) => each.id === id)?.name ?? id;

/** @param {PersonalData} data @returns {[string, string | undefined | false][]} */
const facts = ({ account, ...data }) => [
  [tell('name'), account.name],
  [say('me.student-id'), account.student_id],
  [say('me.card'), account.card],
  [say('me.group'), account.group],
  [say('messages.email'), account.email],
  [tell('bounced'), at(account.email_bounce_time)],
  [say('me.language'), joined(...new Set([account.language, account.page_language].map(languageName)))],
  [
    tell('role'),
    joined(
      tell(`role-${/** @type {'STUDENT'} */ (account.staff_role ?? account.role)}`),
      ...(account.staff_branches ?? []).map((id) => tell('staff-of', { branch: branchName(id) })),
    ),
  ],
  [tell('created'), dated(account.create_time)],
  [tell('used'), dated(data.use_time)],
  [tell('ends'), dated(account.end_time)],
  [
    tell('terms'),
    account.terms_version
      ? joined(
          tell('terms-accepted', { version: account.terms_version, time: at(account.terms_accept_time) }),
          languageName(account.terms_language),
        )
      : '',
  ],
  [tell('blocked'), account.blocked && tell('yes')],
  [tell('paused'), at(account.paused_until_time)],
  [tell('password'), tell(data.has_password ? 'password-hash' : 'password-none')],
  [tell('code'), at(data.code_expire_time)],
  [tell('signed-out'), at(data.sign_out_time)],
  [tell('signed-out-sessions'), (data.ended_session_times ?? []).map((each) => at(each)).join('; ')],
];

/** @param {PersonalData['keeping']} periods */
function keeping({ keep_names_days: names = 0, retention_days: retention = 0, unused_account_months: months = 0 }) {
  const days = Math.min(names || Infinity, retention || Infinity);
  return `${days < Infinity ? tell('kept-days', { time: amount(days, 'day') }) : tell('kept-always')} ${
    months ? tell('ends-unused', { time: amount(months, 'month') }) : tell('ends-never')
  }`;
}

/** Loans and tickets are deleted after this many days. */
const loanDaysMax = 400;

/** @param {PersonalData['keeping']} periods */
const keepingLoans = ({ keep_names_days: names = 0 }) =>
  tell('kept-loans', { time: amount(Math.min(names || Infinity, loanDaysMax), 'day') });

/** @param {number} number @param {string} unit */
const amount = (number, unit) => number.toLocaleString(locale, { style: 'unit', unit, unitDisplay: 'long' });

/** @param {Reservation} each @param {string} what @returns {Row} */
const reserved = (each, what) => [
  periodOf(each),
  joined(tell('seat', called(each.seat_id)), branchName(each.branch), what),
];

/** @param {PersonalData} data @returns {[Text, Row[]][]} */
const lists = (data) => [...seatLists(data), ...loanLists(data), ...conductLists(data), ...messageLists(data)];

/**
 * @template T
 * @param {Text} title @param {T[] | undefined} all @param {(each: T) => Row} row
 * @returns {[Text, Row[]]}
 */
const listOf = (title, all, row) => [title, (all ?? []).map(row)];

/** @param {PersonalData} data @param {{id: number}} reservation */
const presence = (data, { id }) => Boolean(data.present_reservation_ids?.includes(id)) && tell('present');

/** @param {PersonalData} data */
const seatLists = (data) => [
  listOf('reservations', data.reservations, (each) =>
    reserved(
      each,
      joined(tell(`status-${/** @type {'CONFIRMED'} */ (each.status)}`), each.room_answer, presence(data, each)),
    ),
  ),
  listOf('invitations', data.invitations, (each) =>
    reserved(
      each,
      joined(
        tell('host', { name: each.user_name ?? '' }),
        tell(`answer-${/** @type {'INVITED'} */ (each.party?.guests?.[0]?.answer ?? 'INVITED')}`),
        each.status === 'CANCELLED' && tell('status-CANCELLED'),
        presence(data, each),
      ),
    ),
  ),
  listOf('waitlist', data.waitlist_entries, (each) => [
    joined(branchName(each.branch), each.seat_id ? tell('seat', called(each.seat_id)) : each.area),
    tell('since', { time: at(each.create_time) }),
  ]),
  listOf('draw-entries', data.draw_entries, (each) => [
    periodOf(each),
    joined(branchName(each.branch), each.room_answer),
  ]),
  listOf('draw-losses', data.draw_losses ? [data.draw_losses] : [], (count) => [String(count), '']),
  listOf('spent-losses', data.spent_draw_losses, (each) => [String(each.losses), '']),
  listOf('charges', data.charges, (each) => [
    periodOf(each),
    joined(tell('seat', called(each.seat_id)), tell(each.as_guest ? 'as-guest' : 'status-NO_SHOW')),
  ]),
  listOf('uses', data.uses, (each) => [
    tell(`period-${/** @type {'week'} */ (each.period)}`, { day: dated(each.first_day, 'UTC') }),
    joined(span(each.minutes ?? 0), tell('counted', { count: each.reservations ?? 0 }), each.area),
  ]),
];

/** @param {{area?: string, label?: string}} [place] */
const placeName = (place) => place && `${place.area} / ${place.label}`;

/** @param {PersonalData} data */
const loanLists = (data) => [
  listOf('loans', data.loans, (each) => [
    `${dated(each.first_day, 'UTC')} – ${each.ended_time ? dated(each.ended_time) : dated(each.last_day, 'UTC')}`,
    joined(
      placeName(each.place),
      branchName(each.place?.branch),
      tell(`key-${/** @type {'OUT'} */ (each.key_state)}`),
      each.key,
    ),
  ]),
  listOf('applications', data.applications, (each) => [
    tell('ticket', { ticket: each.ticket ?? '', allocation: each.allocation_id ?? 0 }),
    joined(
      tell(`ticket-${/** @type {'LEFT'} */ (each.status)}`),
      placeName(each.place),
      each.leaving?.reason,
      Boolean(each.wishes?.length) && tell('wishes', { places: (each.wishes ?? []).map(placeName).join(', ') }),
    ),
  ]),
];

/** @param {PersonalData} data */
const conductLists = (data) => [
  listOf(
    'no-shows',
    [...new Set([...(data.account.no_show_times ?? []), ...(data.paused_for_times ?? [])])],
    (each) => [at(each), ''],
  ),
  listOf('pauses', data.pauses, (each) => [`${dated(each.start_time)} – ${dated(each.end_time)}`, '']),
  listOf('reports', data.empty_seat_reports, (each) => [at(each.time), each.came_back ? tell('came-back') : '']),
  listOf('problem-reports', data.problem_report_times, (each) => [at(each), '']),
  listOf('passage', data.passage && [data.passage], (each) => [
    at(each.time),
    joined(branchName(each.branch), tell(each.entered ? 'entered' : 'left')),
  ]),
  listOf('identities', data.identities, (each) => [each.subject ?? '', each.issuer ?? '']),
];

/** @param {PersonalData} data */
const messageLists = (data) => [
  listOf('choices', data.account.messages?.split(' ').filter(Boolean), (each) => {
    const [topic, channels] = /** @type {['offers', 'none']} */ (each.split(':'));
    return [say(`messages.${topic}`), tell(`by-${channels}`)];
  }),
  listOf('browsers', data.push_subscriptions, (each) => [
    each.push_service ?? '',
    tell('since', { time: at(each.create_time) }),
  ]),
  listOf('notices', data.notices, (each) => [sentence(each, called(each.seat_id)), at(each.create_time)]),
  listOf('messages', data.waiting_messages, (each) => [
    each.channel === 'mail' || each.channel === 'phone' ? tell(`by-${each.channel}`) : tell('by-webhook'),
    tell('until', { time: at(each.useful_until_time) }),
  ]),
  listOf('announcements', data.announcements, (each) => [at(each.time), each.reason ?? '']),
  listOf('audit', data.audit_entries, (each) => [
    at(each.create_time),
    joined(tell(`cause-${/** @type {'self'} */ (each.by)}`), each.reason),
  ]),
];
