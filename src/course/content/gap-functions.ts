/** The functions that contain a step's gaps, and the order in which to write them. */
import { classifyTodo } from '../../host/failure/failure.ts';
import { gapsIn, type Gap } from './gaps.ts';
import { ALL_STEPS } from './steps.ts';
import { withoutComments } from './without-comments.ts';

const FUNCTION = /^\s*(?:(?:export|private|async|const|function) )*(\w+)\b.*[({]/;
const BONUS = 'Bonus task';
const CONTROL = /^(?:if|for|while|switch|return)$/;

/** The name and doc comment of the function that contains a gap. */
export function functionAround(lines: readonly string[], { from, indent }: Gap): { name: string; about: string } {
  for (let at = from - 2; at >= 0; at--) {
    // A statement above the gap can look like a function.
    if (at < from - 2 && lines[at]!.startsWith(indent) && !lines[at]!.trimEnd().endsWith('{') && indent !== '')
      continue;
    const name = FUNCTION.exec(lines[at]!)?.[1];
    if (name !== undefined && !CONTROL.test(name)) return { name, about: commentAbove(lines, at) };
  }
  return { name: '', about: '' };
}

function commentAbove(lines: readonly string[], at: number): string {
  const end = at - 1;
  if (!lines[end]?.trimEnd().endsWith('*/')) return '';
  let start = end;
  while (start > 0 && !lines[start]!.trimStart().startsWith('/**')) start--;
  return lines
    .slice(start, at)
    .map((text) => text.replace(/^\s*(?:\/\*\*|\*(?!\/))? ?/, '').replace(/ ?\*\/\s*$/, ''))
    .join('\n')
    .trim();
}

/** The functions with a gap, in the order of the file. */
export function gapNames(code: string): string[] {
  const lines = code.split(/\r?\n/);
  return gapsIn(code).map((gap) => functionAround(lines, gap).name);
}

/** Whether a gap's comment has a bonus task. The reference solves those, but not the ones that only a lesson has. */
export function hasBonusTasks(code: string): boolean {
  return code.includes(BONUS);
}

/** The functions whose gap uses a setting or a helper that its comment names only for the bonus task. */
export function gapsWithBonusCode(code: string): string[] {
  const lines = code.split(/\r?\n/);
  const namesIn = (text: string): string[] => text.match(/\w+(?=`)/g) ?? [];
  return gapsIn(code).flatMap((gap) => {
    const { name, about } = functionAround(lines, gap);
    const [required = [], bonus = []] = about.split(BONUS).map(namesIn);
    const used = new Set(withoutComments(gap.lines.join('\n')).match(/\w+/g));
    return bonus.some((each) => used.has(each) && !required.includes(each)) ? [name] : [];
  });
}

export function inWritingOrder<T extends { readonly name: string; readonly todo: string }>(open: readonly T[]): T[] {
  const number = classifyTodo(open[0]?.todo ?? '')?.step;
  const order = ALL_STEPS.find((step) => step.number === number)?.gapOrder ?? [];
  const rank = ({ name }: T): number => (order.includes(name) ? order.indexOf(name) : order.length);
  return open.toSorted((a, b) => rank(a) - rank(b));
}
