/** The data that passes between the build, the page and its workers. */
import type { Film } from '../src/canvas/model/film.ts';
import type { Hint } from '../src/course/content/hints.ts';
import type { Questions } from '../src/course/content/questions.ts';
import type { Step } from '../src/course/content/steps.ts';
import type { StepOutcome } from '../src/runner/tests/outcome.ts';
import type { Line } from '../src/terminal/line.ts';

/** File contents, by path from the workshop's root. */
export type Files = Readonly<Record<string, string>>;

export interface Lesson extends Step {
  readonly path: string;
  readonly markdown: string;
  readonly questions: Questions;
  readonly starter: string;
  readonly solution: string;
  readonly why: string;
}

export interface TestReport {
  readonly outcome: StepOutcome;
  readonly lines: readonly Line[];
  readonly hints: readonly Hint[];
  readonly gap: string | undefined;
  /** Scenario files that the failure messages refer to. */
  readonly replays: Files;
  readonly hasSyntaxError: boolean;
}

export interface Recording extends Pick<Film, 'scenario' | 'frames' | 'values' | 'fault'> {
  readonly step: Step;
  readonly view: Step['topic'];
  /** The run as `play --plain` prints it, which is what the lessons quote. */
  readonly transcript: readonly string[];
  readonly summary: string;
  readonly round: number | undefined;
  readonly node: number | undefined;
  readonly usesReference: boolean;
}

export interface Problem {
  readonly from: number;
  readonly to: number;
  readonly line: number;
  readonly message: string;
  /** False for a type error, which does not stop the code from running. */
  readonly isSyntax: boolean;
}

export interface RunnerApi {
  test: (files: Files, step: number, untilFailure?: boolean) => Promise<TestReport>;
  play: (files: Files, args: string) => Recording;
}

export interface LanguageApi {
  problems: (files: Files, path: string) => Problem[];
  completions: (files: Files, path: string, offset: number) => { label: string; type: string }[];
}

export type Reply = { kind: 'heartbeat' } | { kind: 'result'; value: unknown } | { kind: 'error'; message: string };
