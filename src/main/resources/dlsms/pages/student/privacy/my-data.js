/** Shows users the data that the library stores about them. */

import { html, nothing } from '../../lib/lit-html.js';
import { fetchPersonalData, savePersonalData } from '../../shared/api/personal-file.js';
import { checkSession } from '../../shared/api/session.js';
import { formatClock, formatEnd, formatMinutes, parseTime, currentZone, weekdayList } from '../../shared/base/times.js';
import { languageName, loadTexts, locale, say } from '../../shared/base/words.js';
import { formatGroups } from '../../shared/domain/groups.js';
import { noticeText } from '../../shared/domain/notice-texts.js';
import { withProgress } from '../../shared/ui/progress.js';
import { whenLoaded } from '../../shared/ui/view-state.js';
import { attempt } from '../actions/attempt.js';
import { loadAreaNames } from '../state/load.js';
import { seatTextValues, rememberSeatName, anyPlaceName } from '../state/names.js';

import { createReader } from '../state/reads.js';

/** @typedef {import('../../shared/api/personal-file.js').PersonalData} PersonalData */
/** @typedef {import('../state/types.js').Reservation} Reservation */
/** @typedef {import('../../shared/base/words.js').TextOf<'data'>} Text */
/** @typedef {[string, string]} Row a heading, and a line in small type below it */

/**
 * Loaded with the data, because few visits need these texts.
 * @type {Awaited<ReturnType<typeof loadTexts<'data'>>>}
 */
let dataText;

/** The maximum number of entries shown per list. The rest are only in the downloaded file. */
const rowsShownMax = 20;

const readData = createReader(async () => {
  const data = await withProgress(
    () => fetchPersonalData('me'),
    () => Boolean(document.querySelector('.stored')),
  );
  dataText = await loadTexts('data');
  [...(data.reservations ?? []), ...(data.invitations ?? [])].forEach(rememberSeatName);
  return data;
});

/** @param {string} subject changes each time the section is opened */
export const myDataView = (subject) =>
  html`<div class="stored">${whenLoaded(readData({ subject }), storedDataView)}</div>`;

/** @param {PersonalData} data */
function storedDataView(data) {
  const allLists = lists(data);
  const emptyListTitles = allLists.filter(([, rows]) => !rows.length).map(([title]) => dataText(title));
  return html`
    <p>${dataText('intro')}</p>
    ${data.incomplete?.length ? html`<p class="alert">${dataText('incomplete')}</p>` : nothing}
    <button class="main save" @click=${() => save(data)}>${dataText('save')}</button>
    <h2>${dataText('account')}</h2>
    <dl>${facts(data)
      .filter(([, value]) => value)
      .map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>
    <h2>${dataText('further')}</h2>
    <div>${allLists.filter(([, rows]) => rows.length).map(([title, rows]) => list(title, rows))}</div>
    ${
      emptyListTitles.length
        ? html`<p class="small">${dataText('nothing', { lists: emptyListTitles.join(' · ') })}</p>`
        : nothing
    }
    <h2>${dataText('how-long')}</h2>
    <p>${retentionText(data.keeping)}</p>
    ${data.loans?.length || data.applications?.length ? html`<p>${loanRetentionText(data.keeping)}</p>` : nothing}
    <p class="small">${dataText('rights')}</p>`;
}

/** @param {Text} title @param {Row[]} rows */
const list = (title, rows) => html`
  <details data-list=${title}>
    <summary>${dataText(title)} <span class="number">${rows.length}</span></summary>
    <ul>${rows.slice(0, rowsShownMax).map(
      ([line, detail]) => html`
      <li>${line}<small class="small">${detail}</small></li>`,
    )}</ul>
    ${
      rows.length > rowsShownMax
        ? html`<p class="small">${dataText('more', { count: rows.length - rowsShownMax })}</p>`
        : nothing
    }
  </details>`;

/**
 * Formats a date with its year, because stored data can be years old.
 * @param {string} [text]
 * @param {string} [timeZone]
 */
const formatDate = (text, timeZone = currentZone()) =>
  text ? parseTime(text).toLocaleDateString(locale, { dateStyle: 'medium', timeZone }) : '';

/** @param {string} [text] */
const formatDateTime = (text) => (text ? `${formatDate(text)}, ${formatClock(parseTime(text))}` : '');

/** @param {{start_time?: string, end_time?: string}} each */
const periodOf = (each) =>
  `${formatDateTime(each.start_time)} – ${formatEnd(parseTime(each.end_time), parseTime(each.start_time))}`;

/** @param {(string | undefined | false)[]} parts */
const joinParts = (...parts) => parts.filter(Boolean).join(' · ');

/** @param {string} [id] */
const branchName = (id) => anyPlaceName({ branch: id });

/** @param {{branch?: string, area?: string}} where */
function areaName(where) {
  loadAreaNames([where]);
  return where.area && anyPlaceName(where);
}

