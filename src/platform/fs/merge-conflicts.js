// @ts-check
// Plain JavaScript: it is needed before TypeScript can be loaded, too.
import { stripVTControlCharacters } from 'node:util';

/** The error message, to follow a file name. */
export const CONFLICT =
  'has git merge conflict markers (<<<<<<<, =======, >>>>>>>): ' +
  'keep the lines you want, then delete the rest and the markers';

/** Returns a message if `text` is an esbuild or Vite error caused by Git conflict markers. @param {string} text */
export function describeConflictError(text) {
  const plain = stripVTControlCharacters(text);
  const viteMatch = /Encountered diff marker\s+╭─\[ (.+):\d+ \]/.exec(plain);
  const [, place] = /^(.+:\d+):\d+: ERROR: .*"<<"/m.exec(plain) ?? viteMatch ?? [];
  return place && `${place} ${CONFLICT}.`;
}
