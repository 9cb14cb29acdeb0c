import { expect, test } from 'vitest';
import { jsonIn } from '../../../../src/course/source/read-json.ts';

const TEXT = '{\n "a": "größer"\n}';

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16', Buffer.from(`\ufeff${TEXT}`, 'utf16le')],
  ['UTF-16 without a byte order mark', Buffer.from(TEXT, 'utf16le')],
  ['big-endian UTF-16', Buffer.from(TEXT, 'utf16le').swap16()],
  ['Latin-1', Buffer.from(TEXT, 'latin1')],
])('JSON in %s is read', (_encoding, bytes) => {
  expect(jsonIn(bytes, 'x')).toEqual({ a: 'größer' });
});

test.each([
  ['a trailing comma', '{\n"a": 1,\n}', 'x.json, line 2: JSON does not support trailing commas'],
  ['a comment', '{\n// mine\n}', 'x.json, line 2: JSON does not support comments'],
  [
    'a trailing comma after a string with curly quotes',
    '{"a": "“b”",}',
    'x.json, line 1: JSON does not support trailing commas',
  ],
  ['a comment with # in line 1', '{ # mine\n}', 'x.json, line 1: JSON does not support comments'],
  ['a comment with #', '{\n"a": 1 # it’s small\n}', 'x.json, line 2: JSON does not support comments'],
  ['curly quotes', '{\n“a”: 1 }', 'x.json, line 2: JSON requires straight quotes ("), not curly ones'],
  ['a non-breaking space', '{\n\u00a0"a": 1 }', 'x.json, line 2: found a special space character'],
  ['an empty file', '\ufeff\n', 'x.json: the file is empty'],
  ['an error in a file with CR line endings', '{\r"a": 1,\r}', 'x.json, line 2: JSON does not support'],
  ['content that is not JSON', 'nodes: 5', 'x.json: the file is not valid JSON at line 1'],
  ['a conflict marker after line 1', '{\n<<<<<<< HEAD\n}', 'the markers, starting at line 2'],
  ['a leftover conflict marker', '{\n=======\n}', 'the markers, starting at line 2'],
  ['curly quotes between straight ones', '{"a”: “b", "c": 1}', 'not curly ones'],
  ['Git conflict markers', '<<<<<<< HEAD\n{}\n=======\n[]\n>>>>>>> mine\n', 'x.json has git merge conflict markers'],
])('reports a specific error for %s', (_what, text, sentence) => {
  expect(() => jsonIn(Buffer.from(text), 'x.json')).toThrow(sentence);
});

test('a file with two byte order marks is read', () => {
  expect(jsonIn(Buffer.from('\uFEFF\uFEFF{"a": 1}'), 'x.json')).toEqual({ a: 1 });
});
