import { describe, expect, test } from 'vitest';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { classifyTodo } from '../../../src/host/failure/failure.ts';
import { textOf, widthOf } from '../../../src/platform/text/line.ts';
import {
  explainedBy,
  failing,
  FAILURE,
  found,
  GREEN,
  KEYS,
  openSession,
  recording,
  RED,
  RESET,
  tested,
  TESTS,
} from './fake-session.ts';
import type { TestOutcome } from '../../../src/runner/tests/outcome.ts';
import { openPlayer, seek } from '../../../src/playback/player.ts';

const PROBLEM = {
  kind: 'type',
  file: 'steps/01-peer-selection/select-peers.ts',
  line: 20,
  message: 'Type mismatch.',
} as const;
const FINDINGS = found({
  simulation: { recording: recording() },
  players: { standard: seek(openPlayer(recording()), 3) },
  problems: [PROBLEM],
});
const failed = (changes: Partial<TestOutcome>, step = 1) =>
  tested({ ...RED, step, tests: [{ ...FAILURE, ...changes }] });

function busyScreen() {
  const bonus = { title: 'is fast', further: true, passed: false, message: 'hidden' };
  const progress = { tested: { 2: { of: 'step 2', passed: true }, 3: { of: 'step 3', passed: true } } };
  const outcome = { ...RED, printed: 'hello from my code\n', tests: [...RED.tests, bonus] };
  return openSession({ files: ['own', 'own', 'reference'], progress }).after(tested(outcome), FINDINGS);
}

test.each([
  [81, 10],
  [80, 24],
  [120, 40],
  [40, 12],
])('the result at %i×%i', async (columns, rows) => {
  await expect(busyScreen().resize(columns, rows).screen(false)).toMatchFileSnapshot(
    `golden/result-${columns}x${rows}.txt`,
  );
});

test.each([
  ['tests', TESTS],
  ['steps', 'l'],
  ['hint', 'h'],
  ['menu', '?'],
  ['help', KEYS],
])('the %s page', async (name, key) => {
  await expect(busyScreen().resize(80, 24).after(key).screen(false)).toMatchFileSnapshot(`golden/${name}.txt`);
});

test('no screen overflows a window of any size', () => {
  for (const keys of [[], ['t'], ['l'], ['h'], ['d', 'y'], ['?'], ['c'], ['n']]) {
    const watch = busyScreen().after(...keys);
    for (let columns = 1; columns <= 130; columns += 13) {
      for (let rows = 1; rows <= 50; rows += 5) {
        const { lines } = watch.resize(columns, rows).draw();
        expect(lines.length).toBeLessThanOrEqual(rows);
        expect(Math.max(0, ...lines.map(widthOf))).toBeLessThanOrEqual(columns);
      }
    }
  }
});

describe('in ten rows', () => {
  test('a long account of what the code did leaves room for what was expected', () => {
    const message = `your code  did ${'this and that '.repeat(60)}\nexpected   less\nbecause    of that`;
    const screen = openSession()
      .resize(81, 10)
      .after(failed({ explanation: undefined, message }), FINDINGS)
      .screen();
    expect(screen).toMatch(/your code {2}did this[^]* …\n {4}expected {3}less\n/);
    expect(screen).toMatch(/↓ \d+ more lines/);
  });

  test('the evidence is shortened before the reason, and only between words', () => {
    const because = 'every word of this reason matters '.repeat(3).trim();
    const failure = explainedBy({
      given: ['unbreakable '.repeat(20)],
      did: 'unbreakable '.repeat(20),
      expected: 'less',
      because,
    });
    const screen = openSession().resize(81, 10).after(failed(failure), FINDINGS).screen();
    expect(screen.replaceAll(/\s+/g, ' ')).toContain(`because ${because}`);
    expect(screen).toMatch(/given {6}unbreakable[^]*your code {2}unbreakable[^]*unbreakable …\n {4}expected/);
    expect(screen).toMatch(/↓ \d+ more line/);
  });

  test.each([[[]], [['a further case:']]])(
    'a long "given" after %j keeps its last events, and counts the others',
    (heading) => {
      const given = [...heading, ...Array.from({ length: 9 }, (_, index) => `event ${index + 1}`)];
      const failure = explainedBy({ given, did: 'this', expected: 'that', because: 'a rule' });
      const screen = openSession().resize(81, 10).after(failed(failure)).screen();
      const [, note, dropped, first] = /given {6}(.*?) ?\(after (\d) events\) event (\d)/.exec(screen)!;
      expect([note, Number(first)]).toEqual([heading.join(), Number(dropped) + 1]);
      expect(screen).toMatch(/\n {15}event 9\n {4}your code[^]*because {4}a rule/);
    },
  );

  test('a failure that is shown whole announces no more lines, but its picture', () => {
    const text = 'word '.repeat(20);
    const failure = explainedBy({
      given: ['a round'],
      did: text,
      expected: 'less',
      because: text,
      replay: 'node rumor play 2',
    });
    const screen = openSession().resize(81, 10).after(failed(failure)).screen();
    expect(screen).not.toMatch(/more line/);
    expect(screen).toContain('↓ picture');
  });

  test('a passing step plays its run', () => {
    expect(openSession().resize(81, 10).after(tested(GREEN), FINDINGS).screen()).toMatch(/round 3\/3[^]*fair share/);
  });
});

