import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../support/code-folder.ts';

const PRELOAD = new URL('../../../../src/runner/tests/preload.js', import.meta.url).href;

test('a worker can import TypeScript from the moment that it could accept a run', () => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  // Newer versions of Node strip types by themselves, but cannot run an enum.
  writeFileSync(join(folder, 'run.ts'), "enum State { Ready = 'ready' }\nprocess.stdout.write(State.Ready);");
  writeFileSync(join(folder, 'worker.js'), "await import('./run.ts');");
  const args = ['--import', PRELOAD, join(folder, 'worker.js')];
  expect(execFileSync(process.execPath, args, { encoding: 'utf8' })).toBe('ready');
});
