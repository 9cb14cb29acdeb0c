/**
 * A page that both editions show. It returns blocks and named actions, and each edition has one renderer for them:
 * `src/watch/shared` and `packages/browser/page/shared`.
 */
import type { Reading } from '../../course/claims/claims.ts';
import type { ComparisonTable } from '../../course/claims/comparison.ts';
import type { Decision } from '../../course/claims/decision.ts';
import type { Figure } from '../../course/claims/measures.ts';
import type { Application } from '../../course/content/applications.ts';
import type { Experiment } from '../../course/content/experiments.ts';
import type { Step } from '../../course/content/step.ts';
import type { Takeaway } from '../../course/content/takeaways.ts';
import type { Quantity } from '../../platform/text/read-number.ts';
import type { Recording } from '../../recording/recording.ts';
import type { ReplicaFrame } from '../../recording/replicas/frame.ts';
import type { TryJob } from '../../runner/recording/try-application.ts';
import type { Move } from '../../sim/histories/history.ts';
import type { DecisionPage } from '../model/decision.ts';
import type { Change } from '../model/record/activity.ts';
import type { Destination, Whereabouts } from '../model/course-map.ts';
import type { DayRow } from '../../course/claims/bad-day.ts';

/** A page keeps its state in this function's closure. */
export type OpenPage = (host: PageHost) => Page;

export interface Page {
  /** What the page is, for the style sheet. */
  readonly name: string;
  /** Only a page that is not about the current step has one. */
  readonly title?: string;
  /** It stays open while the learner types, and starts again without waiting for the tests. */
  readonly followsEdits?: boolean;
  blocks(): Block[];
  /** Starts the page's work. It is called whenever the page comes into view, the code changes, or after `restart`. */
  start?(): void;
}

export interface Action {
  /** For a button, an entry of the terminal's menu, or a sentence that begins "Press enter to". */
  readonly label: string;
  /** Its key in the terminal, and a word or two to show beside that. Without one, it is in the menu. */
  readonly key?: readonly [key: string, name: string | undefined] | undefined;
  /** It is the next thing to do, and Enter does it in the terminal. */
  readonly isPrimary?: boolean;
  /** What it does, or where it leads. */
  readonly run: (() => void) | Destination;
}

/** Text may come from a learner's code, so it is never Markdown. */
export type Block =
  /** `terms` explains its words. A low window shows that last. */
  | { readonly kind: 'question'; readonly title: string; readonly text: string; readonly terms?: string }
  /** Where there is no room for both, it takes the question's place. A dim one is only a note. */
  | { readonly kind: 'answer'; readonly text: string; readonly tone: 'good' | 'bad' | 'dim' }
  /** A low window leaves out an extra. */
  | { readonly kind: 'text'; readonly text: string; readonly tone?: 'warning' | 'dim'; readonly isExtra?: boolean }
  /** A low window shows it last, and says that it is below. */
  | { readonly kind: 'footnote'; readonly text: string }
  /** A colon ends the name of an item. */
  | { readonly kind: 'list'; readonly items: readonly string[] }
  | { readonly kind: 'points'; readonly takeaway: Takeaway; readonly to?: Destination | undefined }
  | { readonly kind: 'choices'; readonly label: string; readonly choices: readonly string[]; choose(key: string): void }
  /** Where the learner can go next, in full sentences. */
  | { readonly kind: 'offers'; readonly actions: readonly Action[] }
  | { readonly kind: 'buttons'; readonly actions: readonly Action[] }
  | { readonly kind: 'reading'; readonly documents: readonly { label: string; path: string }[]; isExtra?: boolean }
  /** The way to export the library: a command in the terminal, and a download in the browser. */
  | { readonly kind: 'export' }
  /** The page as a file: the terminal writes it to `.workshop`, and the browser offers a download. */
  | { readonly kind: 'file'; readonly note: string; readonly name: string; readonly content: string }
  | FormBlock
  | SettingsBlock
  | DaysBlock
  | RunBlock
  | TrialsBlock
  | ReplicasBlock;

