/** Builds the browser edition, after installing the npm packages that only it needs. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { hasSolutions } from '../../../src/course/content/material.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { npm } from '../../../src/platform/process/run-npm.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import { readManifest } from '../../../src/course/source/edition.ts';
import type { Handout } from '../../publishing/handouts.ts';
import { readJson, validEntries, type Shape } from '../../../src/platform/schema.ts';
import { buildHtml } from './build.ts';

const WEB = join(import.meta.dirname, '..');

class BuildError extends Refusal {}

/** Returns the page's HTML. Rejects with a Refusal if it cannot be built, for example without a network. */
export async function buildEdition(handout: Handout, log: (message: string) => void): Promise<string> {
  if (!hasSolutions(ROOT) && readManifest(ROOT) === undefined)
    throw new BuildError('the browser edition needs the solutions: restore solutions/');
  await installTools(log);
  return buildHtml(handout);
}

async function installTools(log: (message: string) => void): Promise<void> {
  const lock = readIfThere(join(WEB, 'package-lock.json'));
  if (lock === undefined) throw new BuildError('packages/browser/package-lock.json is missing: restore that folder');
  // npm writes this list last, so an interrupted or outdated install is repeated.
  const installed = packagesIn(readIfThere(join(WEB, 'node_modules', '.package-lock.json')));
  const isInstalled = ([path, { version, optional }]: [string, Package]): boolean =>
    path === '' || optional === true || (installed[path]?.version === version && existsSync(join(WEB, path)));
  if (Object.entries(packagesIn(lock)).every(isInstalled) && Object.keys(installed).length > 0) return;
  log("Installing the browser edition's build tools (first use only).");
  await npm(['ci', '--prefix', WEB, '--prefer-offline', '--fetch-retries=0'], WEB);
}

const Package = v.object({ version: v.optional(v.string()), optional: v.optional(v.boolean()) });
type Package = Shape<typeof Package>;

/** The packages of a lock file, by path. */
function packagesIn(lock: string | undefined): Readonly<Record<string, Package>> {
  return readJson(v.object({ packages: validEntries(Package) }), lock)?.packages ?? {};
}
