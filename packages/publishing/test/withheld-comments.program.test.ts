import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Handout } from '../handout/handout.ts';
import { limitsOf } from '../handout/limits.ts';
import { startersToPublish } from '../edition/edition-files.ts';
import { fillGaps } from '../../../src/course/content/gaps.ts';
import { readText } from '../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { knownStarters, MANIFEST_FILE, MANIFEST_SCHEMA, type Manifest } from '../../../src/course/source/edition.ts';
import { withholdComments } from '../../../src/course/source/withheld-comments.ts';
import { refreshStarters } from '../../../src/update/starters/refresh-starters.ts';
import { update } from '../../../src/update/starters/update.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { temporaryFolder } from '../../../test/unit/support/code-folder.ts';

function publish(step: Step, hints: 'all' | 'none', previous?: Manifest): Manifest {
  const starters = startersToPublish(new Handout(ROOT, { ...limitsOf(ROOT), released: [], hints }), step, previous);
  return {
    schema: MANIFEST_SCHEMA,
    version: 1,
    released: 0,
    solutions: [],
    steps: { [step.folder]: { starters, tests: [], baseline: [] } },
  };
}

function editionWith(step: Step, hints: 'all' | 'none', source: string): string {
  const root = temporaryFolder();
  replaceFile(join(root, MANIFEST_FILE), JSON.stringify(publish(step, hints)));
  replaceFile(join(root, 'steps', fileOf(step)), source);
  return root;
}

test('only comments that the current starter lacks are withheld', () => {
  const withheld = withholdComments("/** a */\n// Kept.\nrun('// b'); // a", '// Kept.');
  expect(withheld).toBe("/** [withheld 1r9wi7g] */\n// Kept.\nrun('// b'); // [withheld 1r9wi7g]");
});

test('publishing again withholds or releases the comments, and adds no starter', () => {
  const step = ALL_STEPS[5]!;
  const [all, none] = [publish(step, 'all'), publish(step, 'none')];
  expect(none).not.toEqual(all);
  expect(publish(step, 'none', all)).toEqual(none);
  expect(publish(step, 'none', none)).toEqual(none);
  expect(publish(step, 'all', none)).toEqual(all);
});

test('older files update as if nothing were withheld', async () => {
  const step = ALL_STEPS[5]!;
  const name = `steps/${fileOf(step)}`;
  async function updated(hints: 'all' | 'none', source: string): Promise<string> {
    const root = editionWith(step, hints, source);
    await update(root, [step], new Date(0), async () => Infinity);
    return readText(root, name);
  }
  const [current, ...earlier] = knownStarters(ROOT, step);
  for (const starter of earlier.slice(0, 2)) {
    const root = editionWith(step, 'none', starter);
    refreshStarters(root);
    expect(readText(root, name)).toBe(current);

    const begun = fillGaps(starter, () => ['  return [];']);
    for (const source of [begun, begun.replace(/^ +\/\*\*[^]*?\*\/\n/m, '')]) {
      const result = await updated('none', source);
      expect(result).not.toBe(source);
      expect(result).toBe(await updated('all', source));
    }
  }
});
