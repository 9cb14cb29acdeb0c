import { cpSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT, rumor, rumorHere } from '../support/cli.ts';
import { solutionsWith, temporaryFolder } from '../support/code-folder.ts';
import { workshopCopy } from '../support/terminal.ts';

test('reports a syntax error once, in one line', async () => {
  const code = solutionsWith('02-push/push.ts', (text) => `const a = (;\n${text}`);
  const [bench, step] = await Promise.all([rumor(['maelstrom', '--code', code]), rumor(['step', '2', '--code', code])]);
  expect(bench).toMatchObject({ code: 2, stderr: '02-push/push.ts:1 has a syntax error: Unexpected ";"\n' });
  expect(step.stdout).toContain('Syntax error');
  expect(step.stderr).toBe('');
});

test('accepts a folder tab-completed by PowerShell 5, and the flags after it', async () => {
  const folder = join(temporaryFolder(), 'my work');
  cpSync(join(ROOT, 'solutions'), folder, { recursive: true });
  const { code, stdout } = await rumorHere(['play', '2', '--code', `${folder}" --nodes 7`]);
  expect([code, stdout]).toEqual([0, expect.stringMatching(/n=7|7 nodes/)]);
});

test.each([
  ['src/sim/simulate.ts', 'play 2 --code solutions'],
  ['src/cluster/member.ts', 'cluster --code solutions --rounds 1'],
  ['src/cli/launch.js', 'list'],
  ['steps/02-push/push.ts', 'typecheck'],
  ['steps/console.d.ts', 'typecheck'],
])('for a conflict in %s, %s mentions git', async (file, command) => {
  const root = workshopCopy();
  writeFileSync(join(root, file), `<<<<<<< ours\n=======\n>>>>>>> theirs\n${readFileSync(join(root, file), 'utf8')}`);
  const { stdout, stderr } = await rumor(command.split(' '), {}, root);
  expect(stdout + stderr).toMatch(/\bgit\b/);
  expect(stdout + stderr).not.toMatch(/^\s+at /m);
});

test('reports a step saved as rich text, and accepts --plain on any command', async () => {
  const root = workshopCopy();
  writeFileSync(join(root, 'steps/02-push/push.ts'), String.raw`{\rtf1\ansi export const a = 1;}`);
  expect((await rumor(['typecheck', '--plain'], {}, root)).stderr).toContain('push.ts is saved as rich text');
});

test('list names the file with conflict markers, not its step', async () => {
  const root = workshopCopy();
  const file = '01-peer-selection/select-peers.ts';
  cpSync(join(root, 'solutions', file), join(root, 'steps', file));
  writeFileSync(join(root, 'test/01-peer-selection.test.ts'), '<<<<<<< ours\n=======\n>>>>>>> theirs\n');
  const { stdout } = await rumor(['list'], {}, root);
  expect(stdout).toMatch(/git conflict\n[^]*01-peer-selection.test.ts.* has git merge conflict markers/);
});

test('list and take-home name a step in UTF-16, and one under a wrong name', async () => {
  const root = workshopCopy();
  const [first, second] = [join(root, 'steps/01-peer-selection/select-peers.ts'), join(root, 'steps/02-push/push.ts')];
  writeFileSync(first, `\uFEFF// mine\n${readFileSync(first, 'utf8')}`, 'utf16le');
  expect((await rumor(['take-home', temporaryFolder()], {}, root)).stderr).toContain('is encoded as UTF-16');
  renameSync(second, `${second}.txt`);
  expect((await rumor(['list'], {}, root)).stdout).toMatch(/saved in UTF-16.*\n.*found only 02-push.push.ts.txt/);
});

test.each([
  [['--with', 'nowhere:2', '--code', 'solutions'], '--with nowhere'],
  [['--script', '“kill 3@5”'], 'curly quote'],
])('cluster %j explains the error', async (flags, words) => {
  expect(await rumorHere(['cluster', ...flags])).toMatchObject({ code: 2, stderr: expect.stringContaining(words) });
});

test('a cluster whose step 08 is open says how to run the reference', async () => {
  const { stderr } = await rumor(['cluster', '--nodes', '2', '--rounds', '2', '--round', '100'], {}, workshopCopy());
  expect(stderr.match(/add --code solutions/g)).toHaveLength(1);
});

test.each(['select-peers.ts.txt', 'select-peers.txt'])('work that was saved as %s is named', async (name) => {
  const root = workshopCopy();
  cpSync(join(root, 'solutions/01-peer-selection/select-peers.ts'), join(root, 'steps/01-peer-selection', name));
  expect((await rumor(['step', '1'], {}, root)).stdout).toContain(`${name} has more gaps filled in`);
  expect((await rumor(['list'], {}, root)).stdout).toContain(`started in ${name}`);
  expect((await rumor(['play', '1'], {}, root)).stderr).toContain(`${name} has more gaps filled in`);
});

test('list does not blame a step for a helper of an earlier one', async () => {
  const root = workshopCopy();
  const [first, second] = ['01-peer-selection/select-peers.ts', '02-push/push.ts'];
  writeFileSync(join(root, 'steps/01-peer-selection/h.ts'), '\uFEFFexport const a = 1;', 'utf16le');
  const solved = readFileSync(join(root, 'solutions', first), 'utf8');
  writeFileSync(join(root, 'steps', first), `import{a}from'./h.ts'; void a;\n${solved}`);
  cpSync(join(root, 'solutions', second), join(root, 'steps', second));
  expect((await rumor(['list'], {}, root)).stdout).toMatch(/saved in UTF-16.*\n.*waits for step 01/);
  const exported = await rumor(['take-home', temporaryFolder()], {}, root);
  expect(exported.stderr).toContain('h.ts, which is encoded as UTF-16');
});

test('reports an unusable temporary folder', async () => {
  const file = join(ROOT, 'package.json');
  const { stderr } = await rumor(['list'], { TMPDIR: file, TEMP: file });
  expect(stderr).toMatch(/^The temporary folder .* is not writable .*\n$/);
});
