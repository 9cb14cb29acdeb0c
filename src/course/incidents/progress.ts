/** How far a learner has come in an incident. Each edition stores it, and anything may have changed it there. */
import * as v from 'valibot';
import { MAX_VARIANT } from './variants.ts';
import { Count, Integer, listOf, readValue, validEntries, validItems, type Shape } from '../../platform/schema.ts';

const STAGES = ['diagnosis', 'follow-up', 'remedies'] as const;
export type Stage = (typeof STAGES)[number];

export const IncidentProgress = v.object({
  variant: v.pipe(Integer, v.minValue(1), v.maxValue(MAX_VARIANT)),
  stage: v.picklist(STAGES),
  hints: v.fallback(Count, 0),
  /** The incident's own figures, which identify the code that the remedies ran on. */
  baseline: v.fallback(v.string(), ''),
  /** The figures of each remedy that was tried, by its letter. */
  tried: validEntries(listOf(v.string())),
  /** The names of the sizing questions that have been answered. */
  estimated: validItems(v.string()),
});
export type IncidentProgress = Shape<typeof IncidentProgress>;

/** Has an entry for each variant that was opened, such as `2/3`, and a copy of the latest one, such as `2`. */
export interface IncidentStorage {
  load(key: string): unknown;
  save(key: string, progress: IncidentProgress): void;
}

/** Without a variant, this is the progress of the one that was open last. */
export function loadProgress(storage: IncidentStorage, number: number, variant?: number): IncidentProgress | undefined {
  return readValue(IncidentProgress, storage.load(variant === undefined ? String(number) : `${number}/${variant}`));
}

export function saveProgress(storage: IncidentStorage, number: number, progress: IncidentProgress): void {
  storage.save(`${number}/${progress.variant}`, progress);
  storage.save(String(number), progress);
}

/** Keeps what another window has achieved meanwhile. Figures from other code must not be compared with these. */
export function mergeProgress(now: IncidentProgress, stored = now): IncidentProgress {
  return {
    ...now,
    stage: STAGES.findLast((stage) => [now.stage, stored.stage].includes(stage))!,
    hints: Math.max(now.hints, stored.hints),
    estimated: [...new Set([...stored.estimated, ...now.estimated])],
    tried: stored.baseline === now.baseline ? { ...stored.tried, ...now.tried } : now.tried,
  };
}
