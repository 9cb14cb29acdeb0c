import { vi } from 'vitest';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { callerNode } from '../../../src/host/node/caller-node.ts';
import type { Change } from '../../../src/learner/model/record/activity.ts';
import { AT_THE_START } from '../../../src/learner/progress/state-format.ts';
import { drawScreen } from '../../../src/watch/screen/draw.ts';
import { initialState } from '../../../src/watch/session/reduce.ts';
import { WatchSession } from '../../../src/watch/session/session.ts';
import { Recorder } from '../../../src/recording/recorder.ts';
import { defineScenario } from '../../../src/sim/scenario.ts';
import { Simulation } from '../../../src/sim/simulate.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { finish } from '../terminal-viewer/films.ts';
import { explanationText, type Explanation } from '../../../src/runner/tests/explanation.ts';
import type { Written } from '../../../src/learner/model/standing.ts';
import type { Host } from '../../../src/watch/session/page.ts';
import type { WatchEvent } from '../../../src/watch/session/reduce.ts';
import type { Findings, Lesson, WatchState } from '../../../src/watch/session/state.ts';
import type { StepOutcome, TestOutcome } from '../../../src/runner/tests/outcome.ts';
import { ENTRIES } from '../../../src/course/content/menu-entries.ts';

export function explainedBy(explanation: Explanation) {
  return { explanation, given: explanation.given, message: explanationText(explanation) };
}

export const FAILURE: TestOutcome = {
  title: 'never returns self',
  further: false,
  passed: false,
  ...explainedBy({
    did: 'selectPeers(0, [0, 1, 2, 3, 4, 5], 2, …) returned [0, 1]',
    expected: 'others only, not 0',
    because: 'a message to yourself spreads nothing, and this line is long enough to need two',
  }),
  place: { file: 'steps/01-peer-selection/select-peers.ts', line: 17 },
};
const PASS: TestOutcome = { title: 'returns members', further: false, passed: true };
export const RED: StepOutcome = { step: 1, printed: '', tests: [PASS, FAILURE] };
export const GREEN: StepOutcome = { step: 1, printed: '', tests: [PASS] };
export const BROKEN: StepOutcome = {
  step: 1,
  printed: '',
  tests: [],
  trouble: { message: 'Syntax error: Expected )' },
};
export const REPLACED = { hasSucceeded: true, notice: 'Replaced.' };

export const tested = (outcome: StepOutcome): WatchEvent => ({ type: 'tested', outcome });
export const failing = (test = FAILURE): WatchEvent => ({ type: 'failing', test });
export const found = (findings: Findings): WatchEvent => ({ type: 'found', findings });

/** An entry to choose from the menu, by the start of its name. */
export const entry = (name: string) => ({ entry: name });
export const [RESET, CATCH_UP, TESTS, COMPARE, KEYS] = [
  entry(ENTRIES.reset),
  entry(ENTRIES.catchUp),
  entry(ENTRIES.tests),
  entry(ENTRIES.compare),
  entry(ENTRIES.keys),
];
export type Move = string | WatchEvent | ReturnType<typeof entry>;

/** Three rounds of step 01. */
export function recording() {
  const scenario = defineScenario({ nodes: 20, rounds: 3, writes: [] });
  const recorder = new Recorder({ scenario, view: 'calls', title: 'Peer selection' });
  const node = callerNode((self, members) => [members[(self + 1) % members.length]!]);
  new Simulation(scenario, node, recorder.listen).run();
  return finish(recorder);
}

const HINTS = [
  { title: 'First', text: 'Some advice\nin two lines.\n\n- and a list' },
  { title: 'Second', text: 'Look again.' },
];

export interface Setup {
  readonly step?: number;
  readonly code?: string;
  /** The kind of file of each step, in order. Later steps are starters. */
  readonly files?: readonly Written['file'][];
  readonly source?: string;
  readonly lesson?: Partial<Lesson>;
  readonly progress?: Partial<WatchState['progress']>;
  readonly activity?: Change;
  readonly plain?: boolean;
  readonly commands?: Host['commands'];
  readonly extensions?: Host['extensions'];
}

