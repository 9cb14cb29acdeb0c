import { expect, test } from 'vitest';
import { AddressBook } from '../../../src/wire/address-book.ts';

test('after a move, nothing goes to the old address, not even for a node that was never heard', () => {
  const book = new AddressBook();
  book.stated(5, '127.0.0.5:7', 1);
  book.moved(['127.0.0.5'], '127.0.0.77');
  book.stated(5, '127.0.0.5:7', 1);
  expect(book.find(5)).toEqual(['127.0.0.77:7']);
});
