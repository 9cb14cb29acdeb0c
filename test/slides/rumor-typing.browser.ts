import { expect, test } from 'vitest';
import { RumorTyping } from '../../slides/stage/rumor-typing.ts';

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
  ['lunch at 12', 'Lunch at 12', ''],
  ['12', '', '12'],
])('%s is the rumor "%s", and the hands "%s"', (keys, ...expected) => {
  expect(type(keys)).toEqual(expected);
});
