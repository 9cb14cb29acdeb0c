import { join, resolve, sep } from 'node:path';
import type { Plugin } from 'vite';
import { isFile } from './imported-files.ts';
import { fileOf, STEPS } from '../content/steps.ts';
import { stepUnreadable, whyUnreadable } from './unreadable.ts';

/** Says why a file in `steps/` cannot be run, before Vite calls it "binary" or shows its parser's error. */
export function readableSteps(root: string): Plugin {
  const folder = join(root, 'steps');
  return {
    name: 'rumor-has-it:readable',
    enforce: 'pre',
    load(id) {
      const file = resolve(id);
      if (!file.startsWith(folder + sep)) return null;
      const step = STEPS.find((each) => join(folder, fileOf(each)) === file);
      const sentence = step === undefined ? helperUnreadable(folder, file) : stepUnreadable(folder, step);
      // A stack would only point at this line.
      if (sentence !== undefined) throw Object.assign(new Error(sentence), { stack: '' });
      return null;
    },
  };
}

function helperUnreadable(folder: string, file: string): string | undefined {
  const why = isFile(file) ? whyUnreadable(file) : undefined;
  return why && `${file.slice(folder.length + 1)} ${why}`;
}
