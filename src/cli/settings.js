// Plain JavaScript, with imports from Node alone: the tools that read these files have not been loaded yet.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Not package.json: with a conflict there, Node stops before any of our code runs. */
const SETTINGS = ['tsconfig.json', 'vitest.config.ts'];

/** One sentence if git has left a conflict in a file that the tools need to start. @param {string} root */
export function refuseSettings(root) {
  const textOf = (name) => (existsSync(join(root, name)) ? readFileSync(join(root, name), 'utf8') : '');
  const name = SETTINGS.find((each) => /^<{7} /m.test(textOf(each)));
  return name && `git has left a conflict in ${name}: keep one side of each <<<<<<< there, and delete the marks.`;
}
