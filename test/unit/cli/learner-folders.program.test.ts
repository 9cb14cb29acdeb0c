import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { starterOf } from '../../../src/course/content/gaps.ts';
import { ROOT, rumor } from '../support/cli.ts';
import { keepSteps } from '../support/code-folder.ts';
import { workshopCopy } from '../support/terminal.ts';

const FILE = '01-peer-selection/select-peers.ts';
const OWN = readFileSync(join(ROOT, 'solutions', FILE), 'utf8').replaceAll('chosen', 'mine');
const OLD_TODO = "// throw new Error('TODO step 01: choose the peers to call');\n";

function workshopWith(code: string, steps = 1): string {
  const root = workshopCopy();
  keepSteps(root, steps);
  writeFileSync(join(root, 'steps', FILE), code);
  return root;
}

test('list, hint and hand-in work when the solutions are withheld', async () => {
  const root = workshopWith(OWN);
  rmSync(join(root, 'solutions'), { recursive: true });
  const runs = await Promise.all(['list', 'hint 1', 'hand-in ann'].map((line) => rumor(line.split(' '), {}, root)));
  expect(runs.map(({ code, stderr }) => [code, stderr])).toEqual(runs.map(() => [0, '']));
  expect(runs[2]!.stdout).toMatch(/Peer selection +done/);
});

test('update --from names a step that fails here, and does not replace it once it is done', async () => {
  const [old, fresh] = [workshopWith(`import 'only-installed-there';\n${OWN}${OLD_TODO}`), workshopWith('')];
  expect((await rumor(['update', '--from', old], {}, fresh)).stdout).toContain('Step 1 fails here');
  writeFileSync(join(fresh, 'steps', FILE), OWN);
  expect((await rumor(['update', '--from', old], {}, fresh)).stdout).toContain('Kept select-peers.ts,');
  expect(readFileSync(join(fresh, 'steps', FILE), 'utf8')).toBe(OWN);
});

test('update --from brings a step together with what it imports from the step before', async () => {
  const [old, fresh] = [workshopWith(`${OWN}export const help = () => 0;\n`), workshopWith(OWN, 2)];
  const push = readFileSync(join(ROOT, 'solutions/02-push/push.ts'), 'utf8');
  writeFileSync(join(old, 'steps/02-push/push.ts'), `import { help } from '../${FILE}';\n${push}help();\n`);
  await rumor(['update', '--from', old], {}, fresh);
  expect(readFileSync(join(fresh, 'steps', FILE), 'utf8')).toContain('export const help');
});

test('update --from replaces a step that was caught up only with one that passes', async () => {
  const solution = readFileSync(join(ROOT, 'solutions', FILE), 'utf8');
  const [old, fresh] = [workshopWith(OWN.replace('return mine;', 'return [];')), workshopWith(solution)];
  expect((await rumor(['update', '--from', old], {}, fresh)).stdout).toContain('Kept select-peers.ts,');
  writeFileSync(join(old, 'steps', FILE), OWN);
  await rumor(['update', '--from', old], {}, fresh);
  expect(readFileSync(join(fresh, 'steps', FILE), 'utf8')).toBe(OWN);
});

test("update --from checks steps in the grader's sandbox, as list does", async () => {
  const [old, fresh] = [workshopWith(`import { tmpdir } from 'node:os';\n${OWN}tmpdir();\n`), workshopWith('')];
  expect((await rumor(['update', '--from', old], {}, fresh)).stdout).toMatch(/Step 1 fails here.*be graded/);
  expect((await rumor(['list'], {}, fresh)).stdout).toContain('fails in the grader');
  writeFileSync(join(fresh, 'steps', FILE), OWN);
  expect((await rumor(['update', '--from', old], {}, fresh)).stdout).toContain('Kept select-peers.ts,');
});

test('update --from does not mix two folders so that a finished step fails', async () => {
  const slow = OWN.replace('const others', 'members = members.map((each) => each);\n  const others');
  const [old, fresh] = [workshopWith(`${slow}export const help = () => 0;\n`), workshopWith(OWN, 3)];
  const solution = (file: string): string => readFileSync(join(ROOT, 'solutions', file), 'utf8');
  const [push, merge] = ['02-push/push.ts', '03-merge/merge.ts'];
  writeFileSync(join(old, 'steps', push), `import { help } from '../${FILE}';\n${solution(push)}help();\n`);
  writeFileSync(join(old, 'steps', merge), `${solution(merge)}export const mine = 1;\n`);
  writeFileSync(join(fresh, 'steps', push), `${solution(push)}export const mine = 1;\n`);
  expect((await rumor(['update', '--from', old], {}, fresh)).stdout).toContain('Kept select-peers.ts, push.ts,');
});