export interface FormBlock {
  readonly kind: 'form';
  readonly title: string;
  readonly fields: readonly Field[];
  /** The last answer's paragraphs. */
  readonly answer: readonly string[];
  /** Resolves to the new answer. */
  submit(values: readonly number[], signal: AbortSignal): Promise<readonly string[]>;
}

/** Values to change for another run. The terminal asks for one at a time, and keeps the others. */
export interface SettingsBlock {
  readonly kind: 'settings';
  /** Each example is the current value. */
  readonly fields: readonly Field[];
  change(values: readonly number[]): void;
}

/** The table of the course's ending. The conclusion compares two of its rows, which may be the same. */
export interface DaysBlock {
  readonly kind: 'days';
  readonly rows: readonly DayRow[];
  readonly baseline: DayRow;
  readonly latest: DayRow;
}

export interface Field {
  readonly label: string;
  readonly quantity: Quantity;
  readonly example: number;
  /** Undefined for a usable value. */
  refuse(value: number): string | undefined;
}

/** A run that plays, and ends on a measured conclusion. */
export interface RunBlock {
  readonly kind: 'run';
  /** The arguments of `play`. */
  readonly args: readonly string[];
  /** It waits for an answer, and gives nothing away. */
  readonly isHeld?: boolean;
  readonly caption?: string | undefined;
  /** Says which of the question's answers the run tries, if they are things to do. */
  readonly playing?: string | undefined;
  /** The round that the conclusion is about, if it is not the last. */
  readonly round?: number | undefined;
  /** It is not asked about a run in which the code failed. */
  conclude(recording: Recording, signal: AbortSignal): Promise<Conclusion>;
  onConcluded?(): void;
}

export interface Conclusion {
  readonly result: string;
  /** It belongs to the result. In a low terminal, it takes the picture's place. */
  readonly table?: ComparisonTable | undefined;
  /** In the terminal, these two have a screen of their own. */
  readonly verdict?: string;
  readonly explanation?: string;
}

/** A decision's table, in which the learner chooses a value. */
export interface TrialsBlock {
  readonly kind: 'trials';
  readonly model: DecisionPage;
  select(index: number): void;
}

export interface ReplicasBlock {
  readonly kind: 'replicas';
  /** Whose code it is. */
  readonly title: string;
  readonly frame: ReplicaFrame;
  /** What can be done on each replica, and on both. */
  readonly actions: readonly (readonly Action[])[];
  readonly shared: readonly Action[];
  /** Those that are not moves. */
  readonly others: readonly Action[];
}

export interface RunToMeasure {
  /** The arguments of `play`. */
  readonly args: readonly string[];
  /** It runs the reference solution instead of the learner's code. */
  readonly isReference?: boolean;
  /** Which run of a decision it is. A student edition has those results for its withheld solutions. */
  readonly trial?: { readonly decision: Decision; readonly value: string; readonly seed: number };
}

/** What a page needs from its edition. Each list has one entry for each step. */
export interface PageHost extends Whereabouts {
  readonly step: Step;
  takeaways(): readonly (Takeaway | undefined)[];
  hasSolution(step: Step): boolean;
  addActivity(change: Change): void;
  finish(experiment: Experiment): void;
  /** Shows the page's blocks again. */
  redraw(): void;
  /** Aborts the page's work, shows its blocks, and calls `start`. */
  restart(): void;
  /** Runs the page's work, and redraws after it. Leaving the page aborts it. */
  work(run: (signal: AbortSignal) => Promise<void>): void;
  notify(text: string): void;
  /** Reports each run's figures in order. Rejects if the code fails in one. */
  measure(
    runs: readonly RunToMeasure[],
    readings: readonly Reading[],
    signal: AbortSignal,
    onRun?: (figures: readonly Figure[]) => void,
  ): Promise<(readonly Figure[])[]>;
  record(args: readonly string[]): Promise<{
    readonly recording: Recording | undefined;
    readonly fault: { readonly sentence: string; readonly place?: string | undefined } | undefined;
  }>;
  watch(args: readonly string[], caption: string): void;
  /** Never rejects: a failure is a frame too. */
  tryApplication(application: Application, moves: readonly Move[], signal: AbortSignal): Promise<TryJob['result']>;
}
