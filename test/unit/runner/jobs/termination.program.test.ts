import { expect, test } from 'vitest';
import { rumor, rumorHere } from '../../support/cli.ts';
import { solutionsWith } from '../../support/code-folder.ts';

test.each(['play', 'hunt'])('%s ends although the code has left a timer running', async (command) => {
  const folder = solutionsWith('03-merge/merge.ts', (code) => `${code}setInterval(() => {}, 1000);\n`);
  expect((await rumorHere([command, '3', '--code', folder])).code).toBe(0);
});

test('maelstrom exits at the end of its input despite a running timer', async () => {
  const folder = solutionsWith('03-merge/merge.ts', (code) => `${code}setInterval(() => {}, 1000);\n`);
  expect((await rumor(['maelstrom', '--code', folder])).code).toBe(0);
});

test.each(['play 4', 'lab'])('%s reports only the infinite loop', async (line) => {
  const endless = (code: string): string => code.replace(/.*your code starts/, 'for (;;);$&');
  const folder = solutionsWith('01-peer-selection/select-peers.ts', endless);
  const { stdout, stderr } = await rumor([...line.split(' '), '--decay', 'blind-coin', '--code', folder]);
  expect(stdout + stderr).toContain('handle did not return');
  expect(stdout + stderr).not.toContain('setTimeout');
});

test('lab does not blame the loading of code that ends the process later', async () => {
  const exiting = (code: string): string => code.replace(/.*your code starts/, 'process.exit(0);$&');
  const { stderr } = await rumor(['lab', '--code', solutionsWith('03-merge/merge.ts', exiting)]);
  expect(stderr).toContain('in round 1 the code terminated the process');
});

test('a process killed by the system is not reported as having exited on its own', async () => {
  const killed = (code: string) => code.replace(/.*your code starts/, "process.kill(process.pid, 'SIGKILL');$&");
  const { stderr } = await rumor(['play', '3', '--code', solutionsWith('03-merge/merge.ts', killed)]);
  expect(stderr).toMatch(process.platform === 'win32' ? 'exit code' : 'probably ran out of memory');
});

test('a child that stalls while exiting is ended, and keeps its exit code', async () => {
  // As in Node's deadlock, the exit handlers have run, and no thread uses the CPU or reports anything.
  const stall = "process.on('exit', () => process.kill(process.pid, 'SIGSTOP'));";
  const exiting = (code: string): string =>
    code.replace(/.*your code starts/, `${process.platform === 'win32' ? '' : stall}process.exit(7);$&`);
  const { stderr } = await rumor(['lab', '--code', solutionsWith('03-merge/merge.ts', exiting)]);
  expect(stderr).toMatch(/terminated the process.*exit code 7/);
});
