// @ts-check
// Plain JavaScript: it is needed before TypeScript can be loaded, too.
import { stripVTControlCharacters } from 'node:util';

/** It goes on after the name of a file. */
export const CONFLICT =
  'has git merge conflict markers (<<<<<<<, =======, >>>>>>>): ' +
  'keep the lines you want, then delete the rest and the markers';

/** One sentence if `text` has the error of esbuild or Vite about git's marks in a file. @param {string} text */
export function tellTornFile(text) {
  const plain = stripVTControlCharacters(text);
  const ofVite = /Encountered diff marker\s+╭─\[ (.+):\d+ \]/.exec(plain);
  const [, place] = /^(.+:\d+):\d+: ERROR: .*"<<"/m.exec(plain) ?? ofVite ?? [];
  return place && `${place} ${CONFLICT}.`;
}
