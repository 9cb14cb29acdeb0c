import { expect, test } from 'vitest';
import { fileOf, STEPS } from '../../../src/course/content/steps.ts';
import { solutionsWith } from '../support/code-folder.ts';
import { mistakeSource } from '../support/variants.ts';
import { GREEN, openSession, tested } from './fake-session.ts';

async function pressW(step: number, edit: (solution: string) => string) {
  const watch = openSession({ step, code: solutionsWith(fileOf(STEPS[step - 1]!), edit) }).resize(80, 100);
  const searched = new Promise((done) => {
    watch.host.request.mockImplementation((task) => done(task(new AbortController().signal)));
  });
  watch.after(tested({ ...GREEN, step }), 'w');
  await searched;
  return watch.screen();
}

test('w finds a bug', async () => {
  const source = mistakeSource(STEPS[3]!, 'Judges by what it knew before the push');
  expect(await pressW(4, () => source)).toMatch(/round 2 .*\n(.*\n)+.*!! this is wrong/);
});

test('w reports how far it searched correct code', async () => {
  expect(await pressW(3, (text) => `${text}\n`)).toMatch(/No bug found in [\d,]+ states[^]*two at a time\./);
});
