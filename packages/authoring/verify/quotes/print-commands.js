// @ts-check
// Runs the CLI commands that the parent process sends, and prints a delimiter after the output of each.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import '../../../../src/platform/loader/register.js';
import { importPackages } from '../../../../src/cli/bootstrap/package-list.js';

const [root, end] = /** @type {[string, string]} */ (process.argv.slice(2));
const { contextOf, runPolitely } = await import(pathToFileURL(join(root, 'src', 'cli', 'cli.ts')).href);
const { reuseRecorder } = await import(
  pathToFileURL(join(root, 'src', 'runner', 'recording', 'recorder-process.ts')).href
);
reuseRecorder(join(root, 'solutions'));
const context = contextOf(await importPackages(root));

process.on('message', async (argv) => {
  await runPolitely(argv, context);
  process.stdout.write(end);
});
