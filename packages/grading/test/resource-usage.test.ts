import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { expect, test, vi } from 'vitest';
import { usageOf } from '../sandbox/isolation.ts';

/** 100 MB is 6,400 pages of 16 kB. */
const PROC: Record<string, string> = {
  '/proc/0/stat': '0 (node) R 1 0 0 0 -1 0 0 0 0 0 30 20 0 0 20 0 1 0 0 209715200 6400 0\n',
  '/proc/0/status': 'Name:\tnode\nVmRSS:\t  102400 kB\n',
};

test.runIf(process.platform === 'linux')('measures memory correctly on a system with 16 kB pages', () => {
  const read = vi.spyOn(fs, 'readFileSync').mockImplementation((path) => PROC[String(path)]!);
  syncBuiltinESMExports();
  const usage = usageOf(0);
  read.mockRestore();
  syncBuiltinESMExports();
  expect(usage).toEqual({ megabytes: 100, cpu: 500 });
});
