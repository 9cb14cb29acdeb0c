/** How far a learner has come in an incident. It is stored in their record, under the incident's ID. */

export const STAGES = ['diagnosis', 'follow-up', 'remedies'] as const;
export type Stage = (typeof STAGES)[number];

export interface RemedyFigures {
  /** The incident's own figures, which identify the code that the remedy ran on. */
  readonly baseline: string;
  /** The remedy's arguments of `play`. Earlier releases did not store them. */
  readonly scenario?: string | undefined;
  readonly figures: readonly string[];
}

export interface IncidentProgress {
  readonly variant: number;
  readonly stage: Stage;
  readonly hints: number;
  /** The remedies that were tried, by letter. */
  readonly tried: Readonly<Record<string, RemedyFigures>>;
  /** The names of the sizing questions that have been answered. */
  readonly estimated: readonly string[];
}

export interface IncidentStorage {
  /** Without a variant, this is the progress of the one that was open last. */
  load(id: string, variant?: number): IncidentProgress | undefined;
  /** Adds to what is stored, so it keeps what another window has achieved meanwhile. */
  save(id: string, progress: IncidentProgress): void;
  startOver(id: string, variant: number, stage: Stage): void;
}
