import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { RunRequest } from '../../../../src/course/scenario/wanted-run.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../../src/course/content/step-runs.ts';
import { record } from '../../../../src/runner/recording/record.ts';
import { ROOT } from '../../support/cli.ts';
import { solutionsWith, temporaryFolder } from '../../support/code-folder.ts';

const PUSH = '02-push/push.ts';

/** The run of step 02, through a solution that does something else at its end. */
function requestWith(statement: string, nodes = 40): RunRequest {
  const code = solutionsWith(PUSH, (text) => `${text}\n${statement}\n`);
  // As in the repository: only a module may wait while it loads.
  writeFileSync(join(code, 'package.json'), '{ "type": "module" }');
  return { step: 2, code, scenario: { ...standardScenario(STEPS[1]!), nodes }, trace: false };
}

describe('a run that does not come back', () => {
  test('is told with the time that it had, more where the group is large, and that it prints too much where it does', async () => {
    const { fault } = await record(requestWith("while (true) console.log('x'.repeat(1000));", 10_000));
    expect(fault?.sentence).toMatch(/while .+push\.ts was loading the code did not return within 2\.5 s of CPU time and was stopped: it printed [\d.]+ MB, .*look for an infinite loop/);
  });

  test('is stopped after the time for one call, where a round has half a minute', async () => {
    const request = requestWith('PushNode.prototype.handle = () => { for (;;); };');
    // Writes that are still to come give the rounds more time, and cost nothing.
    const [first] = request.scenario.writes;
    const writes = [first!, ...Array.from({ length: 5000 }, (_, i) => ({ ...first!, key: `${i}`, round: 30 }))];
    const { fault } = await record({ ...request, scenario: { ...request.scenario, writes } });
    expect(fault?.sentence).toContain('node 0, round 1: handle did not return within 3 s of CPU time');
  });

  // That a promise alone is waited for as long is tested with the runner, which has the same watch.
  test('is not told to loop where it waits for a timer without end', async () => {
    const { fault } = await record(requestWith('await new Promise(() => setInterval(() => undefined, 10));'));
    expect(fault?.sentence).toMatch(/while .+push\.ts was loading the code was stopped: it was waiting for something that never happened/);
  });

  test('is ended when nobody waits for it any more', async () => {
    const viewing = new AbortController();
    const begun = join(temporaryFolder(), 'begun');
    const request = requestWith(`(await import('node:fs')).writeFileSync(${JSON.stringify(begun)}, '');`);
    const recording = record(request, undefined, viewing.signal);
    viewing.abort();
    await expect(recording).rejects.toThrow('aborted');
    expect(existsSync(begun)).toBe(false);
  });

  test('does not outlive whoever started it', async () => {
    const folder = temporaryFolder();
    const [begun, program] = [join(folder, 'begun'), join(folder, 'program.mts')];
    const request = requestWith(`(await import('node:fs')).writeFileSync(${JSON.stringify(begun)}, '');\nwhile (true);`);
    // It would take ten seconds of the processor before it is ended by a verdict. Its output is that of the program.
    const patient = { ...request, trace: true, scenario: { ...request.scenario, nodes: 10_000_000 } };
    writeFileSync(program, `const { record } = await import(${JSON.stringify(pathToFileURL(join(ROOT, 'src/runner/recording/record.ts')).href)});\nawait record(${JSON.stringify(patient)});\n`);
    const parent = spawn(process.execPath, ['--import', import.meta.resolve('tsx'), program], { cwd: ROOT, stdio: ['ignore', 'pipe', 'ignore'] });
    const closed = once(parent.stdout.resume(), 'close');
    await expect.poll(() => existsSync(begun)).toBe(true);
    parent.kill('SIGKILL');
    // Whoever holds it open is alive.
    await closed;
  });
});

test('a slow compiler is not mistaken for code that waits forever', async () => {
  const folder = temporaryFolder();
  const hooks = pathToFileURL(join(folder, 'hooks.mjs'));
  const register = pathToFileURL(join(folder, 'register.mjs'));
  // Longer than the watchdog lets a process wait, whether its event loop turns (Node 20) or is blocked (Node 24).
  const delay = "if (url.endsWith('push.ts')) await new Promise((done) => setTimeout(done, 12_000));";
  writeFileSync(hooks, `export async function load(url, context, next) { ${delay} return next(url, context); }`);
  writeFileSync(register, `(await import('node:module')).register(${JSON.stringify(hooks)});`);
  vi.stubEnv('NODE_OPTIONS', `--import ${register}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { fault, film } = await record(requestWith('// Unchanged.'));
  expect(fault).toBeUndefined();
  expect(film?.ending).toBe('agreed');
});
