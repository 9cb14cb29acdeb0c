/** What a page implements, and what it may use. To add a page, register its entry in `actions/menu.ts`. */
import type { Reading } from '../../course/claims/claims.ts';
import type { Step } from '../../course/content/step.ts';
import type { Observe } from '../../course/incidents/investigation.ts';
import type { Spot } from '../../course/scenario/replay.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import type { Measurement } from '../../runner/claims/measure.ts';
import type { GrowthListener, RecordedRun } from '../../runner/recording/record.ts';
import type { StepOutcome } from '../../runner/tests/outcome.ts';
import type { Io } from '../../terminal/io.ts';
import type { Line } from '../../platform/text/line.ts';
import type { IncidentStorage } from '../../course/incidents/progress.ts';
import type { Basis } from '../../learner/progress/replace-files.ts';
import type { FileReport } from '../files/file-changes.ts';
import type { Block } from '../screen/layout.ts';
import type { WatchEvent } from './reduce.ts';
import type { Task } from '../work/scheduler.ts';
import type { Counterexample, WatchState } from './state.ts';
import type { Binding } from '../../terminal/bindings.ts';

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
  /** The page's own keys. They hide any shortcut with the same key, in the footer too. */
  readonly bindings?: readonly Shortcut[];
  /** The page's own entries, which come first in the menu. */
  readonly entries?: readonly Entry[];
  /** The footer leaves out the usual shortcuts. */
  readonly isModal?: boolean;
  /** The usual keys and entries do not work either, because leaving by accident would lose the learner's place. */
  readonly isExclusive?: boolean;
  /** It shows a page of the flow after a pass. Leaving it for any other page puts the flow at rest. */
  readonly isInFlow?: boolean;
  /** Rows that stay above the content while it scrolls. Plain mode does not ask for them. */
  pinned?(viewport: Viewport): Line[];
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
  /** It stays in the footer of a modal page. */
  readonly isAlwaysListed?: boolean;
}

/** A named entry of the menu. */
export interface Entry {
  readonly name: string;
  /** The menu lists only what applies. */
  isAvailable?(state: WatchState): boolean;
  run(session: Session): void;
}

/** One of a page's own keys. Without a label, it is not in the footer. */
export function pageKey(keys: readonly string[], label: string | undefined, run: Shortcut['run']): Shortcut {
  return { keys, help: label ?? '', label: () => label, run };
}

/** A question that replaces the footer and takes the next key. */
export interface Prompt {
  readonly text: string;
  /** The subject of the notice that it was canceled, such as "The reset". Undefined if that needs no notice. */
  readonly name: string | undefined;
  /** A sentence to add to that notice. */
  readonly advice?: string | undefined;
  /** It continues the previous key, so its answer may be typed before it is shown. */
  readonly acceptsTypeAhead?: boolean;
  /** What to choose from. It covers the page, which stays open below it. */
  readonly list?: { readonly title: string; readonly rows: readonly Line[]; readonly selected: number };
  /** Returns false to pass the key on to the page. */
  onKey(key: string, isTypedAhead: boolean): boolean;
}

/** What replaces the footer while the learner waits. Escape or q cancels the wait. */
export interface Wait extends Pick<Prompt, 'text' | 'name' | 'advice'> {
  /** Other keys are ignored, because they are meant for the screen that is about to open. */
  readonly holdsKeys?: boolean;
}

/** Slow work for a key or a page. It starts once the saved code has its first test result. */
export interface Request<Result> {
  /** Leave it out if the open page shows the progress itself. */
  readonly wait?: Wait;
  /** `report` replaces the text of the wait. */
  run(signal: AbortSignal, report: (text: string) => void): Promise<Result> | Result;
  onDone?(result: Result): void;
}

/**
 * Whatever is passed to `ask`, `request`, `when` or `whileCurrent` belongs to the step, the source and the page of that
 * moment. The session drops it when one of them changes, so the callbacks need no checks of their own.
 */
