import { expect, test } from 'vitest';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { solutionsWith } from '../../../../test/unit/support/code-folder.ts';
import { mistakeSource } from '../../../../test/unit/support/variants.ts';
import { entry, GREEN, openSession, tested } from '../../../../test/unit/watch/fake-session.ts';
import { ENTRIES } from '../../../../src/course/content/menu-entries.ts';
import { extension } from '../../watch/extension.ts';

async function search(step: number, edit: (solution: string) => string) {
  const code = solutionsWith(fileOf(STEPS[step - 1]!), edit);
  const watch = openSession({ step, code, extensions: [extension] }).resize(80, 100);
  const searched = new Promise((done) => {
    watch.host.request.mockImplementation((task) => done(task(new AbortController().signal)));
  });
  watch.after(tested({ ...GREEN, step }), entry(ENTRIES.counterexample));
  await searched;
  return watch.screen();
}

test('the search finds a bug', async () => {
  const source = mistakeSource(STEPS[3]!, 'Judges by what it knew before the push');
  expect(await search(4, () => source)).toMatch(/round 2 .*\n(.*\n)+.*!! this is wrong/);
});

test('the search reports how far it searched correct code', async () => {
  expect(await search(3, (text) => `${text}\n`)).toMatch(/No bug found in [\d,]+ states[^]*two at a time\./);
});
