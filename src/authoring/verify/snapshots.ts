import { join } from 'node:path';
import { readText } from '../../course/content/material.ts';
import type { Finding } from './finding.ts';
import { modulesIn } from './modules.ts';
import { runProgram } from './programs.ts';

/** Lets the tests that compare what is drawn with a file write those files anew. */
export async function updateSnapshots(root: string): Promise<Finding[]> {
  const tests = modulesIn(root, ['test/unit']).map(({ where }) => where);
  const comparing = tests.filter((where) => readText(root, where).includes('toMatchFileSnapshot('));
  // The flag comes last: Vitest takes a path behind it for its value.
  const { code } = await runProgram(process.execPath, [join(root, 'rumor.js'), 'test', ...comparing, '--update'], root);
  if (code === 0) return [];
  return [{ where: 'test/unit', problem: 'a test still fails with the new golden files; npm test shows which' }];
}
