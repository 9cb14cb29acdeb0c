/** Draws one recorded event of the learner's node: what reached it, and what it sent to whom. */
import type { Detail, FailingEvent, MessageEnd } from '../../recording/events/history.ts';
import { ascii, cut, cutMark, fit, join, line, widthOf, type Line, type Size } from '../../terminal/line.ts';
import { lostSymbol } from '../panels/glyphs.ts';

/** More rows of messages would hide the rest. */
const MAX_ARROWS = 3;
const MAX_PEERS = 5;
const ROWS_FOR_CHANGES = 3;

export function nodeName(name: string): Line {
  return line(`[${name}]`, 'bold');
}

export function arrow(label: string, unicode: boolean, isLost = false): Line {
  const shaft = unicode ? '⠒⠒' : '--';
  const head = isLost ? lostSymbol(unicode).text : unicode ? '▸' : '>';
  return line(` ${shaft} ${ascii(label)} ${shaft}${head} `, isLost ? 'dead' : 'infective');
}

/** Returns at most `rows` lines: the arrows, and then their contents and the node's changes. */
export function drawEvent(
  { node, received, title, details }: FailingEvent,
  { columns, rows }: Size,
  unicode: boolean,
): Line[] {
  const call = /^(\w+)\((.*)\)$/.exec(title);
  const input =
    received === undefined
      ? arrow(call === null ? title : `${call[1]}()`, unicode)
      : join(nodeName(`node ${received.peer}`), arrow(received.type, unicode));
  const isFunction = call !== null && details.some(({ kind }) => kind === 'effect');
  const left = join(line('  '), input, line(isFunction ? '[your code]' : `[your node ${node}]`, 'marked'));
  const changes = details.flatMap(({ kind, text }) => (kind === 'change' ? text : [])).join('; ');
  const outputs = outputsOf(details, unicode);
  // Where there is no row for the changes, "sent nothing" alone would read as the mistake.
  const isChangeInline = outputs.length === 0 && changes !== '' && rows < ROWS_FOR_CHANGES;
  if (outputs.length === 0)
    outputs.push(line(isChangeInline ? ` sent nothing; changed ${plain(changes)}` : ' sent nothing', 'bold'));
  const shown = outputs.slice(0, Math.min(MAX_ARROWS, rows));
  if (shown.length < outputs.length)
    shown.push(join(shown.pop()!, line(` +${outputs.length - shown.length - 1} more`)));
  const arrows = shown.map((output, row) => join(row === 0 ? left : fit([], widthOf(left)), output));

  const sent = details.flatMap((detail) => detail.sent ?? []);
  const facts = [
    ['got', received?.fields ?? call?.[2] ?? ''],
    ['sent', [...new Set(sent.map(({ fields }) => fields))].filter(Boolean).join('; ')],
    ['changed', isChangeInline ? '' : changes],
  ] as const;
  const notes = facts
    .filter(([, text]) => text !== '')
    .map(([name, text]) => line(`    ${name.padEnd(9)}${plain(text)}`, 'dim'));
  return [...arrows, ...notes].slice(0, rows).map((row) => cut(row, columns, cutMark(unicode)));
}

/** Messages of one type share an arrow. */
function outputsOf(details: readonly Detail[], unicode: boolean): Line[] {
  const sent = details.flatMap((detail) => detail.sent ?? []);
  const messages = [...new Set(sent.map(({ type }) => type))].map((type) => {
    const group = sent.filter((each) => each.type === type);
    return join(arrow(group.length === 1 ? type : `${group.length} x ${type}`, unicode), receivers(group));
  });
  const problems = details.filter(({ kind }) => kind === 'problem').map(({ text }) => line(` ${plain(text)}`, 'bad'));
  const others = details
    .filter((each) => each.kind === 'effect' && each.sent === undefined)
    .map(({ text }) => line(` ${plain(text)}`));
  return [...problems, ...messages, ...others];
}

function receivers(messages: readonly MessageEnd[]): Line {
  const peers = [...new Set(messages.map(({ peer }) => ascii(peer)))];
  if (peers.length > MAX_PEERS) return nodeName(`${peers.length} nodes`);
  return nodeName(`${peers.length === 1 ? 'node' : 'nodes'} ${peers.join(', ')}`);
}

function plain(text: string): string {
  return ascii(text.replaceAll('→', '->'));
}
