import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { fillGaps } from '../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { ROOT, rumor } from '../support/cli.ts';
import { drive, HAS_TERMINAL, workshopCopy } from '../support/terminal.ts';
import { ENTRIES } from '../../../src/course/content/menu-entries.ts';

const PANEL = { columns: 81, rows: 10 };
const README_EXAMPLE = 'return current === undefined || update.version > current.version;';
const INDEXING = `
  const others = members.filter((member) => member !== self);
  const peers: NodeId[] = [];
  while (peers.length < fanout && others.length > 0) peers.push(others.splice(random.int(others.length), 1)[0]);
  return peers;`;

function workshop(solved: number) {
  const root = workshopCopy();
  const path = (step: number) => join(root, 'steps', fileOf(STEPS[step - 1]!));
  for (const step of STEPS.slice(0, solved)) cpSync(join(root, 'solutions', fileOf(step)), path(step.number));
  const fillFirstGap = (step: number, code: string) =>
    writeFileSync(
      path(step),
      fillGaps(readFileSync(path(step), 'utf8'), (_, index) => (index === 0 ? [code] : undefined)),
    );
  return { root, path, fillFirstGap };
}

describe.skipIf(!HAS_TERMINAL)("in an editor's terminal", () => {
  test.each([PANEL, { columns: 117, rows: 12 }, { columns: 60, rows: 32 }, { columns: 200, rows: 50 }])(
    'at $columns x $rows, the first screen, a failure and a passing run are complete',
    async (size) => {
      const { root, path, fillFirstGap } = workshop(2);
      const watch = drive(root, ['start', '3', '--no-open'], '', size);
      expect(await watch.shows(/0 of \d written/)).toMatch(/README\.md[^]*node 2/);
      watch.press('\r');
      expect(await watch.shows('Implement isNewer')).toContain('merge.ts:');
      fillFirstGap(3, README_EXAMPLE);
      const failure = (await watch.shows(/written, failing[^]*x breaks ties/)).replaceAll(/\s+/g, ' ');
      expect(failure).toMatch(
        /given isNewer.*your code returned false.*expected true.*because if the versions.*the same update/,
      );
      writeFileSync(path(3), solutionOf(ROOT, STEPS[2]!));
      await watch.shows(/all \d+ pass[^]*round +[1-9]\d*\//);
    },
  );

  test('a language mistake is named above the failure, whatever type errors an earlier step has', async () => {
    const { root, path, fillFirstGap } = workshop(3);
    appendFileSync(path(2), 'export const same = (value) => value;\n');
    fillFirstGap(3, 'return current === null || update.version > current!.version;');
    const watch = drive(root, ['start', '3', '--no-open'], '', PANEL);
    await watch.shows(/line \d+: a missing value is undefined, not null; use `current === undefined`\s+x /);
    writeFileSync(path(3), `${solutionOf(ROOT, STEPS[2]!)}export const same = (value) => value;\n`);
    expect(await watch.shows(/all \d+ pass/)).not.toContain('not null');
    await watch.choose(ENTRIES.tests);
    await watch.shows(/types: line \d+: `value` needs a type/);
  });

  test('ordinary editing does no harm', async () => {
    const { root, fillFirstGap } = workshop(0);
    const start = () => drive(root, ['start', '1'], 'env TERM_PROGRAM=vscode PATH=/nowhere', PANEL);
    const watch = start();
    await watch.shows('0 of 1 written');
    watch.press('h');
    await watch.shows('Hint 1');
    fillFirstGap(1, 'const pool = members.filter((member) =>');
    await watch.shows(/failed to run[^]*Hint 1[^]*Syntax error/);

    appendFileSync(join(root, 'solutions', fileOf(STEPS[0]!)), '// by mistake\n');
    await watch.shows('You saved solutions/01-peer-selection/select-peers.ts');

    fillFirstGap(1, INDEXING);
    expect(await watch.shows(/all \d+ pass[^]*picked/)).not.toContain('Hint 1');
    watch.press('\r');
    await watch.shows('enter next step');
    watch.press('\r');
    await watch.shows(/code command was not found[^]*PATH/);
    watch.press('q');
    await watch.ended;

    const again = start();
    await again.shows(/all \d+ pass/);
    again.press('\r');
    expect(await again.shows(/Step 2 of \d+: Push +0 of/)).not.toContain('was not found');
  });
});

test('array indexing is no type error in a step, but a wrong type is', async () => {
  const { root, fillFirstGap } = workshop(0);
  cpSync(join(ROOT, 'slides'), join(root, 'slides'), { recursive: true });
  fillFirstGap(1, INDEXING);
  expect(await rumor(['typecheck'], {}, root)).toMatchObject({ code: 0, stdout: expect.not.stringContaining('error') });
  fillFirstGap(1, 'return self;');
  expect(await rumor(['typecheck'], {}, root)).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('select-peers.ts'),
  });
});

test("step gives advice, and still shows the tests and type errors if the compiler's API fails", async () => {
  const { root, fillFirstGap } = workshop(0);
  fillFirstGap(1, 'if (self in members) return [self];\nreturn fanout;');
  const run = async () => (await rumor(['step', '1', '--plain'], {}, root)).stdout;
  expect(await run()).toMatch(/(?=[^]*line \d+: `in` tests)[^]*\n {2}x [^]*types: line \d+: Type 'number'/);
  appendFileSync(join(root, 'src/learner/language/inspect-project.ts'), "throw new Error('the API has changed');");
  expect(await run()).toMatch(/\n\n {2}x [^]*types: line \d+: Type 'number'/);
});

test('step --debug reruns only the first failing test under the debugger, with the other gaps filled', async () => {
  const { root, fillFirstGap } = workshop(2);
  const log = JSON.stringify(join(root, 'debugged.log'));
  const record = `if (process.env.VSCODE_INSPECTOR_OPTIONS) process.getBuiltinModule('fs').appendFileSync(${log},
    (globalThis as any).__vitest_worker__.current.name + '\\n');`;
  fillFirstGap(3, `${record}\n${README_EXAMPLE}`);
  const { stdout } = await rumor(['step', '3', '--debug'], { VSCODE_INSPECTOR_OPTIONS: '{}' }, root);
  const title = 'breaks ties the same way in either argument order';
  expect(stdout).toContain(`Debugging: ${title}`);
  expect(new Set(readFileSync(join(root, 'debugged.log'), 'utf8').trim().split('\n'))).toEqual(new Set([title]));
});
