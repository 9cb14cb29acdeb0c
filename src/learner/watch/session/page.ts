/** What a page implements, and what it may use. To add a page, register its shortcut in `shortcuts.ts`. */
import type { Reading } from '../../../course/claims/claims.ts';
import type { Step } from '../../../course/content/steps.ts';
import type { RunRequest } from '../../../course/scenario/wanted-run.ts';
import type { Recording } from '../../../recording/recording.ts';
import type { Measurement } from '../../../runner/claims/child.ts';
import type { GrowthListener, RecordedRun } from '../../../runner/playback/record.ts';
import type { StepOutcome } from '../../../runner/tests/outcome.ts';
import type { Io } from '../../../terminal/io.ts';
import type { Block } from '../screen/layout.ts';
import type { WatchEvent } from './reduce.ts';
import type { Task } from '../work/scheduler.ts';
import type { WatchState } from './state.ts';
import type { RunToView } from '../actions/view-run.ts';
import type { Binding } from '../../../terminal/bindings.ts';

export interface Viewport {
  readonly columns: number;
  readonly unicode: boolean;
  /** Output is appended instead of redrawn, so a page is printed once and in full. */
  readonly plain: boolean;
  /** The window is so low that headings, rules and blank lines cost too much. */
  readonly compact: boolean;
}

/** A page keeps its own state in its closure. To change that state, it shows a new page. */
export interface Page {
  /** The key that opened the page, which also closes it. */
  readonly key?: string;
  /** Replaces the header, on a page that is not about the current step. */
  readonly title?: string;
  /** The page's own keys. They hide any shortcut with the same key, in the menu too. */
  readonly bindings?: readonly Shortcut[];
  /** The menu leaves out the usual shortcuts. */
  readonly isModal?: boolean;
  content(state: WatchState, viewport: Viewport): Block[];
  /** Asked after each save and test result. Without it, a save closes the page. */
  staysOpen?(state: WatchState): boolean;
}

export interface Shortcut extends Binding<WatchState, Session> {
  /** Replaces `help` in plain mode. */
  readonly plainHelp?: string;
  readonly isHighlighted?: boolean;
  /** Any other key clears the notice. */
  readonly keepsNotice?: boolean;
  /** It stays in the menu of a modal page. */
  readonly isAlwaysListed?: boolean;
}

/** One of a page's own keys. Without a label, it is not in the menu. */
export function pageKey(keys: readonly string[], label: string | undefined, run: Shortcut['run']): Shortcut {
  return { keys, help: label ?? '', label: () => label, run };
}

/** A question that replaces the menu and takes the next key. */
export interface Prompt {
  readonly text: string;
  /** Whether a save withdraws the question. */
  readonly endsOnSave?: boolean;
  /** It continues the previous key, so its answer may be typed before it is shown. */
  readonly acceptsTypeAhead?: boolean;
  /** Returns false to pass the key on to the page. */
  onKey(key: string): boolean;
}

export interface Session {
  readonly state: WatchState;
  readonly host: Host;
  /** The page that is open over the test result, if any. */
  readonly page: Page | undefined;
  readonly prompt: Prompt | undefined;
  dispatch(event: WatchEvent): void;
  /** Calls `listener` after each event, until the returned function is called. */
  subscribe(listener: (event: WatchEvent) => void): () => void;
  /** Opens a page, or returns to the test result. */
  show(page: Page | undefined): void;
  /** Replaces what is shown when no page is open. Undefined restores the test result. */
  setHome(page: Page | undefined): void;
  scrollTo(position: number): void;
  /** Shows a sentence until the next key or save. */
  notify(text: string | undefined): void;
  ask(prompt: Prompt | undefined): void;
}

/** What a session needs from the outside world. */
export interface Host {
  readonly plain: boolean;
  /** Runs work that the learner is waiting for. The next save aborts it. A `name` prevents duplicates. */
  request(task: Task, name?: string): void;
  runTests(): void;
  /** Does nothing if the examples already run after each save. */
  runExamples(): void;
  goTo(step: Step, options?: { readonly opensEditor: boolean }): void;
  reset(): void;
  catchUp(step: Step): void;
  updateStarters(): void;
  findFaultyGap(signal: AbortSignal): Promise<string | undefined>;
  /** Records a run and opens the viewer on it. Resolves when the viewer closes, with nothing if it never opened. */
  view(choose: () => RunToView | Promise<RunToView>, name: string): Promise<Recording | undefined>;
  /** The same request is recorded only once per save. */
  record(request: RunRequest, signal: AbortSignal, onGrowth?: GrowthListener): Promise<RecordedRun>;
  measure(request: RunRequest, readings: readonly Reading[], signal: AbortSignal): Promise<Measurement>;
  /** Runs the tests again, and records the events that a failure's `input.inspect` names. */
  inspectTest(inspect: string, signal: AbortSignal): Promise<StepOutcome>;
  /** Gives the terminal to `show` until it resolves. If the learner left it with Ctrl-C, watch mode quits. */
  takeTerminal(show: (io: Io) => Promise<{ readonly interrupted: boolean }>): void;
  runCluster(): void;
  quit(): void;
}
