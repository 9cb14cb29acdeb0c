import { expect, test } from 'vitest';
import { textOf, widthOf } from '../../../../src/platform/text/line.ts';
import { drawEvents, plainEvents } from '../../../../src/terminal-viewer/events/draw.ts';
import { currentEvent } from '../../../../src/playback/events/navigation.ts';
import { drawWhy } from '../../../../src/view/explain-belief.ts';
import { update, openViewer, type Viewer } from '../../../../src/terminal-viewer/playing/viewer.ts';
import { inspect, solutionWith } from '../../recording/events/load-source.ts';
import { press } from '../../../../src/terminal-viewer/playing/viewer-keys.ts';

const PANEL = { columns: 81, rows: 10 };

/** A viewer whose requests for a node's events are answered at once. */
function open(args: string, node: number, round: number, createNode = solutionWith(Number(args[0]))) {
  const { film } = inspect(args, createNode, node);
  let viewer: Viewer = openViewer(film, { round, mark: node, canRerun: true, canInspect: true });
  const driver = {
    reruns: 0,
    createNode,
    viewer: () => viewer,
    screen: () => drawEvents(viewer.events!, PANEL, false).map(textOf).join('\n'),
    press(...keys: string[]) {
      for (const key of keys) {
        viewer = press(viewer, key);
        const pending = viewer.events?.navigation.pending;
        if (pending === undefined) continue;
        driver.reruns++;
        const result = inspect(args, driver.createNode, pending.node);
        viewer = update(viewer, { type: 'inspected', of: viewer.player.recording, result });
      }
      return driver;
    },
  };
  return driver;
}

test('steps through events without a rerun, and follows a message there and back', () => {
  const driver = open('4 --k 2', 22, 5).press('e', 'right');
  const feedback = driver.screen();
  expect(feedback).toMatch(/> r5 +feedback from 33.*news: true\}\n +hot\[rumor\]\.unnecessary 1 -> 0\n +no effects/);
  expect(feedback).toContain('enter sender 33');
  expect(driver.press('left', 'left', 'right', 'right').screen()).toBe(feedback);
  expect(driver.reruns).toBe(1);
  expect(driver.press('return').screen()).toMatch(/Node 33, round 5 \+50 ms[^]*> r5 +push from 22/);
  expect(driver.press('b').screen()).toBe(feedback);
  expect(driver.press('return', 'q').viewer()).toMatchObject({
    events: undefined,
    mark: 33,
    player: { round: 5 },
    over: false,
  });
  expect(driver.press('e').reruns).toBe(2);
});

test('a field leads to the event that set it', () => {
  const driver = open('4 --k 2', 22, 6).press('e', 'f', 'down', 'down');
  expect(driver.screen()).toMatch(/> +known\[rumor\] = "a" v1 by 0/);
  expect(driver.press('return').screen()).toMatch(/push from 0[^]*> +known\[rumor\] added/);
  expect(driver.press('n').screen()).toContain('no later event changes known[rumor]');
});

test('every line of a long event can be reached in a low window, and no line overflows', () => {
  const driver = open('7 --rounds 12', 30, 10).press('e', 'right');
  expect(driver.screen()).toMatch(/\d+ more lines: press down/);
  const { details } =
    driver.viewer().events!.navigation.at!.history.events[driver.viewer().events!.navigation.at!.index]!;
  for (const { text } of details) {
    expect(driver.press('down').screen()).toContain(text.slice(0, 30));
    for (const size of [PANEL, { columns: 30, rows: 5 }, { columns: 2, rows: 2 }]) {
      const lines = drawEvents(driver.viewer().events!, size, true);
      expect(lines.length).toBeLessThan(size.rows);
      expect(Math.max(...lines.map(widthOf))).toBeLessThanOrEqual(size.columns);
    }
  }
});

test('code that was saved meanwhile replaces the picture too', () => {
  const driver = open('4 --k 2', 22, 5).press('e');
  const before = driver.viewer().player.recording;
  driver.createNode = solutionWith(4, '>= this.setup.k', '> this.setup.k');
  expect(driver.press('tab').screen()).toContain('the code has changed');
  expect(driver.viewer().player.recording.frames).not.toEqual(before.frames);
  expect(driver.viewer().events!.navigation.histories).toHaveLength(1);
});

test("the learner's strings cannot control the terminal", () => {
  const print = "this.note = '\\x1b[2J'; process.stdout.write('\\x1b[31mred\\n'); return push(";
  const driver = open('2 --rounds 2', 0, 2, solutionWith(2, 'return push(', print)).press('e', 'left', 'left');
  const { history } = driver.viewer().events!.navigation.at!;
  const text = plainEvents(history, 1, true).join('\n') + driver.screen();
  expect(text).toContain('printed: ?[31mred');
  expect(text).not.toContain('\x1b');
});

test('the learner chooses which belief to trace', () => {
  const driver = open('5 --kill 17@2 --kill 9@3 --rounds 20', 4, 20).press('y');
  const title = () => textOf(drawWhy(driver.viewer().player.recording, 20, 4, PANEL, false, driver.viewer().why)[0]!);
  const first = title();
  driver.press('right');
  expect([first, title()].sort()).toEqual([
    ' How does node 4 know that 17 is dead?',
    ' How does node 4 know that 9 is dead?',
  ]);
});

test('an event shows its change without being selected', () => {
  expect(open('4 --k 2', 22, 5).press('e').screen()).toMatch(/^ +r5 +feedback from 33.*unnecessary 1 -> 0$/m);
});

test.each([
  ['beliefs', 'field beliefs', /^beliefs/m],
  ['17', 'peer 17', /\b17\b/],
  ['ack', 'message ack', /\back (from|to)/],
])('typing /%s leaves only the events with %s', (typed, filter, pattern) => {
  const driver = open('5 --rounds 20', 4, 20).press('e', '/', 'q', '\x7f', ...typed.split(''), 'return', 'home');
  expect(driver.screen()).toContain(`with ${filter}`);
  for (let count = 0; count < 5; count++) {
    const { title, details } = currentEvent(driver.viewer().events!.navigation)!;
    expect([title, ...details.map(({ text }) => text)].join('\n')).toMatch(pattern);
    driver.press('right');
  }
  expect(driver.press('/', 'home').screen()).toMatch(/> r0 +created/);
});

test('after a save, the viewer shows the same event as the new code handles it', () => {
  const driver = open('4 --k 2', 22, 5, solutionWith(4, 'rumor.unnecessary = 0;', 'void 0;')).press('e', 'right');
  expect(driver.screen()).toContain('no fields changed');
  const result = inspect('4 --k 2', solutionWith(4), 22);
  let viewer = update(driver.viewer(), { type: 'outdated', reason: 'testing' });
  viewer = update(viewer, { type: 'saved', notice: 'The tests pass' });
  expect(update(viewer, { type: 'refused', of: viewer.wanted!, sentence: 'no export' }).outdated).toBe('no export');
  viewer = update(viewer, { type: 'film', of: viewer.wanted!, film: result.film });
  viewer = update(viewer, { type: 'inspected', of: viewer.player.recording, result });
  expect(viewer.outdated).toBeUndefined();
  const screen = drawEvents(viewer.events!, PANEL, false).map(textOf).join('\n');
  expect(screen).toMatch(/> r5 +feedback from 33.*\n.*unnecessary 1 -> 0[^]*The tests pass/);
});
