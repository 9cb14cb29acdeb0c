/** Identifies the code behind a result, in the same way in both editions. Comments and spacing do not count. */
import { ALL_STEPS, dependenciesOf } from '../../../course/content/course-steps.ts';
import type { Step } from '../../../course/content/step.ts';
import { withoutComments } from '../../../course/content/without-comments.ts';
import { fnvHash } from '../../../platform/text/fnv-hash.ts';
import { pathOf } from './record.ts';

/** `files` has the sources by path. A helper counts if a file that counts mentions its name. */
export function codeIdOf(step: Step, files: Readonly<Record<string, string | undefined>>): string {
  const sourceOf = (path: string): string => withoutComments(files[path] ?? '').replaceAll(/\s+/g, '');
  const helpers = new Set(Object.keys(files).sort());
  for (const each of ALL_STEPS) helpers.delete(pathOf(each));
  const sources = [...dependenciesOf(step), step].map(pathOf).map(sourceOf);
  for (const source of sources) {
    for (const path of helpers) {
      const name = path.replace(/(\/index)?\.\w+$/, '').replace(/.*\//, '');
      if (!source.includes(`/${name}`)) continue;
      helpers.delete(path);
      sources.push(sourceOf(path));
    }
  }
  return fnvHash(sources.join('\0'));
}
