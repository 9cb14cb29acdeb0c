/** What a step opens with: the walkthrough that `verify` generates from its slide, or else its lesson's problem. */
import { join } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';
import type { Card } from '../../recording/cards/card.ts';
import type { Row, Walkthrough } from '../../recording/walkthrough.ts';
import type { Step } from './steps.ts';

/** A row from an earlier release has one label for its node, instead of cards. */
type StoredRow = Omit<Row, 'cards'> & Partial<Pick<Row, 'cards'>> & { readonly state?: { readonly text: string } };

export function walkthroughFile({ folder }: Step): string {
  return `docs/diagrams/${folder}.json`;
}

/** A step works without its walkthrough, so a missing or damaged file counts as none. */
export function readWalkthrough(root: string, step: Step): Walkthrough | undefined {
  try {
    const text = readIfThere(join(root, walkthroughFile(step))) ?? '';
    const { nodes, rows } = JSON.parse(text) as { nodes: number; rows: StoredRow[] };
    const isReadable = rows.every(({ caption, label }) => typeof caption === 'string' && typeof label === 'string');
    if (!isReadable || rows.length === 0) return undefined;
    return { nodes, rows: rows.map((row, i) => ({ ...row, cards: row.cards ?? labelsAsCards(nodes, rows, i) })) };
  } catch {
    return undefined;
  }
}

function labelsAsCards(nodes: number, rows: readonly StoredRow[], index: number): Card[] {
  return Array.from({ length: nodes }, (_, node) => {
    const latest = rows.slice(0, index + 1).findLast((row) => row.node === node && row.state !== undefined);
    return { node, entries: latest === undefined ? [] : [{ name: 'state', text: latest.state!.text }] };
  });
}

/** The first paragraph under a lesson's heading "The problem". */
export function problemIn(lesson: string): string | undefined {
  return /^## The problem\n+([^#`][^]*?)(?:\n\n|$(?![^]))/m.exec(lesson)?.[1];
}

/** The lesson's problem, without Markdown. */
export function readProblem(root: string, { folder }: Step): string | undefined {
  const lesson = readIfThere(join(root, 'steps', folder, 'README.md'))?.replaceAll('\r\n', '\n') ?? '';
  return problemIn(lesson)
    ?.replaceAll(/\[([^\]]+)\]\([^)]+\)/g, '$1')
    .replaceAll(/\*\*|`/g, '');
}
