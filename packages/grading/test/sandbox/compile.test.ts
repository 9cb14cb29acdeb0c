import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { transform } from 'esbuild';
import { expect, onTestFinished, test, vi } from 'vitest';
import { compileModule } from '../../sandbox/compile.ts';
import { normalised } from '../../scoring/same-files.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';

/** In a process of its own: esbuild prints hundreds of lines when it comes to its end. */
const COMPILE = `
import { compileAll, compileModule } from ${JSON.stringify(pathToFileURL(join(ROOT, 'packages/grading/sandbox/compile.ts')).href)};
const good = 'export const answer: number = 42;';
const deep = 'export const answer = ' + '!'.repeat(250_000) + '1;';
const told = ({ code }) => code.includes('answer = 42') || /crashed or timed out|earlier files exceeded/.exec(code)?.[0];
const hostile = new Map([good, deep, good, ...Array.from({ length: 8 }, () => deep)].map((source, i) => [i + '.ts', source]));
const [theirs, ...others] = await Promise.all([compileAll(hostile), ...[good, good].map((source) => compileModule('02-push/push.ts', source))]);
console.log(JSON.stringify([[...theirs.values()].map(told), others.map(told)]));
`;

test('files that end the compiler end it for nobody else, and cost as much as two of them', () => {
  const { stdout } = spawnSync(process.execPath, ['--import', 'tsx', '--input-type=module', '--eval', COMPILE], { cwd: ROOT, encoding: 'utf8' });
  const [theirs, others] = JSON.parse(stdout) as [unknown[], unknown[]];
  expect(theirs).toEqual([true, 'crashed or timed out', true, 'crashed or timed out', ...Array.from({ length: 7 }, () => 'earlier files exceeded')]);
  expect(others).toEqual([true, true]);
});

test('a slow start is not blamed on the file, and a file that times out leaves other builds alone', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  // Compiling takes several turns of the event loop, and none passes while this advances the clock.
  const compileFor = async (seconds: number): Promise<string> => {
    const compiled = compileModule('02-push/push.ts', 'export const answer: number = 42;');
    while (vi.getTimerCount() === 0) await Promise.resolve();
    vi.advanceTimersByTime(1000 * seconds);
    return (await compiled).code;
  };
  await compileFor(0);
  const unrelated = transform('const unrelated: number = 1;', { loader: 'ts' });
  expect(await compileFor(10)).toContain('crashed or timed out');
  expect((await unrelated).code).toContain('unrelated = 1');
  await expect(compileFor(120)).rejects.toThrow('the compiler did not respond within 120 s');
  expect(await compileFor(119)).toContain('answer = 42');
});

test('a small file that becomes a large one is worth nothing, and costs nothing', async () => {
  const doubling = Array.from({ length: 20 }, (_, i) => (i === 0 ? "c0 = 'xx'" : `c${i} = c${i - 1} + c${i - 1}`)).join(', ');
  const { code, map } = await compileModule('02-push/push.ts', `export enum E { ${doubling} }`);
  expect(code).toBe('throw new RangeError("steps/02-push/push.ts compiles to more than 1 MB");');
  expect(map).toBeUndefined();
});

/** As long as a step file may be. Each took a quarter of a minute or more once, and takes ten milliseconds now. */
for (const [what, source] of [
  ['escaped backticks', '`\\'.repeat(120_000)],
  ['escaped quotes', '"\\'.repeat(120_000)],
  ['white space', `a${' '.repeat(250_000)}a`],
] as const) {
  test(`a file full of ${what} is compared with the others in no time`, () => {
    const before = process.cpuUsage();
    normalised(source);
    expect(process.cpuUsage(before).user / 1000, 'milliseconds of CPU time').toBeLessThan(5000);
  });
}

test('files are compared without their comments and white space, and with what their texts hold', () => {
  expect(normalised("const a = 'x // y'; // said\n/* and\n said */ let  b  =  `/* z */` ;")).toBe("const a='x//y';let b=`/*z*/`;");
  expect(normalised("a('it\\'s') // it's")).toBe("a('it\\'s')");
});
