import assert from 'node:assert/strict';
import { test } from 'node:test';
import { noticeBanners } from '/shared/ui/public-notices.js';
import { markupOf, setNow } from '../environment.js';

test('a page shows the notices of its places until their end, without a new response', () => {
  const notices = [
    { branch: '', text: 'Fire drill', end_time: '2027-03-26T10:00:00Z' },
    { branch: 'Main', text: 'No lift', end_time: '2027-03-26T12:00:00Z' },
    { branch: 'Annex', text: 'No heating', end_time: '2027-03-26T12:00:00Z' },
  ];
  const shownAt = (time) => {
    setNow(`2027-03-26T${time}Z`);
    return noticeBanners(notices, ['', 'Main']).map((each) => markupOf(each).replace(/<[^>]+>/g, ''));
  };
  assert.deepEqual(shownAt('09:59:59'), ['Fire drill', 'No lift']);
  assert.deepEqual(shownAt('10:00:00'), ['No lift']);
  assert.deepEqual(shownAt('12:00:00'), []);
  assert.deepEqual(noticeBanners(undefined, ['']), []);
});
