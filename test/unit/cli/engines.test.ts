import { expect, test } from 'vitest';
import { readText } from '../../../src/course/content/material.ts';
import { ROOT } from '../support/cli.ts';

test('engines allows exactly the Node versions that the launcher accepts', () => {
  const [, oldest] = /OLDEST_NODE = (\d+);/.exec(readText(ROOT, 'rumor.js'))!;
  expect(JSON.parse(readText(ROOT, 'package.json')).engines.node).toBe(`>=${oldest}`);
});
