import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as hall from '/hall/layout.js';
import { positionSeats, layOutOnPicture, separateOverlapping, shortNames } from '/shared/ui/seat-plan.js';
import { PlanDraft } from '/staff/seats/draft.js';
import { labelAfter } from '/staff/seats/labels.js';
import { Placement } from '/staff/seats/placement.js';

const row = (...xs) => xs.map((x, at) => ({ id: at + 1, label: `A${at + 1}`, position: { x, y: 400 } }));

const smallestDistance = (points) =>
  Math.min(
    ...points.map((one, at) =>
      Math.min(...points.slice(at + 1).map((other) => Math.max(Math.abs(one.x - other.x), Math.abs(one.y - other.y)))),
    ),
  );

for (const [labels, expected] of [
  ['Room 101 Seat 1,Room 102 Seat 1', '101·1,102·1'],
  ['Window Desk 1,Corner Desk 1,1', 'W1,C1,1'],
  ['Study Room Oak,Study Room Elm', 'Oak,Elm'],
  ['Study Room 2 A,Study Room 2 B', '2A,2B'],
  ['研究生研讨室101,研究生研讨室102', '101,102'],
  ['10000001,10000002', '…001,…002'],
]) {
  test(`abbreviations tell seats apart: ${labels}`, () => assert.equal(shortNames(labels.split(',')).join(), expected));
}

/** Returns the width of the student page's plan and the positions that it gives to the list's items. */
function studentPlan(seats) {
  const list = {
    children: seats.map(() => ({ style: {} })),
    style: {},
    classList: { toggle() {} },
    removeAttribute() {},
  };
  const { width } = positionSeats({ querySelector: (css) => (css === '.room' ? list : null) }, seats);
  return { width, places: list.children.map(({ style }) => ({ x: parseFloat(style.left), y: parseFloat(style.top) })) };
}

for (const moved of [800, 1000, 1199, 1200]) {
  test(`a seat at ${moved} beside one at 1200 keeps the scale of every plan and stays reachable`, () => {
    const seats = row(400, moved, 1200, 1600, 2000, 2400, 2800);
    const phone = studentPlan(seats);
    assert.ok(phone.width < 400);
    assert.ok(smallestDistance(phone.places) >= 44);
    const screen = hall.layOutPlan(seats, [], { width: 1280, height: 720 }, false);
    assert.equal(screen.width, 712);
    assert.ok(smallestDistance(screen.places) >= 90);
    assert.equal(new PlanDraft(seats, []).cell, 400);
  });
}

test('seats without a position come below the plan, which stays as it is', () => {
  const placed = row(400, 800, 1200);
  const seats = [...placed, ...[4, 5, 6, 7, 8, 9].map((id) => ({ id }))];
  const onHall = (each) => hall.layOutPlan(each, [], { width: 1280, height: 720 }, false);
  for (const layOut of [studentPlan, onHall]) {
    const { places } = layOut(seats);
    assert.deepEqual(places.slice(0, 3), layOut(placed).places);
    assert.equal(places.filter(({ y }) => y > places[0].y).length, 6);
    assert.ok(smallestDistance(places) >= 50);
  }
});

test('hundreds of seats at one position are moved apart', () => {
  assert.equal(smallestDistance(separateOverlapping(Array(500).fill({ x: 7, y: 7 }), 400)), 400);
});

test('the hall screen turns a wide plan for an upright display, if it may', () => {
  const size = (mayTurn) => {
    const { width, height } = hall.layOutPlan(row(400, 800, 1200, 1600), [], { width: 720, height: 1280 }, mayTurn);
    return [width, height];
  };
  assert.deepEqual(
    [size(false), size(true)],
    [
      [412, 112],
      [112, 412],
    ],
  );
});

test('labels continue their number and keep leading zeros', () => {
  const next = ['A9', '007', '099', 'Desk', ''].map((label) => labelAfter(label, 1));
  assert.deepEqual(next, ['A10', '008', '100', 'Desk2', '']);
  assert.equal(labelAfter('Desk', 0), 'Desk');
});

const labels = (draft) => draft.items.map((each) => each.text).join(' ');

function selectedRow(...xs) {
  const draft = new PlanDraft(row(...xs), []);
  draft.selectItems(draft.items);
  return draft;
}

test('the editor undoes and redoes changes, and a new change discards the redo steps', () => {
  const draft = selectedRow(400, 800);
  draft.move(200, 0);
  draft.undo();
  assert.equal(draft.items[0].x, 200);
  draft.redo();
  assert.equal(draft.items[0].x, 400);
  draft.undo();
  draft.move(0, 200);
  draft.redo();
  assert.deepEqual([draft.items[0].x, draft.items[0].y], [200, 400]);
});

