import { join, resolve, sep } from 'node:path';
import type { Plugin } from 'vite';
import { isFile } from './imported-files.ts';
import { ALL_STEPS } from '../content/course-steps.ts';
import { fileOf } from '../content/step.ts';
import { diagnose, diagnoseStep } from './diagnose.ts';
import { describeDiagnosis } from './diagnosis.ts';

/** Says why a file in `steps/` cannot be run, before Vite calls it "binary" or shows its parser's error. */
export function readableSteps(root: string): Plugin {
  const folder = join(root, 'steps');
  return {
    name: 'rumor-has-it:readable',
    enforce: 'pre',
    load(id) {
      const file = resolve(id);
      if (!file.startsWith(folder + sep)) return null;
      const step = ALL_STEPS.find((each) => join(folder, fileOf(each)) === file);
      if (step === undefined && !isFile(file)) return null;
      const diagnosis = step === undefined ? diagnose(file) : diagnoseStep(folder, step);
      if (diagnosis === undefined) return null;
      const name = step === undefined ? file.slice(folder.length + 1) : fileOf(step);
      // A stack would only point at this line.
      throw Object.assign(new Error(describeDiagnosis(diagnosis, name)), { stack: '' });
    },
  };
}
