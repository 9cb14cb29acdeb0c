import { appendFileSync, cpSync, mkdtempSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { tmpdir } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { loadClusterCode } from '../../../../src/cluster/code.ts';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { mixCode, modificationTimes, whyIgnored } from '../../room/mixed-code.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

test("uses the learner's code where it is written, and the reference solution elsewhere", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'room-'));
  onTestFinished(() => removeFolder(folder));
  const [from, into] = [join(folder, 'steps'), join(folder, 'mixed')];
  cpSync(join(ROOT, 'solutions'), from, { recursive: true });
  for (const step of STEPS.slice(2)) {
    const solution = readFileSync(join(ROOT, 'solutions', fileOf(step)), 'utf8');
    // Step 04 has one open gap. In the other steps, every gap is open.
    writeFileSync(join(from, fileOf(step)), starterOf(solution, step.number, step.number === 4 ? 0 : undefined));
  }
  writeFileSync(join(from, 'shared.ts'), 'export {};');
  appendFileSync(join(from, fileOf(STEPS[0]!)), "import '../shared.ts';");
  expect(mixCode(from, into, new Set([2]))).toEqual({ own: [1], begun: [4] });
  expect(readFileSync(join(into, fileOf(STEPS[3]!)), 'utf8')).not.toContain('TODO');
  expect(await loadClusterCode(join(into, fileOf(STEPS[7]!)))).toHaveProperty('run');
});

test('reports a misnamed step, and treats saving a helper as saving its step', () => {
  const from = temporaryFolder();
  cpSync(join(ROOT, 'solutions'), from, { recursive: true });
  renameSync(join(from, '03-merge/merge.ts'), join(from, '03-merge/merge.ts.txt'));
  expect(STEPS.flatMap((step) => whyIgnored(from, step) ?? [])).toEqual([expect.stringContaining('merge.ts.txt')]);
  appendFileSync(join(from, fileOf(STEPS[0]!)), "import '../shared.ts';");
  const before = modificationTimes(from);
  writeFileSync(join(from, 'shared.ts'), 'export {};');
  expect(modificationTimes(from)[0]).not.toBe(before[0]);
});
