import { execFile, spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, inject, test } from 'vitest';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { TIME_LIMITS } from '../../../classroom/test/browser/time-limits.ts';

/** Browsers contact their makers on startup, so these run with no network but loopback. */
const ISOLATED = [process.getuid?.() === 0 ? '-n' : '-rn', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh'];
const PROGRAMS = { firefox: ['firefox-esr'], webkit: ['WebKitWebDriver', 'xvfb-run'] };
/** The journey is killed before its test gives up on it. */
const TIMEOUT_MS = TIME_LIMITS.testTimeout - 10_000;

const folder = mkdtempSync(join(tmpdir(), 'rumor-engines-'));
const url = inject('page');
afterAll(() => removeFolder(folder));

for (const [engine, programs] of Object.entries(PROGRAMS)) {
  const canRun = spawnSync('unshare', [...ISOLATED, 'which', ...programs]).status === 0;
  const skip = !canRun && !process.env.REQUIRE_BROWSERS;

  test(`${engine}: edit, fail, fix, simulate, reload`, { skip, tags: 'thorough' }, async () => {
    expect(canRun, `needs ${programs.join(', ')}, ip, and the right to create a network namespace`).toBe(true);
    const journey = [
      '--import',
      'tsx',
      'packages/browser/test/browser/engines/journey.ts',
      engine,
      url,
      mkdtempSync(join(folder, engine)),
    ];
    const options = { cwd: ROOT, timeout: TIMEOUT_MS };
    const { stdout } = await promisify(execFile)('unshare', [...ISOLATED, process.execPath, ...journey], options);
    expect(stdout).toContain('The journey is complete.');
  });
}