/** @param {PersonalData} data @returns {[string, string | undefined | false][]} */
const facts = ({ account, ...data }) => [
  [dataText('name'), account.name],
  [say('me.student-id'), account.student_id],
  [say('me.card'), account.card],
  [say(account.groups?.length > 1 ? 'me.groups' : 'me.group'), formatGroups(account.groups)],
  [dataText('block-reason'), account.block_reason],
  [dataText('blocked-until'), formatDateTime(account.blocked_until_time)],
  [dataText('blocked-until'), account.blocked && formatDateTime(account.imported_block_end_time)],
  [dataText('valid-until'), formatDateTime(account.valid_until_time)],
  [say('messages.email'), account.email],
  [dataText('bounced'), formatDateTime(account.email_bounce_time)],
  [say('me.language'), joinParts(...new Set([account.language, account.page_language].map(languageName)))],
  [
    dataText('role'),
    joinParts(
      dataText(`role-${/** @type {'STUDENT'} */ (account.effective_role ?? account.staff_role ?? account.role)}`),
      ...(account.effective_role === account.role ? [] : (account.staff_branches ?? [])).map((id) =>
        dataText('staff-of', { branch: branchName(id) }),
      ),
    ),
  ],
  [dataText('created'), formatDate(account.create_time)],
  [dataText('used'), formatDate(data.use_time)],
  [dataText('ends'), formatDate(account.end_time)],
  [
    dataText('terms'),
    account.terms_version
      ? joinParts(
          dataText('terms-accepted', {
            version: account.terms_version,
            time: formatDateTime(account.terms_accept_time),
          }),
          languageName(account.terms_language),
        )
      : '',
  ],
  [dataText('blocked'), account.blocked && dataText('yes')],
  [dataText('paused'), formatDateTime(account.paused_until_time)],
  [dataText('password'), dataText(data.has_password ? 'password-hash' : 'password-none')],
  [dataText('code'), formatDateTime(data.code_expire_time)],
  [dataText('signed-out'), formatDateTime(data.sign_out_time)],
  [dataText('signed-out-sessions'), (data.ended_session_times ?? []).map((each) => formatDateTime(each)).join('; ')],
];

/** @param {PersonalData['keeping']} periods */
function retentionText({
  keep_names_days: keepNamesDays = 0,
  retention_days: retentionDays = 0,
  unused_account_months: months = 0,
}) {
  const days = Math.min(keepNamesDays || Infinity, retentionDays || Infinity);
  return `${days < Infinity ? dataText('kept-days', { time: amount(days, 'day') }) : dataText('kept-always')} ${
    months ? dataText('ends-unused', { time: amount(months, 'month') }) : dataText('ends-never')
  }`;
}

/** Loans and tickets are deleted after this many days. */
const loanRetentionDaysMax = 400;

/** @param {PersonalData['keeping']} periods */
const loanRetentionText = ({ keep_names_days: keepNamesDays = 0 }) =>
  dataText('kept-loans', { time: amount(Math.min(keepNamesDays || Infinity, loanRetentionDaysMax), 'day') });

/** @param {number} number @param {string} unit */
const amount = (number, unit) => number.toLocaleString(locale, { style: 'unit', unit, unitDisplay: 'long' });

/** @param {Reservation} each @param {string} details @returns {Row} */
const reservationRow = (each, details) => [
  periodOf(each),
  joinParts(dataText('seat', seatTextValues(each.seat_id)), branchName(each.branch), details),
];

/** @param {PersonalData} data @returns {[Text, Row[]][]} */
const lists = (data) => [...seatLists(data), ...loanLists(data), ...conductLists(data), ...messageLists(data)];

/**
 * @template T
 * @param {Text} title @param {T[] | undefined} items @param {(each: T) => Row} row
 * @returns {[Text, Row[]]}
 */
const listOf = (title, items, row) => [title, (items ?? []).map(row)];

/** @param {PersonalData} data @param {{id: number}} reservation */
const presence = (data, { id }) => Boolean(data.present_reservation_ids?.includes(id)) && dataText('present');