/** A session that has entered a step. Its host only records calls, and runs requests at once. */
export function openSession({
  step = 1,
  code = 'steps',
  files = ['own'],
  source = '',
  lesson,
  progress,
  activity = {},
  plain = false,
  commands = ['take-home'],
  extensions = [],
}: Setup = {}) {
  const host = {
    plain,
    commands,
    extensions,
    keepsProgress: true,
    request: vi.fn<Host['request']>((task) => void task(new AbortController().signal)),
    runTests: vi.fn(),
    goTo: vi.fn(),
    readBasis: vi.fn<Host['readBasis']>(() => new Map()),
    reset: vi.fn<Host['reset']>(() => REPLACED),
    catchUp: vi.fn<Host['catchUp']>(async () => REPLACED),
    updateStarters: vi.fn<Host['updateStarters']>(async () => REPLACED),
    findFaultyGap: vi.fn<Host['findFaultyGap']>(async () => undefined),
    view: vi.fn<Host['view']>(async () => undefined),
    record: vi.fn<Host['record']>(async () => ({ printed: '' })),
    measure: vi.fn<Host['measure']>(async () => [{ figures: [] }]),
    observe: vi.fn<Host['observe']>(() => new Promise(() => undefined)),
    incidents: { load: vi.fn<Host['incidents']['load']>(), save: vi.fn(), startOver: vi.fn() },
    readActivity: vi.fn(),
    inspectTest: vi.fn<Host['inspectTest']>(async () => GREEN),
    takeTerminal: vi.fn<Host['takeTerminal']>(),
    runCluster: vi.fn(),
    runExamples: vi.fn(),
    quit: vi.fn(),
  };
  const session = new WatchSession(initialState({ ...AT_THE_START, ...progress }, code), host, () => undefined);
  const written = ALL_STEPS.map(({ number }): Written => {
    const file = files[number - 1] ?? 'starter';
    return {
      fingerprint: `step ${number}`,
      file,
      allReference: false,
      isCaughtUp: false,
      source,
      codeId: () => `code ${number}`,
    };
  });
  const saved = { files: written, source, todoLine: 11 };
  session.dispatch({ type: 'activity', change: activity });
  session.dispatch({ type: 'entered', step, lesson: { hints: HINTS, shuffled: {}, ...lesson }, saved });
  const size = { columns: 80, rows: 40 };
  const driver = {
    session,
    host,
    resize(columns: number, rows: number) {
      Object.assign(size, { columns, rows });
      return driver;
    },
    draw: (unicode = true) => drawScreen(session.view, size, unicode),
    /** Presses keys, chooses entries and dispatches events, in order. */
    after(...actions: Move[]) {
      for (const action of actions) {
        if (typeof action === 'string') session.press(action, plain ? undefined : driver.draw().layout);
        else if ('entry' in action) choose(action.entry);
        else session.dispatch(action);
      }
      return driver;
    },
    /** The names in the menu. */
    entries() {
      const names = driver.after('?').session.prompt!.list!.rows.map((row) => textOf(row).slice(5));
      driver.after('q');
      return names;
    },
    save: (text = `${session.state.saved.source} `) =>
      driver.after({ type: 'testing', isSave: true, saved: { ...saved, source: text } }),
    screen: (unicode = true) =>
      driver
        .draw(unicode)
        .lines.map((each) => textOf(each).trimEnd())
        .join('\n'),
    /** The screen with its line breaks and indentation removed. */
    words: () => driver.screen().replaceAll(/\s+/g, ' '),
  };
  function choose(name: string): void {
    const names = driver.entries();
    const number = names.findIndex((each) => each.startsWith(name)) + 1;
    if (number === 0) throw new Error(`the menu lacks "${name}", and has: ${names.join(', ')}`);
    driver.after('?', ...String(number).split(''), 'return');
  }
  return driver;
}