describe('the header', () => {
  const row = (watch: ReturnType<typeof openSession>, index: number) => watch.screen().split('\n')[index]!.trim();

  test('says when the result below it is that of the previous save, which is dimmed', () => {
    const watch = openSession();
    const styles = () =>
      watch
        .draw()
        .lines.flatMap((each) => (textOf(each).includes(FAILURE.title) ? each.map(({ style }) => style) : []));
    expect(row(watch, 0)).not.toContain('last result');
    watch.after(tested(RED));
    expect(styles()).toContain('bold');
    expect(row(watch.save(), 0)).toContain('testing …; showing last result');
    expect(styles()).toEqual(['dim']);
    expect(watch.after(failing()).screen()).not.toMatch(/last result|tests pass/);
  });

  test('names the line that failed, and the first TODO when nothing has', () => {
    const file = 'steps/01-peer-selection/select-peers.ts';
    expect(row(openSession().after(tested(RED)), 1)).toBe(`${file}:17`);
    expect(row(openSession().after(failed({ place: undefined })), 1)).toBe(file);
    expect(row(openSession(), 1)).toBe(`${file}:11`);
  });

  test.each(STEPS)('counts the tests of step $number in a narrow window', (step) => {
    const place = { file: `steps/${fileOf(step)}`, line: 123 };
    const tests = Array.from({ length: 43 }, (_, i) => ({
      ...FAILURE,
      passed: i < 29,
      explanation: undefined,
      message: 'no',
      place,
    }));
    const watch = openSession({ step: step.number })
      .resize(40, 12)
      .after(tested({ ...RED, step: step.number, tests }));
    expect(row(watch, 0)).toMatch(new RegExp(`${step.title} +29 of 43 pass`));
    expect(watch.screen()).toMatch(/[a-z]\.ts:123$/m);
  });
});

describe('the footer', () => {
  test.each([20, 40, 60, 80])('always offers the menu and quitting (%i columns)', (columns) => {
    expect(openSession().resize(columns, 40).screen()).toMatch(/\? menu {2}q quit$/);
  });

  test('offers a hint to a learner who is stuck, and the next step to one who is not', () => {
    expect(openSession().after(tested(RED)).screen()).toMatch(/\n h hint {2}l course {2}\? menu {2}q quit$/);
    expect(openSession({ step: 3, files: [] }).screen()).toMatch(/enter go to step 1/);
    expect(openSession().after(tested(GREEN), 'return').screen()).toContain('enter next step');
  });

  test('offers more time to code that was stopped', () => {
    const watch = openSession().after(tested({ ...RED, tests: [{ ...FAILURE, isStopped: true }] }));
    expect(watch.screen()).toContain('enter retry with more time');
    expect(watch.after('return').session.state.isPatient).toBe(true);
    expect(watch.host.runTests).toHaveBeenCalledOnce();
    expect(watch.screen()).not.toContain('more time');
  });

  test('gives way to a question, but not to a notice', () => {
    expect(openSession().after(RESET).words()).toMatch(
      /Reset 01-peer-selection\/select-peers\.ts to the starter.* \[y\/N\]$/,
    );
    expect(openSession().after(RESET, 'n').screen()).toMatch(/ Nothing was changed\.\n h hint.*q quit$/);
  });
});