/** @param {PersonalData} data */
const seatLists = (data) => [
  listOf('reservations', data.reservations, (each) =>
    reservationRow(
      each,
      joinParts(
        dataText(`status-${/** @type {'CONFIRMED'} */ (each.status)}`),
        each.purpose,
        each.room_answer,
        presence(data, each),
      ),
    ),
  ),
  listOf('invitations', data.invitations, (each) =>
    reservationRow(
      each,
      joinParts(
        dataText('host', { name: each.user_name ?? '' }),
        dataText(`answer-${/** @type {'INVITED'} */ (each.party?.guests?.[0]?.answer ?? 'INVITED')}`),
        each.status === 'CANCELLED' && dataText('status-CANCELLED'),
        presence(data, each),
      ),
    ),
  ),
  listOf('waitlist', data.waitlist_entries, (each) => [
    joinParts(branchName(each.branch), each.seat_id ? dataText('seat', seatTextValues(each.seat_id)) : areaName(each)),
    dataText('since', { time: formatDateTime(each.create_time) }),
  ]),
  listOf('draw-entries', data.draw_entries, (each) => [
    periodOf(each),
    joinParts(branchName(each.branch), each.room_answer),
  ]),
  listOf('draw-losses', data.draw_losses ? [data.draw_losses] : [], (count) => [String(count), '']),
  listOf('spent-losses', data.spent_draw_losses, (each) => [String(each.losses), '']),
  listOf('charges', data.charges, (each) => [
    periodOf(each),
    joinParts(dataText('seat', seatTextValues(each.seat_id)), dataText(each.as_guest ? 'as-guest' : 'status-NO_SHOW')),
  ]),
  listOf('uses', data.uses, (each) => [
    dataText(`period-${/** @type {'week'} */ (each.period)}`, { day: formatDate(each.first_day, 'UTC') }),
    joinParts(
      formatMinutes(each.minutes ?? 0),
      dataText('counted', { count: each.reservations ?? 0 }),
      areaName(each),
      each.weekday && weekdayList([each.weekday]),
    ),
  ]),
];

/** @param {{branch?: string, area?: string, label?: string}} [lent] */
const placeName = (lent) => lent && `${areaName(lent)} / ${lent.label}`;

/** @param {PersonalData} data */
const loanLists = (data) => [
  listOf('loans', data.loans, (each) => [
    `${formatDate(each.first_day, 'UTC')} – ${
      each.ended_time ? formatDate(each.ended_time) : formatDate(each.last_day, 'UTC')
    }`,
    joinParts(
      placeName(each.place),
      branchName(each.place?.branch),
      dataText(`key-${/** @type {'OUT'} */ (each.key_state)}`),
      each.key,
      each.last_use_time && dataText('last-use', { time: formatDateTime(each.last_use_time) }),
    ),
  ]),
  listOf('applications', data.applications, (each) => [
    dataText('ticket', { ticket: each.ticket ?? '', allocation: each.allocation_id ?? 0 }),
    joinParts(
      dataText(`ticket-${/** @type {'LEFT'} */ (each.status)}`),
      placeName(each.place),
      each.leaving?.reason,
      Boolean(each.wishes?.length) && dataText('wishes', { places: (each.wishes ?? []).map(placeName).join(', ') }),
    ),
  ]),
];

/** @param {PersonalData} data */
const conductLists = (data) => [
  listOf(
    'no-shows',
    [...new Set([...(data.account.no_show_times ?? []), ...(data.paused_for_times ?? [])])],
    (each) => [formatDateTime(each), ''],
  ),
  listOf('pauses', data.pauses, (each) => [`${formatDate(each.start_time)} – ${formatDate(each.end_time)}`, '']),
  listOf('reports', data.empty_seat_reports, (each) => [
    formatDateTime(each.time),
    each.came_back ? dataText('came-back') : '',
  ]),
  listOf('problem-reports', data.problem_report_times, (each) => [formatDateTime(each), '']),
  listOf('former-groups', data.former_groups, (each) => [
    each.group || '–',
    dataText('until-time', { time: formatDateTime(each.end_time) }),
  ]),
  listOf('report-texts', data.report_descriptions, (each) => [
    each.description ?? '',
    dataText('seat', seatTextValues(each.seat_id)),
  ]),
  listOf('passage', data.passage && [data.passage], (each) => [
    formatDateTime(each.time),
    joinParts(branchName(each.branch), dataText(each.entered ? 'entered' : 'left')),
  ]),
  listOf('identities', data.identities, (each) => [each.subject ?? '', each.issuer ?? '']),
];

/** @param {PersonalData} data */
const messageLists = (data) => [
  listOf('choices', data.account.messages?.split(' ').filter(Boolean), (each) => {
    const [topic, channels] = /** @type {['offers', 'none']} */ (each.split(':'));
    return [say(`messages.${topic}`), dataText(`by-${channels}`)];
  }),
  listOf('browsers', data.push_subscriptions, (each) => [
    each.push_service ?? '',
    dataText('since', { time: formatDateTime(each.create_time) }),
  ]),
  listOf('notices', data.notices, (each) => [
    noticeText(each, seatTextValues(each.seat_id)),
    formatDateTime(each.create_time),
  ]),
  listOf('messages', data.waiting_messages, (each) => [
    each.channel === 'mail' || each.channel === 'phone' ? dataText(`by-${each.channel}`) : dataText('by-webhook'),
    dataText('until', { time: formatDateTime(each.useful_until_time) }),
  ]),
  listOf('announcements', data.announcements, (each) => [formatDateTime(each.time), each.reason ?? '']),
  listOf('audit', data.audit_entries, (each) => [
    formatDateTime(each.create_time),
    joinParts(dataText(`cause-${/** @type {'self'} */ (each.by)}`), each.reason),
  ]),
];

/** Saves the data, unless the session has ended since it was loaded. @param {PersonalData} data */
const save = (data) => attempt(() => checkSession().then(() => savePersonalData(data)));
