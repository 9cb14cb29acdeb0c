import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkCommandReference } from './command-reference.ts';
import type { Commands } from '../../../../src/cli/command.ts';
import { ROOT, COMMANDS } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

function commandsWith(help: string): Commands {
  const flags = { path: { type: 'string', value: 'a|b', help } } as const;
  const command = { name: 'demo', summary: 'Run a demo.', usage: '[flags]', flags, run: () => Promise.resolve(0) };
  return { demo: () => Promise.resolve(command) };
}

test('the reference keeps its introduction, escapes flags, and is reported when a definition changes', async () => {
  const root = temporaryFolder();
  const page = join(root, 'docs', 'commands.md');
  mkdirSync(join(root, 'docs'));
  writeFileSync(page, '# Commands\n\n');

  await checkCommandReference(root, commandsWith('a <file>'), true);

  expect(readFileSync(page, 'utf8')).toMatch(/^# Commands\n/);
  expect(readFileSync(page, 'utf8')).toContain('| `--path a\\|b` | a \\<file> |');
  expect(await checkCommandReference(root, commandsWith('a <file>'), false)).toEqual([]);
  expect(await checkCommandReference(root, commandsWith('a folder'), false)).toHaveLength(1);
});

test('docs/commands.md is current', async () => {
  expect(await checkCommandReference(ROOT, COMMANDS, false)).toEqual([]);
});
