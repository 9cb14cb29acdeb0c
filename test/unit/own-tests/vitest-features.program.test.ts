import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { hasOwnTests } from '../../../src/course/source/own-test-files.ts';
import { inCopyOfSteps } from '../../../src/course/source/workspace.ts';
import { checksum } from '../../../src/platform/fs/checksum.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { TestRunner } from '../../../src/runner/tests/runner.ts';
import { temporaryFolder } from '../support/code-folder.ts';

const STEP = ALL_STEPS[0]!;
const IMPORTS = "import { beforeAll, expect, test, vi } from 'vitest';\n";

test("a learner's tests are found and run as in any Vitest project", async () => {
  const files = {
    'timers.spec.ts': `${IMPORTS}
      import { selectPeers } from './select-peers.ts';
      import { answer } from './tests/helper.ts';
      vi.mock('./tests/helper.ts', () => ({ answer: 42 }));
      beforeAll(() => void vi.useFakeTimers());
      test('fake timers', () => expect(vi.isFakeTimers()).toBe(true));
      test('a mock', () => expect(answer).toBe(42));
      test('a TODO', () => selectPeers(0, [0, 1], 1, undefined));`,
    'tests/helper.ts': 'export const answer = 1;',
    'tests/deep/nested.test.mjs': `${IMPORTS} test('nested', () => expect(1).toBe(2));`,
    'tests/rejects.test.ts': `${IMPORTS} test('rejects', async () => {
      void Promise.reject(new Error('unhandled'));
      await new Promise(setImmediate);
    });`,
    'node_modules/other/ignored.test.js': 'throw 1;',
    '._timers.spec.ts': '\0',
    [STEP.file]: "export function selectPeers() { throw new Error('TODO step 01: pick the peers'); }",
  };
  const template = temporaryFolder();
  for (const [name, text] of Object.entries(files)) replaceFile(join(template, STEP.folder, name), text);
  async function run(code: string) {
    const runner = await TestRunner.open({ root: ROOT, code });
    return runner.runOwnTests(STEP).finally(() => runner.close());
  }
  const { tests } = await inCopyOfSteps(ROOT, [], run, template);
  expect(tests.map(({ title, state }) => `${title}: ${state}`)).toEqual([
    'nested: failed',
    'tests/rejects.test.ts: broken',
    'fake timers: passed',
    'a mock: passed',
    'a TODO: waiting',
  ]);
  expect(tests[1]!.message).toMatch(/^Error: unhandled/);
});

test.each(['generated/release-files.txt', 'edition/checksums.json'])(
  "the examples listed in %s are not the learner's tests, until one is changed or added",
  (list) => {
    const root = temporaryFolder();
    const examples = `steps/${STEP.folder}/examples.test.ts`;
    const sum = checksum(Buffer.from('examples\n'));
    const afterSaving = (name: string, text: string): boolean => {
      replaceFile(join(root, name), text);
      return hasOwnTests(root, 'steps', STEP);
    };
    replaceFile(
      join(root, list),
      list.endsWith('.json') ? JSON.stringify({ [examples]: sum }) : `${sum} ${examples}\n`,
    );
    expect(afterSaving(`steps/${fileOf(STEP)}`, 'code')).toBe(false);
    expect(afterSaving(examples, 'edited')).toBe(true);
    expect(afterSaving(examples, 'examples\r\n')).toBe(false);
    expect(afterSaving(`steps/${STEP.folder}/tests/mine.spec.ts`, '')).toBe(true);
  },
);
