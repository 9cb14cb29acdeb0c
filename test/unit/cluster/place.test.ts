import { expect, test } from 'vitest';
import { rumorHere } from '../support/cli.ts';

test.each([
  [['--join', 'here'], '--join here: expected HOST:PORT, for example 192.168.1.5:7946 or [::1]:7946'],
  [['--join', '127.0.0.1:70000', '--secret', 'x'], '--join 127.0.0.1:70000: expected'],
  [['--join', '127.0.0.1:7946'], '--join needs --secret'],
  [['--join', '127.0.1:7946', '--secret', 'a'], '--join 127.0.1:7946: expected'],
  [['--host', '127.0.1'], '--host 127.0.1: expected'],
  [['--open', '--secret', ''], '--secret is empty'],
  [['--hex', '--secret', 'abc'], 'with --hex, "abc" must be pairs'],
])('a place that makes no sense is refused in a sentence: %j', async (flags, sentence) => {
  const { code, stderr, stdout } = await rumorHere(['cluster', ...flags]);
  expect([code, stdout]).toEqual([2, '']);
  expect(stderr).toContain(sentence);
});
