import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { slashed } from '../../../../src/platform/fs/slashed.ts';
import { codeFrom } from '../../../../src/runner/tests/code-plugin.ts';
import { ROOT } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

test.each(['./helper.ts', './helper', './helper.js'])('an import of %s finds helper.ts, as in the grader', (source) => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'helper.ts'), '');
  const resolveId = codeFrom(ROOT, folder).resolveId as (source: string, importer: string) => string;
  expect(resolveId(source, join(folder, 'push.ts'))).toBe(slashed(join(folder, 'helper.ts')));
});
