/** The pages that both editions show. Their wording is pinned once, in the snapshot. */
import { expect, test, vi } from 'vitest';
import { SEEDS } from '../../../src/course/claims/decision.ts';
import type { Prediction } from '../../../src/course/claims/prediction.ts';
import { APPLICATIONS, COUNTER } from '../../../src/course/content/applications.ts';
import { decisionsOf, experimentsOf, allDecisions } from '../../../src/course/content/experiments.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { DecisionPage } from '../../../src/learner/model/decision.ts';
import { mergeActivity, NO_ACTIVITY, type Activity } from '../../../src/learner/model/record/activity.ts';
import type { Standing, Written } from '../../../src/learner/model/standing.ts';
import { byHandPage } from '../../../src/learner/pages/by-hand.ts';
import { decisionPage } from '../../../src/learner/pages/decision.ts';
import { finishPage, libraryPage, summaryPage } from '../../../src/learner/pages/ending.ts';
import { findingsPage } from '../../../src/learner/pages/findings.ts';
import type { Action, Block, OpenPage, PageHost } from '../../../src/learner/pages/page.ts';
import { counterGuessPage, predictionPage } from '../../../src/learner/pages/prediction.ts';
import { faultFrame } from '../../../src/recording/replicas/frame.ts';
import type { Recording } from '../../../src/recording/recording.ts';
import { ROOT } from '../support/cli.ts';
import { courseMap } from '../../../src/learner/model/course-map.ts';
import { noteIncident } from '../../../src/learner/model/record/incident-activity.ts';
import { cellsOf } from '../../../src/course/claims/bad-day.ts';
import { readTuning } from '../../../src/course/claims/tuning.ts';
import type { Figure } from '../../../src/course/claims/measures.ts';
import { keptValue, noteKept } from '../../../src/learner/model/record/decision-activity.ts';
import { pageAt } from '../../../src/learner/pages/flow-pages.ts';

const DECISION = decisionsOf(ROOT)[2]!;
const PREDICTION = experimentsOf(ROOT, ALL_STEPS[1]!).find(({ id }) => id === 'drop-packets') as Prediction;
const GUESS = { text: 'How many?', answers: ['all', 'half', 'few'], right: 'c', because: 'Writes collide.' } as const;
const INCIDENT = { id: 'outage', number: 1, title: 'Outage' };
const SIGNAL = new AbortController().signal;

/** The first `passed` steps are done. Every reading of every run is 1. */
function open(page: OpenPage, setup: Record<string, any> = {}) {
  const { step = 2, passed = step, file = 'own', hasSolution = true, code = 'code', decisions = [DECISION] } = setup;
  let activity: Activity = setup.activity ?? NO_ACTIVITY;
  let work = Promise.resolve();
  const host = {
    step: ALL_STEPS[step - 1]!,
    standings: () => ALL_STEPS.map(({ number }): Standing => (number <= passed ? 'done' : 'open')),
    files: () => ALL_STEPS.map(() => ({ file, codeId: () => code }) as Written),
    takeaways: () => [],
    decisions: () => decisions,
    incidents: () => [INCIDENT],
    hasSolution: () => hasSolution,
    activity: () => activity,
    addActivity: (change) => void (activity = mergeActivity(activity, change)),
    finish: vi.fn(),
    redraw: vi.fn(),
    restart: () => model.start?.(),
    work: (run) => void (work = run(SIGNAL)),
    notify: vi.fn(),
    watch: vi.fn(),
    measure: vi.fn<PageHost['measure']>(async (runs, readings, _signal, onRun) => {
      const results = runs.map(({ args }) => setup.figuresOf?.(args) ?? readings.map(() => 1));
      for (const figures of results) onRun?.(figures);
      return results;
    }),
    record: async () => ({ recording: undefined, fault: undefined }),
    tryApplication: vi.fn<PageHost['tryApplication']>(async () => ({ frame: faultFrame(''), isObvious: false })),
  } satisfies PageHost;
  const model = page(host);
  model.start?.();
  const block = <Kind extends Block['kind']>(kind: Kind) =>
    model.blocks().find((each) => each.kind === kind) as Extract<Block, { kind: Kind }>;
  return { host, model, block, settled: () => work };
}

