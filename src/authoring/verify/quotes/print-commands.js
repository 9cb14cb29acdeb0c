// @ts-check
// Runs one command of the workshop after the other, as if somebody typed them, and says where the output of each ends.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { register } from 'tsx/esm/api';

register();
const [root, end] = /** @type {[string, string]} */ (process.argv.slice(2));
const { runPolitely } = await import(pathToFileURL(join(root, 'src', 'cli', 'cli.ts')).href);

process.on('message', async (argv) => {
  await runPolitely(argv);
  process.stdout.write(end);
});
