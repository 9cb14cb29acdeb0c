/**
 * `update` and the grader need every solution that a learner may have received. A list of the current solutions' Git
 * blob IDs detects changes, and lets Git retrieve the previous version.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { gapsIn } from '../../../src/course/content/gaps.ts';
import { earlierSolutionsOf, solutionOf } from '../../../src/course/content/material.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { regenerateCommand, type Finding } from './finding.ts';

const LIST = 'test/earlier/today.txt';

/** Has a solution changed since the list was written? */
export function checkArchive(root: string, step: Step): Finding[] {
  // A student edition keeps the earlier starters of an instructor's own step.
  if (step.isOwn === true || idsIn(root).get(step.folder) === idOf(root, step)) return checkRewordedTasks(root, step);
  const problem = `has changed; run ${regenerateCommand('starters')}, which also archives the previous version`;
  return [{ where: `solutions/${fileOf(step)}`, problem }];
}

/** Learners' files keep their old markers, so `update` needs to be told which gap each of those belongs to. */
function checkRewordedTasks(root: string, step: Step): Finding[] {
  const current = gapsIn(solutionOf(root, step));
  const earlier = earlierSolutionsOf(root, step)
    .map((solution) => gapsIn(solution))
    .filter((gaps) => gaps.length === current.length);
  return current.flatMap(({ wording, from }, index) => {
    const unmatched = earlier
      .map((gaps) => gaps[index]!)
      .filter((old) => !current.some(({ task }) => task === old.task));
    if (unmatched.length === 0) return [];
    const before = [...new Set(unmatched.map((old) => `'${old.wording}'`))].join(' and ');
    const fix = `in src/course/content/renamed-tasks.ts, map ${before} to '${wording}'`;
    return [{ where: `solutions/${fileOf(step)}:${from - 1}`, problem: `rewords a marker that learners have; ${fix}` }];
  });
}

/** Saves the previous version of a changed solution in `test/earlier`, if Git has it. */
export function archiveSolution(root: string, step: Step): void {
  const ids = idsIn(root);
  const [before = '', now] = [ids.get(step.folder), idOf(root, step)];
  if (before === now) return;
  const { status, stdout } = spawnSync('git', ['cat-file', 'blob', before], { cwd: root });
  const copy = fileOf(step).replace(/\.ts$/, `-${before.slice(0, 7)}.ts.txt`);
  if (status === 0) replaceFile(join(root, 'test', 'earlier', copy), stdout);
  replaceFile(join(root, LIST), [...ids.set(step.folder, now)].map((row) => `${row.join(' ')}\n`).join(''));
}

function idsIn(root: string): Map<string, string> {
  const rows = (readIfThere(join(root, LIST)) ?? '').matchAll(/^(\w\S*) ([\da-f]{40})/gm);
  return new Map([...rows].map(([, folder, id]) => [folder!, id!]));
}

/** Computes the same ID as `git hash-object`, without needing Git. */
function idOf(root: string, step: Step): string {
  const text = solutionOf(root, step);
  return createHash('sha1')
    .update(`blob ${Buffer.byteLength(text)}\0${text}`)
    .digest('hex');
}
