import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ProgressBoard, type ProgressReport } from '../../room/board/board.ts';
import { rehearseProgress } from '../../room/board/rehearsal.ts';
import { reportLimiter, reportRoute } from '../../room/board/reporting.ts';
import { serveBoard } from '../../room/board/server.ts';
import { Caller } from '../../room/channel/caller.ts';
import { startWebServer } from '../../room/web-server.ts';
import type { StepStatus } from '../../../../src/course/content/step-status.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { solvedSteps } from '../../../../src/learner/progress/catch-up-history.ts';
import { catchUp } from '../../../../src/learner/progress/replace-files.ts';
import { lookAt } from '../../../../src/learner/progress/written-files.ts';
import { saveProgress, STATE_FILE } from '../../../../src/learner/progress/store.ts';
import { AT_THE_START } from '../../../../src/learner/progress/state-format.ts';
import { initialState } from '../../../../src/watch/session/reduce.ts';
import { readStatus, StatusWriter } from '../../watch/status-file.ts';
import { learnersRepository } from '../../../../test/unit/learner/progress/repository.ts';

function report(name: string, changes: Partial<StepStatus> = {}, help = false): ProgressReport {
  const status = { step: 3, state: 'failing', passed: 9, total: 15, failure: 'breaks ties', idleSeconds: 0 } as const;
  const { idleSeconds = 0 } = changes;
  const effort = { hasBegun: true, failingSeconds: idleSeconds, tryingSeconds: idleSeconds };
  return { learner: name, name, help, status: { ...status, effort, ...changes } };
}

test('the board sorts by need, groups by failure, and gives the projector only totals', () => {
  let now = 0;
  const board = new ProgressBoard(() => now);
  board.receive(report('Gone', {}, true));
  now = 20_000;
  board.receive(report('Done', { state: 'done', failure: undefined, idleSeconds: 900 }));
  board.receive(report('Busy'));
  board.receive(report('Ann', { idleSeconds: 200 }));
  board.receive(report('Ben', { idleSeconds: 600 }));
  board.receive(report('Hand', { step: 2 }, true));

  const { rows, groups } = board.view();
  expect(rows.map(({ name, need }) => `${name}: ${need}`)).toEqual([
    'Hand: asked for help',
    'Ben: stuck',
    'Ann: stuck',
    'Busy: working',
    'Done: finished',
    'Gone: offline',
  ]);
  expect(groups.map(({ names }) => names)).toEqual([['Ben', 'Ann', 'Busy'], ['Hand']]);
  expect(board.totals()).toEqual([
    { step: 2, working: 1 },
    { step: 3, working: 3 },
  ]);
  expect(board.positions()).toEqual([1, 2, 2, 2, 3]);
});

test('a learner who stops after the counter has finished a part, unlike one who has not started it', () => {
  const board = new ProgressBoard(() => 0);
  const effort = { hasBegun: false, failingSeconds: 0, tryingSeconds: 0 };
  const writing = { step: 10, state: 'writing', failure: undefined, idleSeconds: 600 } as const;
  board.receive(report('Stopped', { ...writing, gap: 'createCart', effort: { ...effort, hasBegun: true } }));
  board.receive(report('Blank', { ...writing, gap: 'createCounter', effort }));
  board.receive(report('Failing', { step: 10, gap: 'createCart', idleSeconds: 200 }));
  const rows = board.view().rows.map(({ name, need }) => `${name}: ${need}`);
  expect(rows).toEqual(['Failing: stuck', 'Blank: not started', 'Stopped: finished a part']);
  expect(board.totals()).toEqual([{ step: 10, working: 2 }]);
});

test("a phone has a row only while it asks for help, and never replaces its browser's row", () => {
  const board = new ProgressBoard(() => 0);
  board.receive(report('Ann'));
  const rowsAfter = (help: boolean) => {
    for (const name of ['Ann', 'Ben']) board.receiveFromPhone({ learner: name, name, help });
    return board.view().rows.map(({ name, need }) => `${name}: ${need}`);
  };
  expect(rowsAfter(true)).toEqual(['Ben: asked for help', 'Ann: working']);
  expect(rowsAfter(false)).toEqual(['Ann: working']);
});

test('a rehearsal has learners with every need, and the badge of one who finishes gains the step', () => {
  const board = new ProgressBoard(() => 0);
  const finished: unknown[] = [];
  const learners = Array.from({ length: 30 }, (_, id) => ({
    id,
    name: `Ann ${id}`,
    node: { read: () => undefined },
    updateBadge: (changes: object) => finished.push(changes),
  }));
  rehearseProgress(board, learners as never)();
  const { rows, requests } = board.view();
  const done = rows.filter(({ need }) => need === 'finished');
  expect([...new Set(rows.map(({ need }) => need))]).toEqual(['asked for help', 'stuck', 'working', 'finished']);
  expect(finished).toEqual(done.map(() => ({ solved: [4] })));
  // Every third learner is willing to ask, and does so after 400 of the 480 seconds that have passed.
  expect(requests.filter(({ learner }) => Number(learner) % 3 !== 0)).toEqual([]);
  for (const { status } of rows.filter(({ need }) => need === 'asked for help')) {
    expect(status).toMatchObject({ state: 'failing', gap: 'spread' });
    expect(status!.idleSeconds).toSatisfy((seconds: number) => seconds > 400 && seconds <= 480);
  }
});

