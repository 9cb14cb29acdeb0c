// Does the verdict follow each save? Prints a line for each: what was saved, and what the tests said.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { register } from 'tsx/esm/api';

await import('vitest/node');
register();
const { TestRunner } = await import('../../../src/runner/tests/runner.ts');
const { startWarmProcess } = await import('../../../src/watch/work/warm-process.ts');
const { ROOT } = await import('../../../src/platform/fs/root.ts');
const { STEPS } = await import('../../../src/course/content/course-steps.ts');
const { fileOf } = await import('../../../src/course/content/step.ts');

const [step] = STEPS;
const file = join(ROOT, 'steps', fileOf(step));
const solution = readFileSync(join(ROOT, 'solutions', fileOf(step)), 'utf8');
const SAVES = [
  ['the starter', readFileSync(file, 'utf8')],
  ['the solution', solution],
  ['an error', 'export const selectPeers = () => { throw new Error("mine"); };\n'],
  ['the solution with CRLF', solution.replaceAll('\n', '\r\n')],
  ['an infinite loop', 'for (;;);\n'],
  ['no TypeScript', 'export const selectPeers = ( => ;\n'],
];

startWarmProcess();
const runner = await TestRunner.open({ root: ROOT, code: 'steps', isQuick: true });
for (const [what, text] of SAVES) {
  writeFileSync(file, text);
  const { tests, trouble } = await runner.run(step);
  const said = trouble?.message ?? tests.find(({ passed }) => !passed)?.message ?? 'all pass';
  console.log(`${what}: ${said.split('\n')[0]}`);
}
writeFileSync(file, SAVES[0][1]);
const { tests } = await runner.run(step, { source: solution });
console.log(`a stand-in: ${tests.every(({ passed }) => passed) && tests.length > 0 ? 'all pass' : 'not seen'}`);
const printsId = { source: `console.log(process.pid);\n${solution}` };
const ids = [(await runner.run(step, printsId)).printed, (await runner.run(step, printsId)).printed];
console.log(`processes for two saves: ${new Set(ids.filter((id) => /^\d+\s*$/.test(id))).size}`);
await runner.close();
process.exit();