function press(actions: readonly Action[], key: string): void {
  (actions.find((action) => action.key?.[0] === key || action.label === key)!.run as () => void)();
}

test('a prediction holds its run until the answer, and is finished by its conclusion', async () => {
  const { host, block } = open(predictionPage(PREDICTION));
  expect(block('run').isHeld).toBe(true);
  block('choices').choose('b');
  expect([block('choices'), block('run').isHeld, block('run').args]).toEqual([undefined, undefined, PREDICTION.run]);
  await block('run').conclude({} as Recording, SIGNAL);
  expect(host.measure).toHaveBeenCalledTimes(PREDICTION.measurements.length);
  expect(host.finish).not.toHaveBeenCalled();
  block('run').onConcluded!();
  expect(host.finish).toHaveBeenCalledWith(PREDICTION);
});

test('a run that tries one of the answers says which', () => {
  const { block } = open(predictionPage({ ...PREDICTION, playsAnswer: true }));
  block('choices').choose('c');
  expect(block('run').caption).toMatch(/^You predicted c\).* This run plays a\)/);
});

test("a prediction that is the lesson's guess is asked once", () => {
  const page = predictionPage({ ...PREDICTION, isGuess: true });
  const { host, block } = open(page);
  block('choices').choose('b');
  expect(
    page(host)
      .blocks()
      .map(({ kind }) => kind),
  ).toEqual(['question', 'run']);
  expect(
    predictionPage(PREDICTION)(host)
      .blocks()
      .map(({ kind }) => kind),
  ).toContain('choices');
});

test("the guess about the counter is stored as its step's guess", () => {
  const { host, block } = open(counterGuessPage(GUESS), { step: 10 });
  block('choices').choose('a');
  expect(Object.values(host.activity().guesses)).toMatchObject([{ answer: 'a' }]);
});

test.each([
  ['passing code', { passed: 2 }, true],
  ['an open step', { passed: 1 }, false],
])('a decision on %s stores its choice, and its runs only if they are findings', async (_, setup, keepsRuns) => {
  const { host, block, settled } = open(decisionPage(new DecisionPage(DECISION)), setup);
  await settled();
  block('trials').select(DECISION.options.findIndex(({ value }) => value === DECISION.answer));
  await settled();
  expect(host.measure.mock.calls[0]![0]).toHaveLength(SEEDS.length);
  expect(host.activity().choices[DECISION.id]?.value).toBe(DECISION.answer);
  expect(Object.keys(host.activity().runs).length > 0).toBe(keepsRuns);
  expect(host.finish).toHaveBeenCalledWith(DECISION);
});

test('a decision offers a run to watch, unless it shows a withheld solution', () => {
  const page = decisionPage(new DecisionPage(DECISION));
  const { host, block } = open(page);
  press(block('buttons').actions, 'v');
  expect(host.watch.mock.lastCall![0]).toContain(DECISION.flag);
  expect(open(page, { file: 'starter', hasSolution: false }).block('buttons').actions).toEqual([]);
});

test('the summary leads only to the next step, and the library offers the optional ones', () => {
  const stepsOn = (page: OpenPage, step: number) =>
    open(page, { step })
      .block('offers')
      .actions.map(({ run }) => (run as { step: Step }).step.number);
  expect([stepsOn(summaryPage, 5), stepsOn(libraryPage, 8)]).toEqual([[6], [10, 9]]);
});

test('the findings lead to an incident until one is diagnosed, and then to the library', () => {
  const { host, block } = open(findingsPage, { step: 8 });
  const next = () => block('offers').actions.find(({ isPrimary }) => isPrimary)!.run;
  expect(next()).toEqual({ kind: 'incident', incident: INCIDENT });
  const progress = { variant: 2, stage: 'remedies', hints: 0, tried: {}, estimated: [] } as const;
  host.addActivity(noteIncident(host.activity(), INCIDENT.id, progress));
  expect(next()).toEqual({ kind: 'library' });
});

