import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { NPM } from '../../../../src/platform/process/npm-command.js';
import { ROOT } from '../../support/cli.ts';

let tellWhatIsMissing: (error: unknown) => string | undefined;
beforeAll(async () => {
  const file = pathToFileURL(join(ROOT, 'src', 'cli', 'bootstrap', 'packages.js')).href;
  ({ tellWhatIsMissing } = (await import(file)) as { tellWhatIsMissing: typeof tellWhatIsMissing });
});

test.each([
  'spawn UNKNOWN',
  'The service was stopped: spawn /ws/node_modules/@esbuild/linux-x64/bin/esbuild EACCES',
  'spawn C:\\ws\\node_modules\\@esbuild\\win32-x64\\esbuild.exe EPERM',
  'An Application Control policy has blocked this file.\nC:\\ws\\node_modules\\@rolldown\\binding\\rolldown.node',
])('reports a blocked binary, not a platform mismatch: %s', (message) => {
  expect(tellWhatIsMissing(new Error(message))).toMatch(/^A program in node_modules was blocked/);
});

test("detects a blocked binary from the error's cause", () => {
  const cause = new Error('dlopen(/ws/node_modules/x.node): Operation not permitted');
  const message = tellWhatIsMissing(new Error('Cannot find native binding', { cause }));
  expect(message).toMatch(/^A program in node_modules was blocked/);
});

test.each([
  ["Cannot find module '/ws/node_modules/vitest/dist/node.js' imported from /ws/src/cli/launch.js", 'vitest'],
  ["Cannot find package '/ws/node_modules/esbuild/lib/main.js' imported from /ws/src/a.ts", 'esbuild'],
  ["Cannot find module 'C:\\ws\\node_modules\\@vitest\\ui\\dist\\a.js' imported from C:\\ws\\src\\a.ts", '@vitest/ui'],
  ['Invalid package config /ws/node_modules/chalk/package.json while importing "chalk" from /ws/src/a.ts.', 'chalk'],
  ["The requested module 'vitest/node' does not provide an export named 'createVitest'", 'vitest'],
  ['The service was stopped: write EPIPE', 'esbuild'],
])('names a partly installed package: %s', (message, name) => {
  const sentence = `The package ${name} is incomplete or corrupted: run ${NPM} ci and try again`;
  const orElse = 'if that does not help, allow node_modules in your security software';
  expect(tellWhatIsMissing(new Error(message))).toBe(`${sentence}; ${orElse}.`);
});

test.each([
  "Cannot find module '/ws/src/view/player.ts' imported from /ws/src/cli/a.ts",
  "The requested module './a.ts' does not provide an export named 'b'",
  "EACCES: permission denied, open '/ws/steps/a.ts'",
])('does not blame packages for errors that reinstalling cannot fix: %s', (message) => {
  expect(tellWhatIsMissing(new Error(message))).toBeUndefined();
});

test.each([
  "[lightningcss minify] Cannot find module '../lightningcss.linux-x64-gnu.node'",
  'Cannot find native binding. npm has a bug related to optional dependencies',
])('mentions security software for a missing or empty binary: %s', (message) => {
  expect(tellWhatIsMissing(new Error(message))).toMatch(/run npm(\.cmd)? ci --include=optional.*security software/);
});

test.each([
  ['another platform: the "a" package is present but this platform\nneeds the "a" package', 'missing or corrupted'],
  ['Transform failed:\nsrc/a.ts:7:0: ERROR: Unexpected "<<"', 'src/a.ts:7 has git merge conflict markers'],
  ['Executable not found: tsc', 'security software'],
])('explains %j', (message, sentence) => {
  expect(tellWhatIsMissing(new Error(message))).toContain(sentence);
});

test('detects a library on a noexec mount from a deeply nested cause', () => {
  const deepest = new Error('/ws/node_modules/x.node: failed to map segment from shared object');
  const error = new Error('Cannot find native binding', { cause: new Error('Cannot find module', { cause: deepest }) });
  expect(tellWhatIsMissing(error)).toMatch(/^A program in node_modules was blocked/);
});
