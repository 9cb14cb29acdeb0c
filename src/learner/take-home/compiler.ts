import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { npm } from '../../platform/process/run-npm.ts';
import { copyTree } from '../../platform/fs/copy-tree.js';
import { removeFolder } from '../../platform/fs/remove.js';

/**
 * Installs what the new repository in `folder` is built with, out of the packages of this workshop, and builds
 * it: in a room full of people, `npm install` may take minutes. Where that does not work, it leaves nothing
 * behind, and answers with false.
 */
export async function installFromHere(folder: string): Promise<boolean> {
  const installed = join(folder, 'node_modules');
  try {
    const { devDependencies = {} } = manifestIn(folder);
    for (const [name, from] of packages(Object.keys(devDependencies), import.meta.filename)) {
      copyTree(from, join(installed, name));
    }
    // This fetches nothing, and makes the compiler a command.
    await npm(['rebuild', '--ignore-scripts'], folder);
    await npm(['run', 'prepare'], folder);
    return true;
  } catch {
    removeFolder(installed);
    return false;
  }
}

/** What a package needs. Only the names matter here. */
type Manifest = Partial<Record<'dependencies' | 'devDependencies' | 'optionalDependencies', object>>;

function manifestIn(folder: string): Manifest {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
}

/** Where these packages are, as the file `asker` would find them, and all that they need in turn. */
function packages(names: readonly string[], asker: string): [name: string, folder: string][] {
  return names.flatMap((name) => {
    const folder = dirname(createRequire(asker).resolve(`${name}/package.json`));
    const { dependencies = {}, optionalDependencies = {} } = manifestIn(folder);
    const here = Object.keys(optionalDependencies).filter((each) => isInstalled(each, folder));
    return [[name, folder], ...packages([...Object.keys(dependencies), ...here], join(folder, 'package.json'))];
  });
}

/** Packages for other systems are not. */
function isInstalled(name: string, asker: string): boolean {
  try {
    return createRequire(join(asker, 'package.json')).resolve(`${name}/package.json`) !== '';
  } catch {
    return false;
  }
}
