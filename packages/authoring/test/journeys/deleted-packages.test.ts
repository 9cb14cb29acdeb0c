import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listedPackages } from '../../../../src/cli/bootstrap/package-list.js';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { Workshop } from '../../../../test/journeys/workshop.ts';

const PACKAGES = listedPackages(ROOT);

/** The commands that the help names. */
async function commandsOf(workshop: Workshop) {
  const { stdout } = await workshop.run('help');
  const examples = [...stdout.matchAll(/^ {2}(.+?) {2}|^For authors: (.+?)\./gm)].map(([, row, more]) => row ?? more!);
  return examples.flatMap((row) => row.split(', ').map((example) => example.split(' ')[0]!));
}

test('the packages can be deleted one by one, and each works without those that follow it', async () => {
  const workshop = Workshop.fresh();
  for (const { name, index } of PACKAGES.toReversed()) {
    const commands = Object.keys((await import(index)).default.commands ?? {});
    expect(await commandsOf(workshop), name).toEqual(expect.arrayContaining(commands));
    for (const command of commands) {
      expect(await workshop.run(command, '--help'), command).toMatchObject({ code: 0, stderr: '' });
    }
    removeFolder(join(workshop.root, 'packages', name));
  }
  expect(await commandsOf(workshop)).not.toContain('hunt');
});

test('an upgrade lists a deleted package once', async () => {
  const old = Workshop.fresh();
  removeFolder(join(old.root, 'packages/authoring'));
  const { stdout } = await Workshop.fresh().run('update', '--from', old.root);
  expect(stdout.match(/deleted +\S+/g)).toEqual([expect.stringMatching(/ packages\/authoring\/$/)]);
});

test('a package that others need is named with them, and nothing can be handed out without it', async () => {
  const workshop = Workshop.fresh();
  removeFolder(join(workshop.root, 'packages/publishing'));
  for (const command of ['web', 'slides']) {
    expect(await workshop.run(command, 'build')).toEqual({
      code: 2,
      stdout: '',
      stderr:
        'packages/publishing is missing, and other packages need it. Restore it, ' +
        'or also delete packages/classroom, packages/browser, and packages/authoring.\n',
    });
  }
});