test('reports need the secret, and the reply says nothing about the class', async () => {
  const board = new ProgressBoard(() => 0);
  const web = await startWebServer('127.0.0.1', 0, { pages: new Map(), routes: [reportRoute(board, 'secret')] });
  onTestFinished(web.close);
  const send = (secret: string, body: object) =>
    new Caller(`http://127.0.0.1:${web.port}`, 'progress', secret).call(body);
  expect(await send('secret', report('Ann'))).toEqual({ instance: expect.any(String), isHelpCleared: false });
  expect(await send('wrong', report('Eve'))).toBe('refused');
  expect(await send('secret', { ...report('Eve'), learner: 'x'.repeat(101) })).toBe('unreachable');
  expect(board.view().rows).toEqual([{ name: 'Ann', need: 'working', status: report('Ann').status }]);
});

test('reports are limited to five a second for each learner', () => {
  let now = 0;
  const allows = reportLimiter(() => now);
  expect(Array.from({ length: 9 }, () => allows('ann')).filter(Boolean)).toHaveLength(5);
  expect(allows('bob')).toBe(true);
  now = 1_000;
  expect(allows('ann')).toBe(true);
});

test("the board's data needs the key in its URL", async () => {
  const { url, close } = await serveBoard(new ProgressBoard(() => 0));
  onTestFinished(close);
  const { origin, hash } = new URL(url);
  expect(await new Caller(origin, 'board', '').call({})).toBe('refused');
  expect(await new Caller(origin, 'board', hash.slice(1)).call({})).toMatchObject({ rows: [] });
});

test('a cleared request stays cleared until the learner asks again', () => {
  const board = new ProgressBoard(() => 0);
  const requestsAfter = (help: boolean) => {
    board.receive(report('Ann', {}, help));
    return board.view().requests.length;
  };
  expect(requestsAfter(true)).toBe(1);
  board.clearHelp('Ann');
  expect([true, false, true].map(requestsAfter)).toEqual([0, 0, 1]);
});

test('the status has no messages or output, and only a new best counts as progress', () => {
  const { root } = learnersRepository();
  const writer = new StatusWriter(root);
  const save = (passing: number, seconds: number) => {
    const tests = ['a', 'b', 'c'].map((title, i) => ({
      title,
      further: false,
      passed: i < passing,
      message: 'private',
    }));
    writer.write(
      {
        ...initialState(AT_THE_START, 'steps'),
        tests: { isRunning: false, outcome: { step: 1, tests, printed: 'private' } },
      },
      seconds * 1000,
    );
    return readStatus(root, join(root, 'steps'), seconds * 1000);
  };
  expect(JSON.stringify(save(1, 0))).not.toContain('private');
  save(0, 100);
  expect(save(1, 200)).toMatchObject({
    step: 1,
    state: 'failing',
    passed: 1,
    total: 3,
    failure: 'b',
    idleSeconds: 200,
  });
  expect(save(3, 300)).toMatchObject({ state: 'done', idleSeconds: 0 });
});

test('a caught-up, failing or since-edited step is not solved', () => {
  const { root, write, solution } = learnersRepository();
  catchUp(root, STEPS[1]!, new Date(0));
  write(1, `${solution(1)}// mine\n`);
  const results = lookAt(root, 'steps').map(({ fingerprint }, i) => [i + 1, { of: fingerprint, passed: i !== 2 }]);
  saveProgress(join(root, STATE_FILE), { ...AT_THE_START, tested: Object.fromEntries(results) });
  write(4, 'edited');
  expect(solvedSteps(root, 'steps')).toEqual([2]);
});

test('the board says who has made each decision, among those who report their decisions', () => {
  const decisions = ['fanout', 'stop', 'proxies'].map((id) => ({ id, title: id.toUpperCase() }));
  const board = new ProgressBoard(() => 0, decisions);
  board.receive({ learner: 'b', name: 'Ben', help: false, decided: ['fanout', 'of another course'] });
  board.receive({ learner: 'a', name: 'Ann', help: false, decided: ['fanout', 'stop'] });
  board.receiveFromPhone({ learner: 'p', name: 'Phil', help: true });
  expect(board.view().decisions).toEqual([
    { title: 'STOP', decided: ['Ann'], undecided: ['Ben'] },
    { title: 'FANOUT', decided: ['Ann', 'Ben'], undecided: [] },
  ]);
});
