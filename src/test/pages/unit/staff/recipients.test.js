import assert from 'node:assert/strict';
import { test } from 'node:test';
import { actionWithEffect } from '/staff/common/change-preview.js';
import { recipientsText, recipientText } from '/staff/common/recipients.js';

test('only the channels that reach somebody are named', () => {
  assert.equal(recipientsText({ mail_count: 2, push_only_count: 0, page_only_count: 0 }), '2 people get an email.');
  assert.equal(
    recipientsText({ push_only_count: 1, mail_off: true }),
    '1 person gets a push notification, but no email. Email is not set up.',
  );
  assert.equal(recipientText('Ada', { mail_count: 1 }), 'Ada gets an email.');
  assert.match(recipientText('Ada', { page_only_count: 1 }), /^Ada gets no email or push notification/);
});

test('a button promises to notify people only if somebody gets a message', () => {
  const label = (recipients) => actionWithEffect('Save', { offer_count: 1, recipients });
  assert.deepEqual([{ mail_count: 1 }, { page_only_count: 1 }, undefined].map(label), [
    'Save and notify people',
    'Save',
    'Save',
  ]);
});
