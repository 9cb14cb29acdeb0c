import { join } from 'node:path';
import { expect, test } from 'vitest';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { checkStepImports } from '../../verify/step-imports.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

const IMPORTS = [
  '../../src/gossip/types.ts',
  '../02-push/push.ts',
  './helper.ts',
  '../04-rumor-decay/rumor-decay.ts',
  '../../src/sim/network.ts',
  'node:fs',
];

test.each([
  [true, ['steps', 'solutions']],
  [false, ['solutions']],
])('a step may import only the types, its helpers and earlier steps (steps/ is checked: %s)', (inSteps, checked) => {
  const root = temporaryFolder();
  const source = IMPORTS.map((path) => `import '${path}';\n`).join('');
  for (const top of ['steps', 'solutions']) replaceFile(join(root, top, '03-merge', 'merge.ts'), source);

  expect(checkStepImports(root, STEPS[2]!, inSteps).map(({ where }) => where)).toEqual(
    checked.flatMap((top) => [4, 5, 6].map((line) => `${top}/03-merge/merge.ts:${line}`)),
  );
});