test('a copy without the exporter offers no library', () => {
  const { host } = open(findingsPage, { step: 8 });
  const progress = { variant: 2, stage: 'remedies', hints: 0, tried: {}, estimated: [] } as const;
  host.addActivity(noteIncident(host.activity(), INCIDENT.id, progress));
  const offered = (lacksLibrary: boolean) =>
    [courseMap({ ...host, lacksLibrary }), findingsPage({ ...host, lacksLibrary }).blocks()].map((page) =>
      JSON.stringify(page).includes('your library'),
    );
  expect([offered(false), offered(true)]).toEqual([
    [true, true],
    [false, false],
  ]);
});

test("the map has the course in order, with the learner's choices, and opens a passing step's decision", async () => {
  const { host, block, settled } = open(decisionPage(new DecisionPage(DECISION)));
  const row = () => courseMap(host).find(({ code }) => code === 'd1')!;
  expect(
    courseMap(host)
      .map(({ code }) => code)
      .join(' '),
  ).toBe('1 2 d1 3 4 5 6 7 8 i1 f e 9 10');
  expect(row()).toMatchObject({ note: 'not decided yet', to: { kind: 'decision' } });
  block('trials').select(1);
  await settled();
  // Every value meets the goals here, and the findings name the first that does.
  expect(row().note).toBe(DECISION.options[0]!.label);
  expect(courseMap({ ...host, standings: () => ALL_STEPS.map(() => 'open') })[2]!.to).toMatchObject({ kind: 'step' });
});

/** Keeps these values, by the flags of their decisions. */
function decided(values: Record<string, string>): Activity {
  const changes = allDecisions(ROOT).flatMap((each) =>
    each.flag in values ? noteKept(NO_ACTIVITY, each, values[each.flag]!) : [],
  );
  return changes.reduce<Activity>(mergeActivity, NO_ACTIVITY);
}

/** A fanout of 1 spreads in 11 rounds, each further peer saves 2, and no proxies means that nothing arrives. */
function figuresOfDay(args: readonly string[]): Figure[] {
  const { fanout = 1, proxies } = readTuning(args);
  return proxies === 0 ? ['never', 'never', 90, 60_000] : [32 - 2 * fanout, 15, fanout > 1 ? 0 : 15, 20_000 * fanout];
}

async function openEnding(activity: Activity, setup = {}) {
  const opened = open(finishPage, {
    step: 8,
    activity,
    decisions: allDecisions(ROOT),
    figuresOf: figuresOfDay,
    ...setup,
  });
  await opened.settled();
  const rows = () => opened.block('days').rows.map((row) => [row.label, ...cellsOf(row)].join(' '));
  return { ...opened, rows, text: () => JSON.stringify(opened.model.blocks()) };
}

test('the ending compares the settings with untuned ones, and keeps each trial after a restart', async () => {
  const { host, block, rows, settled } = await openEnding(decided({ '--fanout': '3' }));
  expect(rows()).toEqual(['Untuned 11 11 15 5', 'Yours 7 11 0 15']);
  expect(block('list').items).toEqual([
    'Gain: The update reached every node in 7 rounds instead of 11, and 0 live nodes were declared dead instead of 15.',
    'Cost: Each node sent 15 messages a round instead of 5.',
  ]);
  block('settings').change([200, 2, 2, 3, 4.5, 5]);
  await settled();
  expect(rows().slice(2)).toEqual(['Untuned, 200 nodes 11 11 15 2.5', 'With fanout 2, 200 nodes 9 11 0 5']);
  expect(block('days').baseline.label).toBe('Untuned, 200 nodes');

  const again = await openEnding(host.activity());
  expect([again.rows(), again.host.measure.mock.calls]).toEqual([rows(), []]);
  const edited = await openEnding(host.activity(), { code: 'edited' });
  expect(edited.host.measure.mock.calls[0]![0]).toHaveLength(2 * SEEDS.length);
  expect(edited.rows().at(-1)).toContain('on earlier code');
});

test('the ending finishes a trial that was left early', async () => {
  const { host, block, settled } = await openEnding(decided({ '--fanout': '3' }));
  host.measure.mockImplementationOnce(async (runs, _readings, _signal, onRun) => {
    onRun!(figuresOfDay(runs[0]!.args));
    return [];
  });
  block('settings').change([100, 2, 2, 3, 4.5, 5]);
  block('settings').change([100, 4, 2, 3, 4.5, 5]);
  await settled();
  expect(block('days').rows.map(({ runs }) => runs.length)).toEqual([20, 20, 20, 20]);
});

