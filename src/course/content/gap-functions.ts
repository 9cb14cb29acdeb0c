/** The functions that contain a step's gaps, and the order in which to write them. */
import { memoize } from '../../platform/text/memoize.ts';
import { classifyTodo } from '../../host/failure/failure.ts';
import { bodiesOf, bodyAround } from './code-outline.ts';
import { gapsIn, lineAt, type Gap } from './gaps.ts';
import { findStep } from './course-steps.ts';
import { blankText, withoutComments } from './without-comments.ts';

const BONUS = 'Bonus task';

/** A gap, with the name and the doc comment of the function that contains it. */
type NamedGap = Gap & { readonly name: string; readonly about: string };

export const namedGaps = memoize((source: string): readonly NamedGap[] => {
  const lines = source.split(/\r?\n/);
  const code = blankText(lines.join('\n'));
  return gapsIn(source).map((gap) => {
    const body = bodyAround(code, lines.slice(0, gap.from - 1).join('\n').length);
    return { ...gap, name: body?.name ?? '', about: body ? commentAbove(lines, lineAt(code, body.header) - 1) : '' };
  });
});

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
  return namedGaps(code).map(({ name }) => name);
}

/** A function or method with its header, even if the gap's markers were deleted. */
export function findFunction(source: string, name: string): { line: number; text: string } | undefined {
  const code = blankText(source);
  const [body] = bodiesOf(code, name);
  if (body === undefined) return undefined;
  const closingBrace = code.indexOf('}', body.end);
  return { line: lineAt(code, body.header), text: source.slice(body.header, closingBrace + 1) };
}

/** Whether the file describes a bonus task. The reference solves those, but not the ones that only a lesson has. */
export function hasBonusTasks(code: string): boolean {
  return code.includes(BONUS);
}

/** The functions whose gap uses a setting or a helper that only the bonus task names. */
export function gapsWithBonusCode(code: string): string[] {
  const namesIn = (text: string): string[] => text.match(/\w+(?=`)/g) ?? [];
  return namedGaps(code).flatMap(({ name, about, lines }) => {
    const [task = '', inComment = ''] = about.split(BONUS);
    // A bonus task that spans several gaps has a comment of its own, with a list item for each.
    const inList = new RegExp(`^ \\* - \`${name}\`: (.*)`, 'm').exec(code)?.[1] ?? '';
    const [required, bonus] = [namesIn(task), namesIn(inComment + inList)];
    const used = new Set(withoutComments(lines.join('\n')).match(/\w+/g));
    return bonus.some((each) => used.has(each) && !required.includes(each)) ? [name] : [];
  });
}

export function inWritingOrder<T extends { readonly name: string; readonly todo: string }>(open: readonly T[]): T[] {
  const number = classifyTodo(open[0]?.todo ?? '')?.step;
  const order = findStep(number ?? 0)?.gapOrder ?? [];
  const rank = ({ name }: T): number => (order.includes(name) ? order.indexOf(name) : order.length);
  return open.toSorted((a, b) => rank(a) - rank(b));
}
