// All that is loaded after this file is loaded under its true name, whatever the folder is called in the
// shell: `cd c:\ws`, with a small letter, is one of two names for the same folder.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { truePath } from '../platform/fs/true-path.js';
import { releaseOf } from '../platform/release.js';
import { isPutAway, moveOut } from './move-out.js';

/** @param {readonly string[]} argv */
export async function enter(argv) {
  const root = truePath(join(dirname(fileURLToPath(import.meta.url)), '..', '..'));
  if (argv[0] === '--version') return void process.stdout.write(`${releaseOf(root)}\n`);
  const home = isPutAway(root) ? moveOut(root, process.cwd()) : root;
  if (home === undefined) return void (process.exitCode = 1);
  if (home !== root && argv.join() === 'update') {
    const how = `To upgrade, run the new package in an empty folder with: update --from "${home}"`;
    process.stderr.write(`The workshop in ${home} was not upgraded. ${how}\n`);
  }
  // pnpm or Yarn has only fetched the package. The new folder has npm's lock file, so npm installs there.
  if (home !== root) delete process.env.npm_config_user_agent;
  if (home !== root && process.versions.pnp && !existsSync('.pnp.cjs')) return startWithoutYarn(home, argv);
  const folder = truePath(process.cwd());
  if (folder !== process.cwd()) process.chdir(folder);
  const { launch } = await import(new URL('launch.js', pathToFileURL(join(home, 'src', 'cli', 'enter.js'))).href);
  await launch(argv);
}

/** `yarn dlx` hooks into Node through NODE_OPTIONS, and only a new process is free of that. */
function startWithoutYarn(home, argv) {
  const options = { stdio: 'inherit', env: { ...process.env, NODE_OPTIONS: '' } };
  process.exitCode = spawnSync(process.execPath, [join(home, 'rumor.js'), ...argv], options).status ?? 1;
}
