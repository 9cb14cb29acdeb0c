import { line, type Line } from '../../terminal/line.ts';
import { wrap } from '../../terminal/wrap.ts';

/** Below this width, the keys stand in one column. */
const TWO_COLUMNS = 80;

const KEYS = [
  ['h', 'show a hint or solution notes', 'v', 'view the run: rewind, kill a node'],
  ['t', 'list all tests and bonus tasks', 'd', 'compare with the reference solution'],
  ['n', 'open the next step in your editor', 'l', 'list the steps and jump to one'],
  ['r', 'rerun the tests', 'c', 'catch up using the solutions'],
  ['x', 'reset this step to the starter', 'p', 'show the "Guess first" question'],
  ['w', 'search for a counterexample', 'q', 'go back or quit (Ctrl-C always quits)'],
] as const;

/** Without a screen there is nothing to step through; and a page is read once, not closed. */
const VIEW_IN_PLAIN = 'print the failing run, or the standard run, round by round';

/** What the keys do, and that nothing is lost. `plain`: where text is only appended. */
export function helpLines(columns: number, plain: boolean): Line[] {
  const width = Math.min(columns, 76);
  const text = (sentence: string): string[] => wrap(`  ${sentence}`, width);
  return [
    ...text('Save the file to run its tests and watch a simulation of your code.'),
    '',
    ...(columns < TWO_COLUMNS || plain ? oneColumn(columns, plain) : twoColumns()),
    '',
    ...text('Catch-up and reset back up your files to .workshop/backups first. Run `node rumor undo` to restore the latest backup.'),
    ...(plain ? [] : ['', ...text('Close a page with esc or the same key. Scroll with space or the arrows.')]),
  ].map((each) => line(each));
}

function oneColumn(columns: number, plain: boolean): string[] {
  const all = [...KEYS.map(([key, what]) => [key, what]), ...KEYS.map(([, , key, what]) => [key, plain && key === 'v' ? VIEW_IN_PLAIN : what])];
  return all.flatMap(([key, what]) => wrap(`  ${key}  ${what}`, columns));
}

function twoColumns(): string[] {
  return KEYS.map(([a, left, b, right]) => `  ${a}  ${left.padEnd(35)}${b}  ${right}`);
}
