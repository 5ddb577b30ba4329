import { expect, it } from 'vitest';
import { shorten, wrap } from '../../src/scene/typesetting';

it('breaks a line after the dot of a name, and not after that of a number', () => {
  const fits = (line: string) => line.length <= 11;
  expect(wrap('/data/1: 5.4 MB', fits)).toEqual(['/data/1:', '5.4 MB']);
  expect(wrap('only 500 KB/s', fits)).toEqual(['only', '500 KB/s']);
  expect(wrap('orders.placed', fits)).toEqual(['orders.', 'placed']);
});

it.each([
  ['order-service', 10, '…service'],
  ['producer-acks-all', 12, 'producer…all'],
  ['orders.placed-0', 10, '…placed-0'],
  ['ord-1044', 6, '…1044'],
  ['ord-1044', 4, '…044'],
  ['customer-account-000017-eu', 9, 'cus…17-eu'],
  ['warehouse', 6, 'wa…use'],
])('shortens %s to %i characters by whole words if it can, and keeps its number', (name, length, short) => {
  expect(shorten(name, (text) => text.length <= length)).toBe(short);
});
