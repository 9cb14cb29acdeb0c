import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findCompiler, workingCompiler } from '../../../../src/course/source/compiler.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

// An install without our lock file gets the newest TypeScript. From 7.1, it takes Node's modules as arguments.
test('the compiler of a newer TypeScript is found too', async () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'lib'));
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  const text = `export default ({ fs, module, path, url }) =>
    path.join(path.dirname(url.fileURLToPath(import.meta.url)), 'tsc');`;
  writeFileSync(join(folder, 'lib', 'getExePath.js'), text);
  expect(await findCompiler(folder)).toEqual({ command: join(folder, 'lib', 'tsc'), args: [] });
});

test.skipIf(process.platform === 'win32').each([
  [0o644, /EACCES/],
  [0o755, /the TypeScript compiler is corrupted.*security software/],
])('fails early if the compiler cannot run (mode %i)', async (mode, why) => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'lib'));
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(folder, 'tsc'), '', { mode });
  writeFileSync(join(folder, 'lib', 'getExePath.js'), `export default () => ${JSON.stringify(join(folder, 'tsc'))};`);
  await expect(workingCompiler(folder)).rejects.toThrow(why);
});
