/** Recognizes an answer that was pasted with its function's header or a Markdown fence, and says what to delete. */
import { bodiesOf, mentions, parametersOf, type Body } from './code-outline.ts';
import { readGaps, type GapState } from './gap-state.ts';
import { gapsIn, lineAt } from './gaps.ts';
import { blankComments, blankText } from './without-comments.ts';

export interface PastedCode {
  readonly message: string;
  readonly line: number;
  /** A second function beside the gap need not be why a test fails. */
  readonly isInGap: boolean;
}

const FENCE = /^\s*(?:`{3,}|~{3,})\w*\s*$/;
const MAX_LINES_NAMED = 12;

export function findPastedCode(source: string, given: string): PastedCode | undefined {
  const code = blankText(source);
  const fences = blankComments(source)
    .split('\n')
    .flatMap((text, index) => (FENCE.test(text) ? index + 1 : []));
  for (const gap of readGaps(source, given)) {
    const bodies = bodiesOf(code, gap.name);
    if (bodies.length !== 2 || bodiesOf(blankText(given), gap.name).length !== 1) continue;
    const marker = gapsIn(source).find(({ task }) => task === gap.task)?.from ?? 0;
    const original = bodies.findLast(({ header }) => lineAt(code, header) < marker) ?? bodies[0]!;
    const pasted = describeCopy(
      code,
      gap,
      original,
      bodies.find((body) => body !== original)!,
      fences,
    );
    if (pasted !== undefined) return pasted;
  }
  if (fences.length === 0) return undefined;
  return {
    message: `A Markdown fence is not TypeScript. Delete ${nameLines(fences)}.`,
    line: fences[0]!,
    isInGap: true,
  };
}

/** Undefined if the second function may be a helper with the same name. */
function describeCopy(
  code: string,
  { name, todo }: GapState,
  original: Body,
  copy: Body,
  fences: readonly number[],
): PastedCode | undefined {
  const isInGap = copy.header > original.start && copy.header < original.end;
  const around = code.slice(original.start, copy.header) + code.slice(copy.end, original.end);
  const areTopLevel = [original, copy].every(({ header }) => /\S/.test(code[header]!));
  if (isInGap ? mentions(around, name) > 0 : todo === undefined && !areTopLevel) return undefined;

  const [line, opening, closing] = [lineAt(code, copy.header), lineAt(code, copy.start), lineAt(code, copy.end)];
  const originalLine = lineAt(code, original.header);
  const header = Array.from({ length: opening - line + 1 }, (_, index) => line + index);
  const hasOwnLines = /^ *\r?\n[^]*\n\s*$/.test(code.slice(copy.start, copy.end));
  const extra = [...fences, ...(hasOwnLines ? [...header, closing] : []), ...(todo ? [todo.line] : [])];
  const parameters = (body: Body): string => String(parametersOf(code, body).match(/(?<=[(,]\s*)\w+(?=\s*[:,)?=])/g));
  const sentences = [
    `Line ${line} declares ${name} a second time, but the gap takes only its body.`,
    hasOwnLines ? [] : 'Keep only the code between its braces.',
    extra.length === 0 ? [] : `Delete ${nameLines(extra)}.`,
    isInGap ? [] : `Then move the body into the gap of the other ${name}${todo ? '' : ', in place of the code there'}.`,
    parameters(copy) === parameters(original) ? [] : `Use the parameter names of line ${originalLine}.`,
  ];
  return { message: sentences.flat().join(' '), line, isInGap };
}

function nameLines(lines: readonly number[]): string {
  const sorted = lines.toSorted((a, b) => a - b).slice(0, MAX_LINES_NAMED);
  return sorted.length === 1 ? `line ${sorted[0]}` : `lines ${sorted.slice(0, -1).join(', ')} and ${sorted.at(-1)}`;
}