describe('the result page', () => {
  test('does not count the tests before a stop as passing', () => {
    const screen = openSession()
      .after(tested({ ...GREEN, trouble: { message: 'It is idle.', stopped: true } }))
      .screen();
    expect(screen).toContain('1 of 1 tests had passed before the run was stopped');
    expect(screen).not.toMatch(/tests pass|all \d+ pass/);
  });

  test('counts bonus tasks only once the step passes', () => {
    const bonus = [0, 1, 2, 3].map((i) => ({
      title: `task ${i >> 1}: part ${i}`,
      further: true,
      passed: i < 2,
      message: 'no',
    }));
    const withBonus = (outcome: typeof RED) =>
      openSession().after(tested({ ...outcome, tests: [...outcome.tests, ...bonus] }), found({ simulation: {} }));
    expect(withBonus(GREEN).screen()).toContain('Bonus tasks: 1 of 2 done (press ? and choose "List the tests")');
    expect(withBonus(GREEN).after(TESTS).screen()).toMatch(/ok task 0: part 1\n {2}\. {2}task 1: part 2\n {4}no/);
    expect(withBonus(RED).screen()).not.toContain('Bonus');
    expect(withBonus(RED).after(TESTS).screen()).toContain('Bonus tasks: 4 (shown once the tests above pass)');
  });

  test('says that v opens the run that a failure names', () => {
    const failure = explainedBy({ ...FAILURE.explanation!, replay: 'node rumor play 1 --seed 3' });
    expect(openSession().after(failed(failure)).screen()).toContain(
      'replay     press v, or run: node rumor play 1 --seed 3',
    );
  });

  test('says why the simulation stopped', () => {
    const simulation = { fault: { sentence: 'node 3 threw', round: 1, place: 'a.ts:4' } };
    expect(openSession().after(tested(GREEN), found({ simulation })).screen()).toContain(
      'simulation: node 3 threw\n    at a.ts:4',
    );
  });

  test('says that an earlier step is broken, unless this one passes', () => {
    const says = (passed: boolean, outcome = RED) =>
      openSession({ step: 2, files: ['own', 'own'], progress: { tested: { 1: { of: 'step 1', passed } } } })
        .resize(81, 10)
        .after(tested({ ...outcome, step: 2 }))
        .screen()
        .includes('This step depends on step 1, which is failing. Fix that first.');
    expect([says(false), says(true), says(false, GREEN)]).toEqual([true, false, false]);
  });

  test('says that an error comes from an earlier step', () => {
    const screen = (message: string, step: number) => {
      const place = { file: `steps/${fileOf(STEPS[step - 1]!)}`, line: 12 };
      return openSession({ step: 4 })
        .resize(81, 10)
        .after(failed({ explanation: undefined, message, failure: classifyTodo(message), place }, 4))
        .screen();
    };
    expect(screen('TODO step 01: pick', 1)).toContain(
      'select-peers.ts:12\n    This comes from step 1, which is unfinished.',
    );
    expect(screen('TypeError: no', 1)).toContain('This line is in step 1, which step 4 depends on.');
    for (const message of ['TODO step 04: tell', 'TypeError: no'])
      expect(screen(message, 4)).not.toMatch(/comes from|is in step/);
  });

  test('says what stopped the tests, where, and which key fixes it', () => {
    const trouble = { message: 'Unexpected token', place: { file: 'steps/x.ts', line: 3 }, reset: true } as const;
    const screen = openSession()
      .resize(81, 10)
      .after(tested({ ...RED, tests: [], trouble }))
      .screen();
    expect(screen).toMatch(
      /failed to run.*\n {4}Unexpected token\n {4}To restore the starter, .*"Reset this step"\.\n {4}at steps\/x\.ts:3/,
    );
  });
});

test("the map keeps a step's last result, and says why others fail", () => {
  const list = (files: readonly ('own' | 'starter')[], passed: boolean, first = 'step 1') => {
    const results = Object.fromEntries(
      [1, 2, 3].map((step) => [step, { of: step === 1 ? first : `step ${step}`, passed }]),
    );
    return openSession({ step: 3, files, progress: { tested: results } })
      .after('l')
      .words();
  };
  expect(list(['own', 'own', 'own'], true, 'older')).toMatch(/1 Peer selection done 2 Push done/);
  expect(list(['starter', 'own', 'own'], false)).toMatch(/1 Peer selection not started 2 Push needs step 1/);
  expect(list(['own', 'own', 'own'], true)).not.toContain('needs step');
});
