import { expect, test } from 'vitest';
import { neededInsteadOf } from '../../../src/cli/bootstrap/node-version.js';
import { readText } from '../../../src/course/content/material.ts';
import { ROOT } from '../support/cli.ts';

/** Understands the two forms that package.json uses: `^20.19` and `>=24`. */
function satisfies(range: string, major: number, minor: number) {
  const [firstMajor = 0, firstMinor = 0] = range.match(/\d+/g)!.map(Number);
  if (major === firstMajor) return minor >= firstMinor;
  return range.startsWith('>=') && major > firstMajor;
}

test('engines allows exactly the Node versions that the launcher accepts', () => {
  const ranges: string[] = JSON.parse(readText(ROOT, 'package.json')).engines.node.split(' || ');
  for (let major = 18; major <= 27; major++) {
    for (let minor = 0; minor <= 25; minor++) {
      const version = `${major}.${minor}.0`;
      const isAllowed = ranges.some((range) => satisfies(range, major, minor));
      expect(neededInsteadOf(version) === undefined, version).toBe(isAllowed);
    }
  }
});
