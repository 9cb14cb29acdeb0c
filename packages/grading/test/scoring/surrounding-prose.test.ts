import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { styledSolution } from '../../../../src/course/content/variants.ts';
import { compileAll } from '../../sandbox/compile.ts';
import { withoutProse } from '../../scoring/surrounding-prose.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';

const FILE = fileOf(ALL_STEPS[2]!);
const CODE = styledSolution(ROOT, ALL_STEPS[2]!, 'unusual')!.trim();
const HEADLESS = CODE.slice(CODE.indexOf('import '));
const HALF_TYPED = CODE.replace('return ', 'for (const ');

/** `code` takes the place of CODE in the message. A file that has a record comes from a whole checkout. */
async function outcomeOf(message: string, code = CODE, fields = {}): Promise<string> {
  const text = message.replace('CODE', () => code);
  const files = new Map([[FILE, text]]);
  const result = await withoutProse({ name: 'ann', path: 'ann', files, ...fields }, await compileAll(files));
  const graded = result.files.get(FILE);
  if (graded === undefined) return 'unclear';
  if (result.garbled) return 'garbled';
  if (graded === text) return 'unchanged';
  return graded.trim() === code ? 'trimmed' : graded;
}

test.each([
  ['CODE', 'unchanged'],
  ['Is this right?\nCODE\nThank you', 'trimmed'],
  ['Is this right? ```CODE```', 'trimmed'],
  ['Hi\nCODE', 'trimmed'],
  ['my code CODE', 'trimmed'],
  ['CODE\nThanks', 'trimmed'],
  ['CODE\nAnn(s123)', 'trimmed'],
  ['CODE\nfanout = 3 works for me', 'trimmed'],
  ['CODE\nIt prints:\n  { key: 1 }\n', 'trimmed'],
  ['CODE\nWhy not\nconst x = 1;', 'unclear'],
  ['CODE\nconsole.log(1);', 'unchanged'],
  ['CODE\nglobalThis\n.debug = true', 'unchanged'],
  ['globalThis\n.debug = true\nCODE', 'unchanged'],
  ['Hi\nconst limit = 3;\nCODE', 'kept'],
  ['CODE\n}', 'garbled'],
  ['CODE\nfunction helper(', 'garbled'],
  ['<<<<<<< HEAD\nCODE', 'unchanged'],
])('the message %j is %s', async (message, outcome) => {
  expect(await outcomeOf(message)).toEqual(outcome === 'kept' ? `\nconst limit = 3;\n${CODE}` : outcome);
});

test.each([
  ['no header', 'Here it is: CODE\nThanks, Ann', HEADLESS, 'trimmed'],
  ['no header, and prose below a comment', '// merge.ts\nHi there\nCODE', HEADLESS, 'unclear'],
  ['no semicolons', 'CODE\nThanks', `${CODE}\nconst limit = 3`, 'trimmed'],
  ['a statement that continues', 'CODE\n+ limit', `${CODE}\nconst limit = 3`, 'unchanged'],
  ['a half-typed gap', 'CODE', HALF_TYPED, 'unchanged'],
  ['a half-typed gap in a message', 'Hi,\n\nCODE\nThanks for any help\nAnn', HALF_TYPED, 'trimmed'],
  ['quotation marks', 'Ann wrote:\nCODE', CODE.replace(/^/gm, '> '), 'unclear'],
  ['a missing brace', 'CODE', CODE.slice(0, CODE.lastIndexOf('}')), 'garbled'],
  ['a misspelled keyword', 'CODE', CODE.replace('export const merge', 'exprot const merge'), 'garbled'],
  ['prose between its functions', 'CODE', CODE.replace('export const merge', 'now the hard part\n$&'), 'garbled'],
  ['a damaged header', 'CODE', CODE.slice(3), 'garbled'],
  ['wrapped lines', 'CODE', CODE.replace(/^(?=.{73})(.{1,72}) /gm, '$1\n'), 'garbled'],
  ['zero-width spaces', 'CODE', CODE.replace(/[{}]/g, '$&\u200b'), 'garbled'],
  [
    'a helper in Java',
    'CODE\nstatic boolean wins()\n{\n  return true;\n}',
    CODE.replace('return ', '$&wins() && '),
    'garbled',
  ],
  ['a helper in Python', 'CODE\ndef wins():\n  return True', CODE.replace('return ', '$&wins() && '), 'garbled'],
])('a file with %s is told from its message', async (_, message, code, outcome) => {
  expect(await outcomeOf(message, code)).toBe(outcome);
});

test("a syntax error in a checkout is the learner's own, because no mail program has touched it", async () => {
  expect(await outcomeOf('CODE\n}', CODE, { record: new Map() })).toBe('unchanged');
});