test('update --from reports an imported step that depends on an earlier step in the old folder', async () => {
  const slow = OWN.replace('const others', 'members = members.map((each) => each);\n  const others');
  const [old, fresh] = [workshopWith(`${slow}export const help = () => 0;\n`), workshopWith(OWN, 2)];
  const push = readFileSync(join(ROOT, 'solutions/02-push/push.ts'), 'utf8');
  writeFileSync(join(old, 'steps/02-push/push.ts'), `import { help } from '../${FILE}';\n${push}help();\n`);
  const updated = await rumor(['update', '--from', old], {}, fresh);
  expect(updated.stdout).toContain('depends on the earlier steps in that folder');
});

test('update --from imports a step that is not started here, even if a later one is', async () => {
  const [old, fresh] = [workshopWith(OWN), workshopWith('', 3)];
  await rumor(['reset', 'all'], {}, fresh);
  const merge = readFileSync(join(ROOT, 'solutions/03-merge/merge.ts'), 'utf8');
  writeFileSync(join(fresh, 'steps/03-merge/merge.ts'), `${merge}export const mine = 1;\n`);
  expect((await rumor(['update', '--from', old], {}, fresh)).stdout).toContain('Imported select-peers.ts.');
  expect(readFileSync(join(fresh, 'steps', FILE), 'utf8')).toBe(OWN);
});

test('update reports a missing folder or missing solutions, and does not blame unstarted steps', async () => {
  const [old, fresh] = [workshopWith(OWN), workshopWith('')];
  expect((await rumor(['update', 'old-folder'], {}, fresh)).stderr).toContain('no workshop found there');
  await rumor(['reset', 'all'], {}, fresh);
  rmSync(join(fresh, 'solutions'), { recursive: true });
  const { stdout } = await rumor(['update', '--from', old], {}, fresh);
  expect(stdout).toContain('This copy lacks some solutions, so those steps cannot be updated');
  expect(stdout).not.toContain('fails here');
});

test('step names a failing earlier step instead of blaming correct code', async () => {
  const alwaysTheSame = 'return members.filter((member) => member !== self).slice(0, fanout);';
  const root = workshopWith(OWN.replace('return mine;', alwaysTheSame), 3);
  for (const file of ['02-push/push.ts', '03-merge/merge.ts']) {
    writeFileSync(join(root, 'steps', file), readFileSync(join(ROOT, 'solutions', file)));
  }
  expect((await rumor(['step', '3'], {}, root)).stdout).toContain('This step depends on step 1, which is failing');
});

test('update --from keeps a finished step although the one before it is open again', async () => {
  const push = readFileSync(join(ROOT, 'solutions/02-push/push.ts'), 'utf8');
  const [old, fresh] = [workshopWith(OWN), workshopWith(starterOf(OWN, 1), 2)];
  writeFileSync(join(old, 'steps/02-push/push.ts'), starterOf(push, 2, 0));
  writeFileSync(join(fresh, 'steps/02-push/push.ts'), `${push}// mine\n`);
  expect((await rumor(['update', '--from', old], {}, fresh)).stdout).toContain('Imported select-peers.ts.');
  expect(readFileSync(join(fresh, 'steps/02-push/push.ts'), 'utf8')).toContain('// mine');
});

test('without the solutions, correct code is not blamed for a run that is too large', async () => {
  const root = workshopCopy();
  cpSync(join(root, 'solutions'), join(root, 'steps'), { recursive: true });
  rmSync(join(root, 'solutions'), { recursive: true });
  const words = 'play 5 --nodes 1000 --fanout 999 --write 0=a@1 --rounds 3'.split(' ');
  expect((await rumor(words, {}, root)).stderr).toContain('probably too large');
});

test('update --from a folder without solutions keeps a step that was caught up here', async () => {
  const solution = readFileSync(join(ROOT, 'solutions', FILE), 'utf8');
  const [old, fresh] = [workshopCopy(), workshopWith(solution)];
  rmSync(join(old, 'solutions'), { recursive: true });
  await rumor(['update', '--from', old], {}, fresh);
  expect(readFileSync(join(fresh, 'steps', FILE), 'utf8')).toBe(solution);
});

test('update --from reads a zip with backslashes, and the offered code can be restored', async () => {
  const root = workshopWith(OWN);
  const theirs = `${OWN}export const theirs = 1;\n`;
  writeFileSync(join(root, 'old.zip'), zipSync({ [`steps/${FILE}`.replaceAll('/', '\\')]: Buffer.from(theirs) }));
  const { stdout } = await rumor(['update', '--from', 'old.zip'], {}, root);
  expect(readFileSync(join(root, 'steps', FILE), 'utf8')).toBe(OWN);
  await rumor(['undo', /run node rumor undo (\S+)/.exec(stdout)![1]!], {}, root);
  expect(readFileSync(join(root, 'steps', FILE), 'utf8')).toBe(theirs);
});
