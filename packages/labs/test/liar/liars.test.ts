import { expect, test } from 'vitest';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { mistakeOf } from '../../liar/liar-code.ts';
import { choicesOf, liarsOf } from '../../liar/liars.ts';
import { sideBySide } from '../../liar/side-by-side.ts';
import { textOf } from '../../../../src/platform/text/line.ts';
import { filmOf } from '../../../../test/unit/terminal-viewer/films.ts';
import { ROOT, rumorHere } from '../../../../test/unit/support/cli.ts';

const STEPS_WITH_LIARS = STEPS.filter((step) => liarsOf(step).length > 0);

test.each(STEPS_WITH_LIARS.map((step) => [step.folder, step] as const))(
  '%s: every liar makes a known mistake',
  (_name, step) => {
    for (const liar of liarsOf(step)) expect(mistakeOf(ROOT, step, liar).source).toContain('export ');
    const letters = liarsOf(step).map((liar) => choicesOf(step).find((choice) => choice.liar === liar)!.letter);
    expect(letters.toSorted()).toEqual(['a', 'b', 'c', 'd']);
  },
);

test('a correct answer shows the diff, and a wrong one suggests flags to try', async () => {
  const step = STEPS[3]!;
  const letter = choicesOf(step).find(({ liar }) => liar === liarsOf(step)[2])!.letter;
  const correct = await rumorHere(['liar', '4', '3', '--say', letter]);
  expect(correct.stdout).toContain('Correct. It tells the second sender');
  expect(correct.stdout).toMatch(/\n- .*\n\+ .*\n/);
  const wrong = await rumorHere(['liar', '4', '3', '--say', letter === 'a' ? 'b' : 'a']);
  expect(wrong.stdout).toContain('No, that describes a different liar');
  expect(wrong.stdout).toContain('node rumor liar 4 3 --nodes 1000 --k 1');
});

test('gives each non-ASCII value its own row, with its letters if the terminal can print them', () => {
  const recording = { ...filmOf('decay'), view: 'values' as const, values: ['ä', 'ö'] };
  const table = (unicode: boolean): string => sideBySide(recording, recording, unicode).map(textOf).join('\n');
  expect(table(true).match(/".*"/g)).toEqual(['"ä"', '"ö"']);
  expect(table(false).match(/".*"/g)).toEqual(['"?"', '"?"']);
});
