/** How far a learner has come in an incident. Each edition stores it, and anything may have changed it there. */
import { MAX_VARIANT } from './variants.ts';

const STAGES = ['diagnosis', 'follow-up', 'remedies'] as const;
export type Stage = (typeof STAGES)[number];

export interface IncidentProgress {
  readonly variant: number;
  readonly stage: Stage;
  readonly hints: number;
  /** The incident's own figures, which identify the code that the remedies ran on. */
  readonly baseline: string;
  /** The figures of each remedy that was tried, by its letter. */
  readonly tried: Readonly<Record<string, readonly string[]>>;
}

/** Has an entry for each variant that was opened, such as `2/3`, and a copy of the latest one, such as `2`. */
export interface IncidentStorage {
  load(key: string): unknown;
  save(key: string, progress: IncidentProgress): void;
}

/** Without a variant, this is the progress of the one that was open last. */
export function loadProgress(storage: IncidentStorage, number: number, variant?: number): IncidentProgress | undefined {
  return parseProgress(storage.load(variant === undefined ? String(number) : `${number}/${variant}`));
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
    tried: stored.baseline === now.baseline ? { ...stored.tried, ...now.tried } : now.tried,
  };
}

/** Undefined if it makes no sense. */
export function parseProgress(stored: unknown): IncidentProgress | undefined {
  const { variant, stage, hints, baseline, tried } = Object(stored) as Record<string, unknown>;
  const isCount = (value: unknown): value is number => Number.isInteger(value) && Number(value) >= 0;
  const known = STAGES.find((each) => each === stage);
  if (!isCount(variant) || variant < 1 || variant > MAX_VARIANT || known === undefined) return undefined;
  const figures = Object.entries(Object(tried) as object).filter(([, each]) => Array.isArray(each));
  return {
    variant,
    stage: known,
    hints: isCount(hints) ? hints : 0,
    baseline: String(baseline),
    tried: Object.fromEntries(figures),
  };
}
