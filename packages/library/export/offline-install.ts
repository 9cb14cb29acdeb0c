import { readFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { createRequire, findPackageJSON } from 'node:module';
import { dirname, join } from 'node:path';
import { npm } from '../../../src/platform/process/run-npm.ts';
import { removeFolder } from '../../../src/platform/fs/remove.js';

/** pnpm installs a package as a link. */
const WHOLE_TREE = { recursive: true, dereference: true };

/**
 * Copies the build tools from the workshop's packages and builds the library, because `npm install` can take minutes
 * on classroom Wi-Fi. On failure, removes the copies and returns false.
 */
export async function installOffline(folder: string): Promise<boolean> {
  const installed = join(folder, 'node_modules');
  try {
    const { devDependencies = {} } = manifestIn(folder);
    for (const [name, from] of packages(Object.keys(devDependencies), import.meta.filename)) {
      await cp(from, join(installed, name), WHOLE_TREE);
    }
    // Links the compiler into node_modules/.bin without downloading anything.
    await npm(['rebuild', '--ignore-scripts'], folder);
    await npm(['run', 'prepare'], folder);
    return true;
  } catch {
    removeFolder(installed);
    return false;
  }
}

/** Installs the dependencies of the library in `folder` from the workshop's packages. */
export async function copyDependencies(folder: string): Promise<void> {
  for (const name of Object.keys(manifestIn(folder).dependencies ?? {})) {
    await cp(packageFolder(name), join(folder, 'node_modules', name), WHOLE_TREE);
  }
}

export function installedVersion(name: string): string {
  return manifestIn(packageFolder(name)).version;
}

function packageFolder(name: string): string {
  return dirname(findPackageJSON(name, import.meta.url)!);
}

/** What is used of a package.json. */
type Manifest = Partial<Record<'dependencies' | 'devDependencies' | 'optionalDependencies', object>> & {
  readonly version: string;
};

function manifestIn(folder: string): Manifest {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
}

/** Resolves the packages from the file `importer`, along with their transitive dependencies. */
function packages(names: readonly string[], importer: string): [name: string, folder: string][] {
  return names.flatMap((name) => {
    const folder = dirname(createRequire(importer).resolve(`${name}/package.json`));
    const { dependencies = {}, optionalDependencies = {} } = manifestIn(folder);
    const here = Object.keys(optionalDependencies).filter((each) => isInstalled(each, folder));
    return [[name, folder], ...packages([...Object.keys(dependencies), ...here], join(folder, 'package.json'))];
  });
}

/** Optional dependencies for other platforms are not installed. */
function isInstalled(name: string, importer: string): boolean {
  try {
    return createRequire(join(importer, 'package.json')).resolve(`${name}/package.json`) !== '';
  } catch {
    return false;
  }
}
