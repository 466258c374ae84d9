import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { toCsv, toImportRequest } from '/staff/common/csv.js';
import * as figures from '/staff/reports/report-figures.js';
import { checkDays } from '/staff/settings/rule-changes.js';
import { changedFields, draft, editRule, editedRulesOf, layersOn, unsavedEdits } from '/staff/settings/rule-draft.js';
import { formatClock, formatTimesOfDay, toInstant } from '/shared/base/times.js';

test('CSV cells are quoted, and none is a formula', () => {
  assert.equal(toCsv([['Ada;=1+1']]), '"Ada;\u2060=1+1"\n');
  assert.equal(toCsv([['=1+1', "'-2", 'Ada']]), '"\'=1+1","\'\'-2","Ada"\n');
  assert.equal(
    toCsv(
      [
        ['@x', '+1'],
        ['say "hi"', 'a;\nb'],
      ],
      ';',
    ),
    '"\'@x";"\'+1"\n"say ""hi""";"a;\nb"\n',
  );
});

test('a table is imported as UTF-8', () => {
  const { file, encoding } = toImportRequest([['Zoë 图']]);
  assert.deepEqual([Buffer.from(file, 'base64').toString(), encoding], ['"Zoë 图"\n', 'UTF-8']);
});

test('occupancy sums the areas, accepts numbers as strings, and is zero while closed', () => {
  const areas = [{ past_open_minutes: '600', used_minutes: '300', used: 3, no_shows: 1 }, { past_open_minutes: 400 }];
  const totals = figures.totals({ areas });
  assert.deepEqual([figures.occupancyOf(totals), figures.noShowRate(totals)], [0.3, 0.25]);
  assert.equal(figures.occupancyOf({ past_open_minutes: '0', used_minutes: '0' }), 0);
});

test('the week merges the hours of all areas in order, without closed hours', () => {
  const hour = (weekday, number, open, used) => ({
    weekday,
    hour: number,
    past_open_minutes: open,
    used_minutes: used,
  });
  const areas = [
    { hours: [hour(2, 8, '60', '10'), hour(1, 23, 60, 5)] },
    { hours: [hour(2, 8, '60', '20'), hour(3, 8, 0, 0)] },
  ];
  assert.deepEqual(figures.hourlyTotals(areas), [hour(1, 23, 60, 5), hour(2, 8, 120, 30)]);
});

test('a report has every day of its period, including closed ones', () => {
  const report = { first_day: '2028-02-28', last_day: '2028-03-01', days: [{ day: '2028-02-29', used_minutes: 5 }] };
  assert.deepEqual(
    figures.dailyTotals(report).map((each) => `${each.day} ${each.used_minutes}`),
    ['2028-02-28 0', '2028-02-29 5', '2028-03-01 0'],
  );
});

test('the effect of fewer seats follows from the minutes at each occupancy', () => {
  const area = { minutes_by_reserved_seats: ['100', '20', '3'] };
  assert.deepEqual(
    [1, 2, 4].map((seats) => figures.minutesWithAtLeast(area, seats)),
    [123, 23, 0],
  );
  assert.deepEqual(
    [1, 2, 3].map((seats) => figures.minutesOverCapacity(area, seats)),
    [26, 3, 0],
  );
});

test('hours have a decimal place only below ten', () => {
  assert.deepEqual([90, 594, 620, 90_000].map(figures.formatHours), ['1.5', '9.9', '10', '1,500']);
});

beforeEach(() => Object.assign(draft, { scope: {}, all: [], edits: new Map() }));

test('restoring the saved value of a rule leaves nothing unsaved, and unknown rules are kept', () => {
  draft.all = [{ minutes_max: 240, from_a_later_release: 1 }];
  editRule('minutes_max', 60);
  assert.deepEqual(
    [changedFields(), editedRulesOf().minutes_max, editedRulesOf().from_a_later_release],
    [['minutes_max'], 60, 1],
  );
  editRule('minutes_max', 240);
  assert.deepEqual(unsavedEdits(), []);
});

test('rules apply in the order group, area, branch, library, and dated rules first', () => {
  const [branch, area, group] = ['Main', 'Hall', 'guests'];
  draft.scope = { branch, area, group };
  draft.all = [
    {},
    { branch },
    { branch, first_day: '2026-07-01', last_day: '2026-07-31' },
    { branch, area },
    { group },
    { branch: 'Other' },
    { group: 'staff' },
  ].map((scope, at) => ({ ...scope, minutes_max: at }));
  const order = (day) => layersOn(day).map((each) => each.minutes_max);
  assert.deepEqual(
    [order('2026-07-31'), order('2026-08-01')],
    [
      [4, 3, 2, 1, 0],
      [4, 3, 1, 0],
    ],
  );
});

test('a period of rules needs both days, in order', () => {
  assert.throws(() => checkDays({ first_day: '2026-07-01' }), { status: 400 });
  assert.throws(() => checkDays({ first_day: '2026-07-02', last_day: '2026-07-01' }), { status: 400 });
  assert.doesNotThrow(() => checkDays({ first_day: '2026-07-01', last_day: '2026-07-01' }));
});

test('regular hours are written like the times in the calendar', () => {
  assert.equal(
    formatTimesOfDay('08:00').replace(/\s/g, ' '),
    formatClock(toInstant('2026-12-21', '08:00')).replace(/\s/g, ' '),
  );
});