test('a won decision warns before another value becomes the setting, even before its runs', async () => {
  const { host, block, settled } = open(decisionPage(new DecisionPage(DECISION)));
  block('trials').select(0);
  await settled();
  host.measure.mockImplementation(async () => []);
  block('trials').select(3);
  expect(block('answer')).toMatchObject({ tone: 'bad', text: 'If you go on now, your setting becomes fanout 6.' });
});

test('the ending claims no gain without a decision, or with bad ones', async () => {
  const undecided = await openEnding(NO_ACTIVITY);
  expect([undecided.rows().length, undecided.block('list').items]).toEqual([
    1,
    [expect.stringContaining('not decided')],
  ]);
  const { block } = await openEnding(decided({ '--proxies': '0' }));
  expect(block('list').items).toEqual([
    'Gain: No figure is better than with untuned settings.',
    expect.stringContaining('Cost: The day ended before the update reached every node'),
  ]);
});

test('a figure says whose code it measured', async () => {
  expect((await openEnding(NO_ACTIVITY)).text()).toContain('They ran on your code.');
  const unwritten = await openEnding(NO_ACTIVITY, { passed: 3 });
  expect(unwritten.text()).toContain('They ran on the reference solution.');
  expect(unwritten.host.measure.mock.calls[0]![0][0]!.isReference).toBe(true);
  const estimate = async (setup: object) =>
    (
      await open(findingsPage, { step: 3, ...setup })
        .block('form')
        .submit([30, 2, 50], SIGNAL)
    ).at(-1);
  expect(await estimate({})).toContain('from the reference solution');
  expect(await estimate({ hasSolution: false })).toContain('not released');
});

test('a decision that is opened from the map can change the setting', async () => {
  const { host, model, block, settled } = open(pageAt({ kind: 'decision', decision: DECISION }));
  block('trials').select(2);
  await settled();
  press(
    model.blocks().flatMap((each) => (each.kind === 'buttons' ? each.actions : [])),
    'Make fanout 3 your setting',
  );
  expect(keptValue(host.activity(), DECISION)).toBe('3');
});

test('an estimate is stored, and becomes part of the file', async () => {
  const { block } = open(findingsPage, { step: 8 });
  const answer = await block('form').submit([30, 2, 50], SIGNAL);
  expect([block('form').answer, block('form').fields.map(({ example }) => example)]).toEqual([answer, [30, 2, 50]]);
  expect(block('file').content).toContain(answer[0]);
});

test("each application's moves outlast the page, up to a limit", async () => {
  const history = new Map();
  const { host, block, settled } = open(byHandPage(COUNTER, history));
  await settled();
  for (let count = 0; count <= 100; count++) press(block('replicas').actions[1]!, '1');
  expect(host.notify).toHaveBeenCalledOnce();
  press(block('replicas').shared, 'u');
  press(block('replicas').others, `Try the ${APPLICATIONS[1]!.name}`);
  expect(host.tryApplication.mock.lastCall!.slice(0, 2)).toEqual([APPLICATIONS[1], []]);
  expect(open(byHandPage(COUNTER, history)).host.tryApplication.mock.lastCall![1]).toHaveLength(99);
});

test('the wording of every page', async () => {
  const pages = [
    open(predictionPage(PREDICTION)),
    open(counterGuessPage(GUESS)),
    open(decisionPage(new DecisionPage(DECISION))),
    open(summaryPage, { step: 5 }),
    open(finishPage, { step: 8 }),
    open(findingsPage, { step: 8 }),
    open(libraryPage, { step: 8 }),
    open(byHandPage(COUNTER, new Map())),
  ];
  const wording = [];
  for (const { model, settled } of pages) {
    await settled();
    const words: string[] = [];
    JSON.stringify([{ title: model.title }, model.blocks()], (key, value) => {
      if (/^(title|text|label|note|caption|headline|command)$/.test(key) && value) words.push(value);
      return /^(model|run|to|baseline|latest)$/.test(key) ? undefined : value;
    });
    wording.push([`# ${model.name}`, ...words].join('\n'));
  }
  await expect(`${wording.join('\n\n')}\n`).toMatchFileSnapshot('golden/pages.txt');
});
