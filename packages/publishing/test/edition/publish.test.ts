import { execFileSync } from 'node:child_process';
import { join, posix } from 'node:path';
import { expect, test } from 'vitest';
import { courseWarnings } from '../../handout/check-handouts.ts';
import { Handout } from '../../handout/handout.ts';
import { limitsOf } from '../../handout/limits.ts';
import { addressOf } from '../../edition/repository.ts';
import { isInEdition } from '../../edition/edition-files.ts';
import { inspectTarget, writeEdition } from '../../edition/write-edition.ts';
import { readText } from '../../../../src/course/content/material.ts';
import { MANIFEST_FILE, MANIFEST_SCHEMA } from '../../../../src/course/source/edition.ts';
import { refreshStarters } from '../../../../src/update/starters/refresh-starters.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { releasedUpTo } from '../../../../src/course/content/released-steps.ts';

const STEP = 'steps/03-merge/merge.ts';

function repository(): string {
  const root = temporaryFolder();
  execFileSync('git', ['init', '--quiet'], { cwd: root });
  return root;
}

function publishTwice(folder: string): string {
  for (const starters of [['old\n'], ['new\n', 'old\n']]) {
    const steps = { '03-merge': { starters, tests: [], baseline: [] } };
    const manifest = JSON.stringify({ schema: MANIFEST_SCHEMA, version: 1, released: 0, steps });
    const files = Object.entries({ [MANIFEST_FILE]: manifest, [STEP]: starters[0]!, 'README.md': starters[0]! });
    writeEdition(folder, new Map(files.map(([name, text]) => [name, Buffer.from(text)])));
  }
  return folder;
}

test('a corrected starter changes the step file in a download, but not in a repository that students pull', () => {
  expect(readText(publishTwice(temporaryFolder()), STEP)).toBe('new\n');
  const pulled = publishTwice(repository());
  expect([readText(pulled, STEP), readText(pulled, 'README.md')]).toEqual(['old\n', 'new\n']);
});

test.each([
  ['old\n', 'new\n'],
  ['old\r\n', 'new\n'],
  ['old\n// mine\n', 'old\n// mine\n'],
])('refreshing the starters turns %j into %j', (before, after) => {
  const root = publishTwice(temporaryFolder());
  replaceFile(join(root, STEP), before);
  refreshStarters(root);
  expect(readText(root, STEP)).toBe(after);
});

test('the edition contains every file that its code imports', () => {
  const names = new Handout(ROOT, { ...limitsOf(ROOT), isCourse: true, released: releasedUpTo(0) }).names.filter(
    isInEdition,
  );
  const sources = names.filter((name) => /^(src|web|test)\/.*\.ts$/.test(name));
  const imported = sources.flatMap((name) => {
    const imports = readText(ROOT, name).matchAll(/^import (?!type )[^']*'(\.[^'?]+)/gm);
    return [...imports].map(([, path]) => posix.join(name, '..', path!));
  });
  expect(imported).toContain('src/sim/simulate.ts');
  expect(imported.filter((name) => !names.includes(name))).toEqual([]);
});

test.each([
  ['{repository}\n', []],
  ['https://git.example.org/you/rumor.git\r\n', ['has all the solutions']],
  ['https://git.example.org/you/rumor class\n', ['has all the solutions']],
  ['git@git.example.org:you/rumor.git\n', ['has all the solutions']],
  ['https://git.example.org/you/rumor-students\n', []],
])('a slide that clones %j gets the warnings %j', (slide, expected) => {
  const root = repository();
  execFileSync('git', ['remote', 'add', 'origin', 'https://git.example.org/you/rumor.git'], { cwd: root });
  replaceFile(join(root, 'slides', 'content', 'opening.md'), `git clone ${slide}`);
  expect(courseWarnings(root, { folder: root, released: releasedUpTo(0) })).toEqual(
    expected.map((text) => expect.stringContaining(text)),
  );
});

test.each([
  ['origin', 'https://ines:secret@git.example.org/ds/rumor.git?token=secret', 'https://git.example.org/ds/rumor.git'],
  ['origin', 'http://secret@localhost:3000/rumor', 'http://localhost:3000/rumor'],
  ['origin', 'git@git.example.org:ds/rumor.git', 'https://git.example.org/ds/rumor.git'],
  ['origin', 'ssh://ines:secret@login.example.org/srv/rumor.git', 'ssh://login.example.org/srv/rumor.git'],
  ['lab', 'ines@login.example.org:/srv/rumor.git', 'login.example.org:/srv/rumor.git'],
  ['course', 'git@git.example.org:ds/rumor.git', 'git@git.example.org:ds/rumor.git'],
])('an edition whose remote %s is %s records %s', (name, address, recorded) => {
  const folder = repository();
  expect([inspectTarget(ROOT, folder), addressOf(folder)]).toEqual([undefined, undefined]);
  execFileSync('git', ['remote', 'add', name, address], { cwd: folder });
  expect(addressOf(folder)).toBe(recorded);
  const warnings = courseWarnings(temporaryFolder(), { folder: publishTwice(folder), released: releasedUpTo(0) });
  expect(warnings).toEqual([expect.stringContaining(`cannot find the course at ${recorded};`)]);
});

test.each(['https://u:to/k@host/x', 'ssh://u:to/k@host/x'])('the malformed address %s is not recorded', (address) => {
  const folder = repository();
  execFileSync('git', ['remote', 'add', 'origin', address], { cwd: folder });
  expect(addressOf(folder)).toBeUndefined();
});
