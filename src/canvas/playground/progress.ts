/** Reads a visitor's progress from storage, which anything may have written. */
import * as v from 'valibot';
import { ALL_DARES } from './dares.ts';
import { Row } from './spread.ts';
import type { Progress } from './state.ts';
import { validItems } from '../../platform/schema.ts';

const Dares = validItems(v.picklist(ALL_DARES));
const StoredProgress = v.object({
  rows: validItems(Row),
  met: Dares,
  skipped: Dares,
  showsAll: v.fallback(v.boolean(), false),
});

export function progressOf({ rows, met, skipped, showsAll }: Progress): Progress {
  return { rows, met, skipped, showsAll };
}

export function parseProgress(stored: unknown): Progress {
  return v.parse(StoredProgress, Object(stored));
}

/** Applies this tab's change from `before` to `now` to what is stored, which another tab may have added to. */
export function mergeProgress(stored: Progress, before: Progress, now: Progress): Progress {
  const isCleared = now.rows.length < before.rows.length;
  return {
    rows: isCleared ? now.rows : [...stored.rows, ...now.rows.slice(before.rows.length)],
    met: [...new Set([...stored.met, ...now.met])],
    skipped: now.skipped,
    showsAll: stored.showsAll || now.showsAll,
  };
}