export interface Session {
  readonly state: WatchState;
  readonly host: Host;
  /** The page that is open over the test result, if any. */
  readonly page: Page | undefined;
  readonly prompt: Prompt | undefined;
  readonly notice: string | undefined;
  dispatch(event: WatchEvent): void;
  /** Calls `listener` after each event, until the returned function is called. */
  subscribe(listener: (event: WatchEvent) => void): () => void;
  /** Opens a page, or returns to the test result. */
  show(page: Page | undefined): void;
  /** Replaces what is shown when no page is open. Undefined restores the test result. */
  setHome(page: Page | undefined): void;
  setOverlay(overlay: Overlay | undefined): void;
  scrollTo(position: number): void;
  /** Shows a sentence until the next key or save. */
  notify(text: string | undefined): void;
  /** A question or a wait cancels the one before it. */
  ask(prompt: Prompt): void;
  request<Result>(request: Request<Result>): void;
  /** Calls `action` once, as soon as `condition` holds. */
  when(condition: (state: WatchState) => boolean, action: () => void): void;
  /** Calls `action` at once, unless the pass on the screen is that of the previous save. The new code must pass too. */
  afterPass(action: () => void): void;
  /** Wraps a callback, so that it does nothing once it has been dropped. */
  whileCurrent<Args extends unknown[]>(callback: (...args: Args) => void): (...args: Args) => void;
}

/** A run to open in the viewer. */
export interface RunToView {
  readonly request: RunRequest;
  readonly spot: Spot;
  /** Which run it is, for the title. */
  readonly which: 'failing run' | 'standard run' | 'experiment' | 'incident' | 'remedy' | 'reference solution';
  /** Replaces the run's usual title. */
  readonly title?: string;
}

/** What a session needs from the outside world. */
export interface Host {
  readonly plain: boolean;
  /** The names of the commands that this copy has. */
  readonly commands: readonly string[];
  readonly extensions: readonly WatchExtension[];
  /** False if watch mode only looks at the code, and stores no progress. */
  readonly keepsProgress: boolean;
  /** Schedules work, which the next test run aborts. Pages use `Session.request` instead. */
  request(task: Task): void;
  runTests(): void;
  /** Does nothing if the examples already run after each save. */
  runExamples(): void;
  goTo(step: Step, options?: { readonly opensEditor: boolean }): void;
  readBasis(step: Step): Basis;
  reset(step: Step, basis: Basis): FileReport;
  /** This and the update write nothing once `signal` is aborted. */
  catchUp(step: Step, signal: AbortSignal): Promise<FileReport>;
  updateStarters(signal: AbortSignal): Promise<FileReport>;
  findFaultyGap(signal: AbortSignal): Promise<string | undefined>;
  /** Opens the viewer, and resolves when it closes. */
  view(wanted: RunToView, run: RecordedRun): Promise<void>;
  /** The same request is recorded only once per save, so only the next test run aborts it. */
  record(request: RunRequest, onGrowth?: GrowthListener, onBusy?: () => void): Promise<RecordedRun>;
  measure(
    requests: readonly RunRequest[],
    readings: readonly Reading[],
    signal: AbortSignal,
    onMeasured?: (measurement: Measurement) => void,
  ): Promise<readonly Measurement[]>;
  /** Simulates a run of an incident. */
  readonly observe: Observe;
  readonly incidents: IncidentStorage;
  /** Adds what other commands and watch modes have stored to the session's activity. */
  readActivity(): void;
  /** Runs the tests again, and records the events that a failure's `input.inspect` names. */
  inspectTest(inspect: string, signal: AbortSignal): Promise<StepOutcome>;
  /** Gives the terminal to `show` until it resolves. If the learner left it with Ctrl-C, watch mode quits. */
  takeTerminal(show: (io: Io) => Promise<{ readonly interrupted: boolean } | undefined>): void;
  runCluster(): void;
  quit(): void;
}

/** What a package shows on every page, and the keys that go with it. */
export interface Overlay {
  /** They follow the usual keys. */
  readonly keys: readonly Shortcut[];
  /** Rows below the page. Escape calls `hide`, and the banner's keys precede those of the page. */
  readonly banner?: { readonly lines: readonly Line[]; readonly keys: readonly Shortcut[]; hide(): void } | undefined;
}

/** The places in the menu that take a package's entries, from the top. */
export type MenuPlace = 'first' | 'rewards' | 'checks' | 'last';

/** What a package adds to watch mode. */
export interface WatchExtension {
  /** Called once, when the first step is open. */
  start?(session: Session): void;
  /** Called each time that the menu opens. */
  entries?(session: Session): Partial<Record<MenuPlace, readonly Entry[]>>;
  /** Searches the saved code for a small failing run. A quick search follows each save. */
  findCounterexample?(
    state: WatchState,
    depth: 'quick' | 'full',
    signal: AbortSignal,
  ): Promise<Counterexample | undefined>;
  /** Replaces `work/child.ts` as the warm process, and also runs the jobs of the program that it `serves`. */
  readonly warmProcess?: { readonly program: string; readonly serves: string };
}
