/** Turns the blocks of a page of `src/learner/pages` into those of the terminal's layout. */
import type { Action, Block } from '../../learner/pages/page.ts';
import { inline, join, line, type Line } from '../../platform/text/line.ts';
import { listText } from '../../platform/text/list.ts';
import { wrap, wrapLine } from '../../platform/text/wrap.ts';
import { frameBlock, optionLines, trialLines } from './pictures.ts';
import { textBlock, type Block as Drawn } from '../screen/layout.ts';
import { drawTakeaway } from '../screen/takeaway.ts';
import type { Viewport } from '../session/page.ts';
import type { WatchState } from '../session/state.ts';
import type { PlayedRun } from './played-run.ts';
import { dayTable } from './day-table.ts';

/** In a low window, a question has this many rows above its picture or table. */
const QUESTION_ROWS = 2;
/** A low window keeps this many items of a list, and leaves the others for scrolling. */
const MIN_ITEMS = 3;

interface Details {
  readonly title: string | undefined;
  readonly run: PlayedRun | undefined;
  /** The replica that the keys act on. */
  readonly replica: number;
  readonly fileNote: string;
  /** Plain mode has printed the page before. */
  readonly isRepeat: boolean;
}

export function drawBlocks(blocks: readonly Block[], details: Details, state: WatchState, viewport: Viewport): Drawn[] {
  const { title, run, isRepeat } = details;
  const drawn: Drawn[] = [];
  /** Consecutive lines are read from top to bottom, so they make one block. */
  let lines: Line[] = title !== undefined && viewport.plain && !isRepeat ? [line(title, 'bold')] : [];
  for (const block of blocks) {
    const parts = block.kind === 'run' ? run?.draw(state, viewport) : drawBlock(block, blocks, details, viewport);
    for (const part of parts ?? []) {
      if ('priority' in part) {
        drawn.push(textBlock(lines), part);
        lines = [];
      } else {
        lines.push(part);
      }
    }
  }
  return [...drawn, textBlock(lines)];
}

function drawBlock(block: Block, all: readonly Block[], details: Details, viewport: Viewport): (Line | Drawn)[] {
  const { columns, compact, plain } = viewport;
  const gap: Line[] = compact ? [] : [[]];
  switch (block.kind) {
    case 'question':
      return drawQuestion(block, all, details, viewport);
    case 'answer': {
      const answer = line(`  ${block.text}`, block.tone);
      if (plain) return block.tone === 'dim' ? [] : [answer];
      return compact ? overflowOf(block, all, columns) : [textBlock([[], answer, []])];
    }
    case 'text':
      if (block.tone === 'warning') return [...gap, line(` ${block.text}`, 'suspect'), ...gap];
      if (block.isExtra !== true) return [line(` ${block.text}`, block.tone)];
      return details.isRepeat || details.run?.stage === 'result' ? [] : [extra(line(` ${block.text}`, block.tone))];
    case 'footnote':
      return details.isRepeat ? [] : [{ priority: 'normal', lines: [line(` ${block.text}`, 'dim')] }];
    case 'list': {
      // A table's conclusion matters more than its earlier rows.
      const priority = all.some(({ kind }) => kind === 'days') ? 'essential' : 'high';
      return [{ priority, lines: block.items.map(itemLine), minRows: MIN_ITEMS }];
    }
    case 'points':
      return drawTakeaway(block.takeaway, columns);
    case 'choices':
      return [
        { priority: 'low', lines: [[]] },
        { priority: 'essential', lines: optionLines(block.choices, columns) },
      ];
    case 'offers':
      return offerLines(block.actions);
    case 'reading': {
      const reading = line(` Further reading: ${listText(block.documents.map(({ path }) => path))}`, 'dim');
      return block.isExtra === true ? [extra(...gap, reading)] : [reading];
    }
    case 'export':
      return [join(line(' To export it: '), line('node rumor take-home ../my-gossip', 'bold'))];
    case 'days':
      return [dayTable(block, viewport)];
    case 'settings':
      return [{ priority: 'normal', lines: [line(' To try another setting or size, open the menu (?).', 'dim')] }];
    case 'form':
      return menuLines([block.title]);
    case 'file':
      return [[], line(` ${block.note} ${details.fileNote}`, 'dim')];
    case 'trials':
      return [textBlock(trialLines(block.model, viewport))];
    case 'replicas': {
      const heading = line(` ${block.title}, replica ${details.replica}. Left and right select a replica.`);
      return [heading, frameBlock(block.frame, viewport, details.replica)];
    }
    default:
      return [];
  }
}

