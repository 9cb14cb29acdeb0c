import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT, rumor } from '../support/cli.ts';
import { keepSteps } from '../support/code-folder.ts';
import { workshopCopy } from '../support/terminal.ts';

const FILE = '01-peer-selection/select-peers.ts';
const OWN = readFileSync(join(ROOT, 'solutions', FILE), 'utf8').replaceAll('chosen', 'mine');

function workshopWith(code: string): string {
  const root = workshopCopy();
  keepSteps(root, 1);
  writeFileSync(join(root, 'steps', FILE), code);
  return root;
}

test('you can test, get hints and hand in where the instructor holds the solutions back', async () => {
  const root = workshopWith(OWN);
  rmSync(join(root, 'solutions'), { recursive: true });
  const runs = await Promise.all(['list', 'hint 1', 'hand-in ann'].map((line) => rumor(line.split(' '), {}, root)));
  expect(runs.map(({ code, stderr }) => [code, stderr])).toEqual(runs.map(() => [0, '']));
  expect(runs[2]!.stdout).toMatch(/Peer selection +done/);
});

test('update --from names a step that fails here, and does not replace it once it is done', async () => {
  const [old, fresh] = [workshopWith(`import 'only-installed-there';\n${OWN}`), workshopWith('')];
  expect((await rumor(['update', '--from', old], {}, fresh)).stdout).toContain('Step 1 does not pass here');
  writeFileSync(join(fresh, 'steps', FILE), OWN);
  expect((await rumor(['update', '--from', old], {}, fresh)).stdout).toContain('Step 1 is done here');
  expect(readFileSync(join(fresh, 'steps', FILE), 'utf8')).toBe(OWN);
});
