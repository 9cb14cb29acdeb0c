import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ENTRIES } from '../../../src/course/content/menu-entries.ts';
import { activityIn } from '../../../src/learner/progress/folder-activity.ts';
import { loadProgress, moveTo, STATE_FILE } from '../../../src/learner/progress/store.ts';
import { REQUIRED_STEPS } from '../../../src/course/content/course-steps.ts';
import { ROOT } from '../support/cli.ts';
import { drive, HAS_TERMINAL, workshopCopy } from '../support/terminal.ts';

const STEP_1 = 'steps/01-peer-selection/select-peers.ts';
const STEP_2 = 'steps/02-push/push.ts';

const WRITTEN_BY_A_LEARNER = `
import type { NodeId, SelectPeers } from '../../src/gossip/types.ts';

export const selectPeers: SelectPeers = (self, members, fanout, random) => {
  const others = members.filter((member) => member !== self);
  const chosen: NodeId[] = [];
  while (chosen.length < fanout && others.length > 0) {
    chosen.push(others.splice(random.int(others.length), 1)[0]!);
  }
  return chosen;
};
`;

/** The cursor shows, and the screen is that of before. */
const GIVEN_BACK = /\x1b\[\?25h\x1b\[\?1049l$/;

describe.skipIf(!HAS_TERMINAL)('the loop on a terminal (which the program `script` lends us)', () => {
  test('leads a learner from the first failure into step 2, over a mistake and an endless loop', async () => {
    const root = workshopCopy();
    const save = (file: string, text: string): void => writeFileSync(join(root, file), text);
    const loop = drive(root, ['start', '--no-open']);

    await loop.shows('Press any key');
    loop.press('x');
    await loop.shows('The problem');
    loop.press('\r');
    const first = await loop.shows('Implement selectPeers on line');
    expect(first).toMatch(/Step 1 of \d+: Peer selection/);
    expect(first).toContain(`${STEP_1}:`);

    save(STEP_1, WRITTEN_BY_A_LEARNER.replace('members.filter((member) => member !== self)', '[...members]'));
    expect(await loop.shows('x never returns self')).toMatch(/because +\w/);

    save('steps/helper.ts', "throw new Error('as it was');");
    save(STEP_1, `import '../helper.ts';${WRITTEN_BY_A_LEARNER}`);
    await loop.shows('as it was');
    save('steps/helper.ts', "throw new Error('saved again');");
    await loop.shows('saved again');

    save(STEP_1, 'while (true);');
    await loop.shows('This is probably an infinite loop');

    save(STEP_1, WRITTEN_BY_A_LEARNER);
    const green = await loop.shows(/all \d+ pass/);
    expect(green).toContain(`[#${'.'.repeat(REQUIRED_STEPS.length - 1)}] 1 done`);
    expect(green).toMatch(/Step 1 of \d+/);
    // A busy machine skips frames, so no particular round is sure to appear.
    await loop.shows(/round +[1-9]\d*\/\d+/);

    loop.press('\r');
    await loop.shows('Random peer selection: each node');
    loop.press('\r');
    await loop.shows(/Step 2 of[^]*The problem/);
    loop.press('\r');
    await loop.shows('Implement push on line');
    loop.press('h');
    await loop.shows(/Hint 1 of \d/);
    loop.press('h');
    await loop.shows(/Hint 2 of \d/);
    await loop.choose(ENTRIES.tests);
    await loop.shows('  .  ');
    loop.press('l');
    await loop.shows('you are here');
    loop.press('q');
    await loop.shows('? menu');
    await loop.choose(ENTRIES.keys);
    await loop.shows('Catch-up and reset back up');
    loop.press('\r');
    await loop.shows('Implement push on line');
    loop.press('q');

    expect(await loop.ended).toBe(0);
    expect(loop.raw()).toMatch(/\x1b\[\?1049lRun npm start to resume\.\r\n$/);
    expect(JSON.parse(readFileSync(join(root, '.workshop', 'state.json'), 'utf8'))).toMatchObject({ current: 2, tested: { 1: { passed: true } } });
    const activity = activityIn(root).read();
    expect(Object.values(activity.hints)).toMatchObject([{ count: 2 }]);
  });

  test("a second watch mode keeps the first one's results, and a passing version outlasts a breaking save", async () => {
    const root = workshopCopy();
    const step = join(root, 'steps/01-peer-selection/select-peers.ts');
    const own = readFileSync(join(ROOT, 'solutions/01-peer-selection/select-peers.ts'), 'utf8').replaceAll('chosen', 'mine');
    writeFileSync(step, own);
    const [first, second] = [drive(root, ['start', '1', '--no-open']), drive(root, ['start', '1', '--no-open'])];
    for (const watch of [first, second]) await watch.shows(/all \d+ pass/);
    writeFileSync(step, own.replace('return mine;', 'return [];'));
    await first.shows('h hint');
    first.press('h');
    await first.shows('Hint 1 of');
    for (const watch of [first, second]) {
      watch.signal('SIGHUP');
      await watch.ended;
    }
    const activity = activityIn(root).read();
    expect([Object.values(activity.hints), Object.values(activity.passes)]).toMatchObject([[{ count: 1 }], [{ source: own }]]);
  });

  test('catches up, plays full screen, follows what another terminal does, and lets undo bring the files back', async () => {
    const root = workshopCopy();
    const before = readFileSync(join(root, STEP_2), 'utf8');
    const rumor = (...args: string[]): string => execFileSync(process.execPath, ['rumor.js', ...args], { cwd: root, encoding: 'utf8' });
    const loop = drive(root, ['start', '--no-open']);

    await loop.shows('Press any key');
    loop.press(' ');
    await loop.shows('The problem');
    await loop.choose(ENTRIES.guess);
    await loop.shows('Guess first:');
    loop.press('b');
    await loop.shows('You guessed b.');
    await loop.choose(ENTRIES.catchUp);
    await loop.shows('Catch up to which step');
    loop.press('3');
    await loop.shows('Caught up: step 1, 2.');
    const caughtUp = await loop.shows(/Step 3 of \d+: Merge +0 of \d written/);
    expect(caughtUp).toContain(`[==>${'.'.repeat(REQUIRED_STEPS.length - 3)}] 0 done, 2 caught up`);
    expect(caughtUp).toContain('Caught up: step 1, 2.');
    expect(caughtUp).toMatch(/h hint.*q quit/);
    expect(readFileSync(join(root, STEP_2), 'utf8')).toBe(readFileSync(join(root, 'solutions', '02-push', 'push.ts'), 'utf8'));

    rumor('catch-up', '4');
    await loop.shows(/Step 4 of \d+: Rumor decay +0 of \d written/);
    expect(loadProgress(join(root, STATE_FILE)).progress.current).toBe(4);

    loop.press('l');
    expect((await loop.shows('you are here')).match(/ caught up *$/gm)).toHaveLength(3);
    loop.press('2\r');
    await loop.shows(/Step 2 of \d+: Push +all \d+ pass/);
    await loop.shows(/round +\d+\//);
    loop.press('v');
    await loop.shows('q back');
    loop.press(' ');
    await loop.shows('PAUSED');
    expect(await loop.shows('q back')).toContain('Push, standard run');
    loop.press('q');
    await loop.shows('enter decide');

    await loop.choose(ENTRIES.reset);
    await loop.shows('to the starter?');
    loop.press('n');
    expect(await loop.shows('Nothing was changed.')).toMatch(/enter decide.*q quit/);

    loop.press('v');
    await loop.shows('q back');
    // From the viewer too, Ctrl-C leaves at once.
    loop.press('\x03');
    expect(await loop.ended).toBe(0);
    expect(loop.raw()).toMatch(/Run npm start to resume\.\r\n$/);

    rumor('undo');
    rumor('undo');
    expect(readFileSync(join(root, STEP_2), 'utf8')).toBe(before);
  });

  test('lends the terminal to an editor that has no window of its own, remembers which it was, and gives it back on SIGHUP', async () => {
    const root = workshopCopy();
    const editor = join(root, 'editor.sh');
    writeFileSync(editor, 'printf "\\033[1;1Hyou edit $1"\nread line\necho "$line" >> "$1"\n');
    const loop = drive(root, ['start', '1', `--editor 'sh ${editor}'`]);
    await loop.shows(/Step 1 of \d+/);
    loop.press('l2\r');
    await loop.shows(`you edit ${join(root, STEP_2)}`);
    loop.press('// by hand\r');
    await loop.shows(/Step 2 of \d+: Push +0 of/);
    expect(readFileSync(join(root, STEP_2), 'utf8')).toMatch(/^\/\/ by hand$/m);
    loop.signal('SIGHUP');
    expect(await loop.ended).toBe(129);
    expect(loop.raw()).toMatch(GIVEN_BACK);
    expect(loadProgress(join(root, STATE_FILE)).progress.editor).toBe(`sh ${editor}`);
  });

  test('says why an update left a step alone, and does not ask again', async () => {
    const root = workshopCopy();
    cpSync(join(ROOT, 'test/earlier'), join(root, 'test/earlier'), { recursive: true });
    const old = readFileSync(join(ROOT, 'test/earlier/05-failure-detection/failure-detection-640c0a9.ts.txt'), 'utf8');
    writeFileSync(join(root, 'steps/05-failure-detection/failure-detection.ts'), `${old}const timerId = String;\n`);
    moveTo(join(root, STATE_FILE), 6);
    const loop = drive(root, ['start', '--no-open']);
    await loop.shows('[y/N]');
    loop.press('y');
    expect(await loop.shows('Your step 5 was not changed')).not.toContain('[y/N]');
  });

  test('ignores early keys and pasted text, and keeps the way back from a reset in view', async () => {
    const root = workshopCopy();
    const wayBack = 'Step 1 was reset. To get your code back, run node rumor undo';
    const watch = drive(root, ['start', '--no-open']);
    watch.press('q');
    await watch.shows('Press any key');
    writeFileSync(join(root, STEP_1), WRITTEN_BY_A_LEARNER);
    await watch.shows(/Step \d of/);
    watch.press('\x1b[200~// the proxy asks, seq\x1b[201~');
    await watch.shows('Pasted text was ignored');
    watch.press('\x03');
    await watch.ended;
    expect(readFileSync(join(root, STEP_1), 'utf8')).toBe(WRITTEN_BY_A_LEARNER);

    const again = drive(root, ['start', '1', '--no-open']);
    await again.shows(/all \d+ pass/);
    await again.choose(ENTRIES.reset);
    await again.shows('[y/N]');
    again.press('y');
    await again.shows('Reset to the starter');
    await again.choose(ENTRIES.rerun);
    await again.shows(wayBack);
    again.press('q');
    await again.ended;
    expect(again.raw()).toContain(`\x1b[?1049l${wayBack}\r\n`);
  });

  test('gives the terminal back on SIGTERM', async () => {
    const loop = drive(workshopCopy(), ['start', '1', '--no-open']);
    await loop.shows(/Step 1 of \d+/);
    loop.signal('SIGTERM');
    expect(await loop.ended).toBe(143);
    expect(loop.raw()).toMatch(GIVEN_BACK);
  });
});
