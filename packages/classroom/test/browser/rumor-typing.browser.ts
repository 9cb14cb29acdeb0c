import { expect, test } from 'vitest';
import { RumorTyping } from '../../player/stage/rumor-typing.ts';

/** Returns the rumor, and the keys that were left for the deck. */
function type(keys: string): [string, string] {
  const field = { value: '', blur() {}, focus() {} };
  const typing = new RumorTyping((words) => (field.value = words));
  const isForDeck = (key: string): boolean =>
    !typing.press({ key, keyCode: key.toUpperCase().charCodeAt(0) }, field as never);
  const left = keys.split('').filter(isForDeck);
  return [field.value, left.join('')];
}

test.each([
  ['pizza112', 'Pizza', '112'],
  ['pi1zza is here 2', 'Pizza is here ', '12'],
  ['12', '', '12'],
])('%s is the rumor "%s", and the hands "%s"', (keys, ...expected) => {
  expect(type(keys)).toEqual(expected);
});

test('after a click on the field, digits are text', () => {
  const field = { value: '', blur() {}, focus() {}, onpointerdown() {} };
  const typing = new RumorTyping((words) => (field.value = words));
  typing.press({ key: 's', keyCode: 83 }, field as never);
  const digit = { key: '3', keyCode: 51, target: field as never };
  expect(typing.press(digit, field as never)).toBe(false);
  field.onpointerdown();
  expect(typing.press(digit, field as never)).toBe(true);
});
