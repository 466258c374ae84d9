import assert from 'node:assert/strict';
import { test } from 'node:test';
import { baseUrlField, printedBaseUrl } from '/shared/ui/printed-address.js';
import { freeSeatSummary } from '/hall/free.js';
import { OpeningHours } from '/hall/hours.js';
import { KioskVisit } from '/hall/visit.js';
import { mergedPeriods } from '/shared/domain/availability.js';
import { useZone } from '/shared/base/times.js';
import { say } from '/shared/base/words.js';
import { markupOf, setNow } from '../environment.js';

const at = (time) => new Date(`2026-03-${time}Z`);
const day = (from, until) => ({ open_periods: [{ start_time: at(from).toJSON(), end_time: at(until).toJSON() }] });

test('a screen joins opening periods across midnight, and an area inherits those of its branch', () => {
  const hours = new OpeningHours('Main');
  hours.periods.set(
    '',
    mergedPeriods([day('04T08:00', '05T00:00'), day('05T00:00', '05T02:00'), {}, day('07T08:00', '07T20:00')]),
  );
  hours.periods.set('Attic', []);
  assert.deepEqual(hours.nextClosing('Hall', at('04T08:00')), at('05T02:00'));
  assert.equal(hours.nextClosing('Hall', at('05T02:00')), undefined);
  assert.deepEqual(hours.nextOpening('Hall', at('05T02:00')), at('07T08:00'));
  assert.equal(hours.nextClosing('Attic', at('04T08:00')), undefined);
});

function warningFor(address) {
  localStorage.setItem('dlsms.codes-address', address);
  const markup = markupOf(baseUrlField(() => {}));
  return ['codes-bad-address', 'codes-local', 'codes-network'].find((key) => markup.includes(say(key)));
}

for (const [warning, addresses] of [
  [undefined, ['https://seats.example.org', 'http://172.32.0.1']],
  ['codes-local', ['http://localhost:8080', 'http://127.0.0.2', 'http://[::1]']],
  ['codes-network', ['http://192.168.1.4', 'http://172.31.0.1', 'http://library', 'http://seats.local']],
  ['codes-bad-address', ['seats.example.org', 'ftp://example.org', '', `https://${'a.'.repeat(80)}org`]],
]) {
  test(`the address for printed codes gets the warning: ${warning ?? 'none'}`, () => {
    assert.deepEqual(
      addresses.map(warningFor),
      addresses.map(() => warning),
    );
  });
}

test('printed codes use only the origin of the address', () => {
  localStorage.setItem('dlsms.codes-address', 'https://seats.example.org:8443/staff#today');
  assert.equal(printedBaseUrl().href, 'https://seats.example.org:8443/');
});

test('the kiosk first offers an area with seats, although a group room is first by name', async () => {
  const seats = [
    { label: 'G1', area: 'Rooms', features: ['group_room'] },
    { label: 'R1', area: 'Hall' },
  ];
  const visit = Object.assign(new KioskVisit(undefined, 'Main'), {
    ask: async () => ({ branches: [], time_zone: 'UTC', days: [], areas: [], reservations: [], seats }),
  });
  assert.equal((await visit.refresh()).area, 'Hall');
});

test('the kiosk offers a check-in only to somebody who is not at their seat', () => {
  const card = (more) =>
    markupOf(
      new KioskVisit(undefined, 'Main').card(
        {
          reservation: { id: 1, status: 'CHECKED_IN', start_time: at('04T08:00'), end_time: at('04T09:00'), ...more },
          label: 'R1',
          actions: {
            reservation_id: 1,
            actions: [
              { kind: 'CHECK_IN', allowed: true },
              { kind: 'END', allowed: true },
            ],
          },
        },
        false,
        () => {},
      ),
    );
  assert.doesNotMatch(card({}), /CHECK_IN/);
  assert.match(card({ away: true }), /CHECK_IN/);
  assert.match(card({ check_in_deadline: at('04T08:30') }), /CHECK_IN/);
});

test('the kiosk takes the nearest of the possible ends, and asks if all are early', async () => {
  setNow('2026-03-04T09:40:00Z');
  useZone('UTC');
  const timeOf = (end) => `2026-03-04T${end}:00Z`;
  const endWith = async (ask) => {
    let sent;
    const visit = Object.assign(new KioskVisit(undefined, 'Main'), {
      ask,
      post: async (path, body) => (sent = body),
      refresh: async () => {},
    });
    await visit.sitDown({ id: 1 });
    if (visit.shorterStay) {
      assert.equal(sent, undefined);
      await visit.sitDown(visit.shorterStay.seat, undefined, visit.shorterStay.end);
      return `asks for ${sent.end_time.slice(11, 16)}`;
    }
    return sent.end_time.slice(11, 16);
  };
  const endAmong = (...ends) => endWith(async () => ({ end_times: ends.map(timeOf) }));
  assert.equal(await endAmong('11:15', '11:30', '11:45', '12:00'), '11:45');
  assert.equal(await endAmong('11:00', '11:30', '12:00'), '11:30');
  assert.equal(await endAmong('09:45', '14:00'), '14:00');
  assert.equal(await endAmong('09:45', '10:00', '10:08'), 'asks for 10:08');

  const previousRelease = async (path) =>
    path.endsWith('/actions')
      ? { actions: [{ kind: 'SIT_DOWN', end_time: timeOf('10:40') }] }
      : Promise.reject({ status: 404 });
  assert.equal(await endWith(previousRelease), 'asks for 10:40');
});

test('an area is closed, not full, for as long as all its seats are closed or on loan', () => {
  const period = (more) => ({ start_time: at('04T10:00').toJSON(), end_time: at('04T12:00').toJSON(), ...more });
  const closed = { taken: [period({ closed: true })] };
  const lent = { taken: [period({ closed: true, lent: true })], lent_periods: [period()] };
  const kindAt = (time, ...seats) => {
    setNow(at(time).toJSON());
    return freeSeatSummary(seats, at(time), true).kind;
  };
  assert.equal(kindAt('04T09:00', closed), 'free');
  assert.equal(kindAt('04T09:50', closed), 'closed');
  assert.equal(kindAt('04T11:00', closed, lent, { state: 'CLOSED' }), 'closed');
  assert.equal(kindAt('04T11:00', closed, { taken: [period()] }), 'full');
  assert.equal(kindAt('04T11:00', lent), 'full');
  assert.equal(kindAt('04T12:00', { ...closed, state: 'CLOSED' }), 'free');
});

test('the kiosk tells a closed library from a full one', async () => {
  const markupIf = async (open) => {
    const answer = { branches: [{ id: 'Main', open }], time_zone: 'UTC', areas: [], reservations: [], seats: [] };
    const visit = Object.assign(new KioskVisit(undefined, 'Main'), { ask: async () => answer });
    return markupOf((await visit.refresh()).view(false, () => {}));
  };
  assert.match(await markupIf(false), /closed/);
  assert.match(await markupIf(true), /No seats are free/);
});
