import assert from 'node:assert/strict';
import { test } from 'node:test';
import { linkedText } from '/shared/ui/linked-text.js';

/** Returns the text with each link's target in braces. */
const marked = (text) =>
  linkedText(text)
    .map((part) => (typeof part === 'string' ? part : `{${part.values[0]}}${part.values[2]}`))
    .join('');

test('an address is a link without the punctuation around it', () => {
  for (const expected of [
    'See {https://status.uni.example/}',
    '{http://a.example/?x=1&y=2#z}, or {HTTPS://b.example}!',
    'Help ({https://a.example/help}).',
    '{https://a.example/Lift_(north)}...',
    '„{https://a.example/büro}“ and "{https://a.example}" and <{https://a.example}>',
    '详见{https://a.example/x}。或{https://a.example/y}了解',
    '{https://a.example/}\u202efdp.exe',
  ]) {
    assert.equal(marked(expected.replace(/[{}]/g, '')), expected);
  }
});

test('other schemes, broken addresses and markup stay text', () => {
  for (const text of ['javascript:alert(1)', 'ftp://a.example', 'Type https://.', 'https://[', '<a href=x>y</a>', '']) {
    assert.equal(marked(text), text);
  }
});
