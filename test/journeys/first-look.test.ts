import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fillGaps } from '../../src/course/content/gaps.ts';
import { ALL_STEPS } from '../../src/course/content/course-steps.ts';
import { testFileOf } from '../../src/course/content/step.ts';
import { styledSolution } from '../../src/course/content/variants.ts';
import { ROOT } from '../unit/support/cli.ts';
import { Workshop } from './workshop.ts';

/** Saves the worked answers up to a step, with one more line at the start of one of its gaps. */
function solve(workshop: Workshop, number: number, gap: number, line: string): void {
  for (const step of ALL_STEPS.slice(0, number)) {
    const answer = styledSolution(ROOT, step, 'plain')!;
    workshop.save(
      step,
      fillGaps(answer, ({ lines }, index) => (step.number === number && index === gap ? [line, ...lines] : undefined)),
    );
  }
}

function vitest({ root }: Workshop, folder: string, ...args: string[]): string {
  const program = join(root, 'node_modules', 'vitest', 'vitest.mjs');
  const env = { ...process.env, NO_COLOR: '1' };
  const { stdout, stderr } = spawnSync(process.execPath, [program, 'run', ...args], {
    cwd: join(root, folder),
    env,
    encoding: 'utf8',
  });
  return stdout + stderr;
}

test('play shows the reference until a step is begun', async () => {
  const workshop = Workshop.fresh();
  expect((await workshop.run('play')).stdout).toMatch(/^Push \(reference solution\)[^]*40 of 40[^]*was the reference/);
  for (const flag of ['--json', '--code=steps'])
    expect((await workshop.run('play', '2', flag)).stderr).toContain('TODO');
  solve(workshop, 2, 0, 'if (setup.id === 0) return [];');
  expect((await workshop.run('play')).stdout).toMatch(/^Push: [^]*only 1 of 40 nodes/);
});

test('plain Vitest shows a TODO once, without the harness', () => {
  const output = vitest(Workshop.fresh(), '');
  expect(output.match(/^Error: TODO step 01/gm)).toHaveLength(1);
  expect(output).toMatch(/select-peers\.ts:\d+/);
  expect(output).not.toMatch(/test\/support|src\//);
});

test('plain Vitest ends on the first failure, with the advice on a wrong name', () => {
  const workshop = Workshop.fresh();
  solve(workshop, 2, 0, 'if (setup.peers === undefined) return [];');
  const output = vitest(workshop, '', testFileOf(ALL_STEPS[1]!));
  expect(output).toMatch(/Duration[^]*Start with the first failure.*\n.*has no `peers`; it has `members`[^]*\n {2}x /);
});

test('a test about changed inputs also fails alone, and only a begun bonus task is diagnosed', () => {
  const workshop = Workshop.fresh();
  const file = testFileOf(ALL_STEPS[3]!);
  solve(workshop, 4, 1, 'if (this.setup.decay) (updates as Update[]).reverse();');
  const output = vitest(workshop, '', file, '--reporter=verbose', '-t', 'leaves its inputs|bonus');
  expect(output).toMatch(/× .*leaves its inputs unchanged/);
  expect(output).toMatch(/sends no feedback.*\[open bonus task:\n/);
  expect(output).toMatch(/several rumors cool.*\[open bonus task\]/);
});

test('an endless recursion is blamed on its cycle', async () => {
  const workshop = Workshop.fresh();
  solve(
    workshop,
    6,
    3,
    "if (member === this.id) this.write(statement(member, this.incarnationOf(member) + 1, 'alive'));",
  );
  const { stdout } = await workshop.run('step', '6');
  expect(stdout).toMatch(/`hear` keeps calling itself.*\n +at steps\/06/);
});

test('a failure lists its events, and links to the assertion that failed', async () => {
  const workshop = Workshop.fresh();
  solve(workshop, 4, 2, 'if (feedback.news) return;');
  const { stdout } = await workshop.run('step', '4');
  expect(stdout).toMatch(/given +your node 0 started \(k: 3\)\n +a client wrote .*\n +a round began\n.*\(2 times\)\n/);
  const line = Number(/test\.ts:(\d+)/.exec(stdout)?.[1]);
  expect(workshop.read(testFileOf(ALL_STEPS[3]!)).split('\n')[line - 1]).toContain('expect(node.isHot(');
});

test('a property runs the body that it is given', async () => {
  const workshop = Workshop.fresh();
  const file = testFileOf(ALL_STEPS[0]!);
  solve(workshop, 1, 0, '');
  workshop.write(file, workshop.read(file).replace("large cluster');", "large cluster', () => expect(1).toBe(2));"));
  expect((await workshop.run('step', '1')).stdout).toContain('expected 1 to be 2');
});
