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