function extra(...lines: Line[]): Drawn {
  return { priority: 'normal', isExtra: true, lines };
}

function drawQuestion(
  { title, text, terms = '' }: Extract<Block, { kind: 'question' }>,
  all: readonly Block[],
  { run, isRepeat }: Details,
  { columns, compact, plain }: Viewport,
): (Line | Drawn)[] {
  const question = line(`  ${text}`, 'bold');
  if (all.some(({ kind }) => kind === 'choices')) {
    return [{ priority: 'normal', lines: [line(`  ${title}`, 'good')] }, question];
  }
  const played = all.find((block) => block.kind === 'run');
  if (played !== undefined) {
    if (run !== undefined && run.stage !== 'playing') return [];
    if (compact && played.playing !== undefined) return [line(`  ${played.playing}`, 'good')];
    const whole = plain ? [] : wrap(`  ${text}`, columns);
    // A longer question loses its introduction.
    const rows = compact && whole.length > QUESTION_ROWS ? [`  ${text.split(/(?<=\.) /).at(-1)}`] : whole;
    return [...rows.map((row) => line(row, 'good')), ...(compact ? [] : [line(`  ${played.caption}`)])];
  }
  const explained = terms === '' ? [question] : [question, line(`  ${terms}`)];
  if (plain) return isRepeat ? [] : explained;
  if (!compact) return [...explained, []];
  // The answer takes the question's place, and what follows stays where it is.
  const answer = all.find((block) => block.kind === 'answer');
  const isAnswered = answer !== undefined && answer.tone !== 'dim';
  const rows = wrapLine(
    isAnswered ? line(`  ${splitAnswer(answer.text, columns).head}`, answer.tone) : question,
    columns,
  );
  return rows.length < QUESTION_ROWS ? [...rows, []] : rows;
}

/** `head` has the first sentences, as many as fit in the question's place. */
function splitAnswer(text: string, columns: number): { readonly head: string; readonly tail: string } {
  const sentences = text.split(/(?<=\.) /);
  let count = sentences.length;
  while (count > 1 && wrap(`  ${sentences.slice(0, count).join(' ')}`, columns).length > QUESTION_ROWS) count--;
  return { head: sentences.slice(0, count).join(' '), tail: sentences.slice(count).join(' ') };
}

/** What a low window has no room for above its table: the end of the answer, and the question's terms. */
function overflowOf(
  { text, tone }: Extract<Block, { kind: 'answer' }>,
  all: readonly Block[],
  columns: number,
): Drawn[] {
  const tail = tone === 'dim' ? '' : splitAnswer(text, columns).tail;
  const terms = all.find((block) => block.kind === 'question')?.terms ?? '';
  const lines: Line[] = [];
  if (tail !== '') lines.push(line(` ${tail}`, tone));
  if (terms !== '') lines.push(line(` ${terms}`));
  return [{ priority: 'normal', lines }];
}

function itemLine(item: string): Line {
  const end = item.indexOf(':') + 1;
  return join(line(`  ${inline(item.slice(0, end))}`, 'bold'), line(inline(item.slice(end))));
}

export function pressEnter(label: string): string {
  return `Press enter to ${label[0]!.toLowerCase()}${label.slice(1)}.`;
}

/** Points out entries of the menu. */
export function menuLines(entries: readonly string[], indent = ' '): Line[] {
  const names = entries.map((entry) => `"${entry}"`);
  return names.length === 0 ? [] : [line(`${indent}In the menu (?): ${names.join(', ')}`, 'dim')];
}

function offerLines(actions: readonly Action[]): Line[] {
  const others = actions.filter(({ isPrimary }) => !isPrimary).map(({ label }) => label);
  const primary = actions
    .filter(({ isPrimary }) => isPrimary)
    .map(({ label }) => line(` ${pressEnter(label)}`, 'good'));
  return [...primary, ...menuLines(others)];
}
