/** How the packages' commands treat flags that npm has kept, and arguments that have no effect. */
import { expect, test } from 'vitest';
import { refusal, warningFor } from '../../../test/unit/cli/arguments/command-lines.ts';

test.each([
  ['check --json', 'check', [], { json: 'true' }, 'check'],
  ['verify --update', 'verify', [], { update_notifier: 'true' }, 'verify'],
  ['slides build --port 5200', 'slides', ['build'], { port: '5200' }, 'slides:build'],
])('npm run %s is refused, with the form that works', async (typed, name, argv, kept, script) => {
  expect(await refusal(name, argv, kept, script)).toContain(`node rumor ${typed}`);
});

test("npm's own setting is not taken for a flag that begins like it", async () => {
  expect(await refusal('verify', [], { update_notifier: '' })).toBeUndefined();
});

test.each([
  ...['scorecard', 'verify', 'kit', 'maelstrom'].map((name) => [`${name} 3`, '"3"']),
  ['grade class --steps 1 --steps 2', '"--steps 1"'],
  ['grade --merge a.json --fresh --steps 2', '"--steps", "--fresh"'],
])('%s names %s as unused', async (commandLine, unused) => {
  expect(await warningFor(commandLine)).toContain(` ignores ${unused};`);
});

test('check uses both a submission and a step', async () => {
  expect(await warningFor('check ann.zip 3')).toBeUndefined();
});