test('the editor keeps seats inside the plan', () => {
  const draft = selectedRow(400, 800);
  draft.move(20_000, -20_000);
  assert.deepEqual([draft.items[0].x, draft.items[0].y], [9600, 0]);
});

const unplaced = (count) => Array.from({ length: count }, (_, at) => ({ id: at + 1, label: `A${at + 1}` }));

test('copies empty the tray before they continue the numbering, and only existing seats return to the tray', () => {
  const draft = new PlanDraft([...row(400, 800), { id: 3, label: 'A3' }], []);
  draft.selectItems(draft.items);
  draft.copy();
  assert.equal(labels(draft), 'A1 A2 A3 A4');
  assert.equal(draft.unplacedSeats.length, 0);
  assert.equal(draft.overlapFixes().size, 0);
  draft.selectItems(draft.items);
  draft.remove();
  assert.equal(draft.unplacedSeats.map(({ label }) => label).join(' '), 'A1 A2 A3');
});

test('seats are numbered in reading order and spread evenly', () => {
  const draft = selectedRow(2400, 400, 800);
  draft.numberSeats('B08');
  draft.spaceEvenly();
  assert.deepEqual(
    draft.items.map(({ text, x }) => `${text} ${x}`),
    ['B10 2200', 'B08 200', 'B09 1200'],
  );
});

test('an opened plan leaves seats without a position in the tray', () => {
  const draft = new PlanDraft([...row(400, 800), { id: 3, label: 'A3' }], []);
  assert.deepEqual([draft.isChanged, labels(draft)], [false, 'A1 A2']);
});

test('a row begins with the chosen seat, ends with the tray, and is one undo step', () => {
  const draft = new PlanDraft(unplaced(3), []);
  const placement = Object.assign(new Placement(draft), { chosenSeatId: 2 });
  placement.setCursor({ x: 5000, y: 600 }, { x: 600, y: 700 });
  placement.place();
  assert.equal(draft.items.map(({ text, x, y }) => `${text} ${x} ${y}`).join(), 'A2 4800 400,A3 4400 400,A1 4000 400');
  draft.undo();
  assert.equal(draft.unplacedSeats.length, 3);
});

test('edits during a save stay unsaved, and new seats get their ids', () => {
  const draft = selectedRow(400, 800);
  draft.copy();
  const sent = draft.items;
  draft.move(200, 0);
  draft.markSaved(sent, new Map([[sent[2].key, 7]]));
  assert.deepEqual([draft.isChanged, draft.items[2].id], [true, 7]);
  draft.markSaved(draft.items, new Map());
  assert.equal(draft.isChanged, false);
});

const picture = { hash: 'a', width: 2000, height: 1000 };

test('seats on a picture become smaller instead of moving', () => {
  const seats = row(400, 650, 1200, 1600, 2000, 2400, 2800, 3200);
  assert.deepEqual(
    layOutOnPicture(seats, { picture }).seats.map(({ x, y }) => [x, y]),
    seats.map(({ position }) => [position.x, 200]),
  );
});

test('a new picture and another seat size keep unsaved moves and their undo steps', () => {
  const draft = new PlanDraft(row(400, 800), []);
  const centre = () => [draft.items[0].x + draft.cell / 2, draft.items[0].y + draft.cell / 2];
  draft.selectItems([draft.items[0]]);
  draft.move(1000, 1000);
  draft.usePicture(picture);
  draft.setSeatSize(200);
  assert.deepEqual(centre(), [1400, 700]);
  draft.undo();
  assert.deepEqual(centre(), [400, 200]);
  assert.equal(draft.isChanged, false);
});

test('a row that is dragged beyond the edge stays on a picture of any shape', () => {
  for (const [width, height] of [
    [4000, 500],
    [500, 4000],
    [3000, 2000],
  ]) {
    const draft = new PlanDraft(unplaced(200), [], { hash: 'a', width, height });
    const placement = new Placement(draft);
    placement.setCursor({ x: 0, y: 0 }, { x: 20_000, y: 20_000 });
    placement.place();
    assert.ok(draft.items.length > 10);
    assert.equal(draft.overlapFixes().size, 0);
    assert.ok(draft.items.every((each) => each.x + each.width <= draft.extent.width));
  }
});

test('renumbering notices a label that a placed or an unplaced seat already has', () => {
  const draft = new PlanDraft([...row(400, 800), { id: 3, label: 'A3' }], []);
  draft.selectItems(draft.items.slice(1));
  const duplicates = ['A1', 'A3', 'A4'].map((label) => {
    draft.numberSeats(label);
    return draft.newDuplicateLabel;
  });
  assert.deepEqual(duplicates, ['A1', 'A3', undefined]);
});
