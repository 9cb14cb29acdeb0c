/** Reads a visitor's progress from storage, which anything may have written. */
import { ALL_DARES } from './dares.ts';
import type { Row } from './spread.ts';
import type { Dare, Progress } from './state.ts';

const FIGURES: readonly (keyof Row)[] = [
  'fanout',
  'loss',
  'crashed',
  'writes',
  'rounds',
  'messages',
  'missed',
  'repaired',
];

export function progressOf({ rows, met, skipped, showsAll }: Progress): Progress {
  return { rows, met, skipped, showsAll };
}

export function parseProgress(stored: unknown): Progress {
  const { rows, met, skipped, showsAll } = Object(stored) as Record<string, unknown>;
  const daresIn = (list: unknown): Dare[] => ALL_DARES.filter((dare) => Array.isArray(list) && list.includes(dare));
  const isRow = (row: unknown): row is Row => FIGURES.every((name) => Number.isFinite(Object(row)[name]));
  return {
    rows: Array.isArray(rows) ? rows.filter(isRow) : [],
    met: daresIn(met),
    skipped: daresIn(skipped),
    showsAll: showsAll === true,
  };
}
