import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createLevel } from '../../../src/course/challenge/levels.ts';
import { loadIsolated } from '../../../src/course/challenge/load-isolated.ts';
import { runLevel } from '../../../src/course/challenge/run-level.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { CHALLENGE } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { compileKit } from '../sandbox/bundle-tests.ts';
import { compileModule } from '../sandbox/compile.ts';
import { Cell, type CellResult } from '../sandbox/run-cell.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';

const FILE = fileOf(CHALLENGE);
const kit = await compileKit([CHALLENGE]);

async function runInSandbox(source: string): Promise<CellResult> {
  const sandbox = new Cell(kit, {});
  try {
    return await sandbox.run({ step: CHALLENGE.folder, modules: { [FILE]: (await compileModule(FILE, source)).code } });
  } finally {
    sandbox.close();
  }
}

function storingIn(location: string, effects = '[]'): string {
  return `let shared;
    export function createNode(setup) {
      const store = (${location} ??= new Map());
      return { handle: () => ${effects}, write: (u) => store.set(u.key, u), read: (key) => store.get(key) };
    }`;
}

test('the reference passes all five levels in the sandbox', async () => {
  const { tests } = await runInSandbox(solutionOf(ROOT, CHALLENGE));
  expect(tests.filter(({ passed }) => !passed)).toEqual([]);
  expect(new Set(tests.flatMap(({ title }) => /^level \d/.exec(title) ?? [])).size).toBe(5);
});

test.each(['shared', 'globalThis.shared', 'setup.members.shared'])(
  'nodes cannot share a store in %s',
  async (location) => {
    const source = storingIn(location);
    const { violations } = runLevel(createLevel(1, 1), loadIsolated(join(ROOT, 'steps', FILE), source));
    expect(violations).toMatchObject([{ kind: 'stale', actual: undefined }]);
    expect((await runInSandbox(source)).tests[0]?.thrown?.message).toContain('with no value');
  },
);

test('a node cannot send a live Map', async () => {
  const source = storingIn('shared', "[{ type: 'send', to: (setup.id + 1) % 16, message: { store } }]");
  expect(() => runLevel(createLevel(1, 1), loadIsolated(join(ROOT, 'steps', FILE), source))).toThrow('a Map or Set');
  expect((await runInSandbox(source)).tests[0]?.thrown?.message).toContain('a Map or Set');
});

test.each(['event.message.missing.length', 'undefined'])(
  'a failure shows the message as the node received it, when handle returns %s',
  (reply) => {
    const source = `export const createNode = ({ id }) => ({
      handle(event) {
        return event.type === 'round' ? [{ type: 'send', to: (id + 1) % 16, message: { keys: [7] } }] : ${reply};
      },
      write() {},
      read() {},
    });`;
    const createReplica = loadIsolated(join(ROOT, 'steps', FILE), source);
    expect(() => runLevel(createLevel(1, 1), createReplica)).toThrow('message: { keys: [7] } })');
  },
);
