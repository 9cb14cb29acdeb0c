import { test } from 'vitest';
import { expectRefusal } from '../../../test/unit/support/cli.ts';

test.each([
  [['slides', 'pdf', '--path', 'week'], '--path week: expected one of 90, half, day, all, talk'],
  [['slides', 'build', '--path', 'day'], '--path applies only to slides pdf; in a browser, add ?path=day to the URL'],
  [['room', '127.0.0.1'], 'missing the secret after the address'],
  [['room', '127.0.0.1:0', 'a-b-c'], '127.0.0.1:0 is not a valid address; use the code on the projector'],
  [
    ['room', '127.0.0.1', 'a-b-c', '--name', 'x'.repeat(21)],
    '--name: that name is too long; the limit is 20 characters',
  ],
])('rumor %j is refused with one sentence', (args, sentence) => expectRefusal(args, sentence));
