/** Builds and finds the browser edition. Its source is in web/, with dependencies of its own. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as v from 'valibot';
import { hasSolutions } from '../course/content/material.ts';
import { readIfThere } from '../platform/fs/files.ts';
import { ROOT } from '../platform/fs/root.ts';
import { npm } from '../platform/process/run-npm.ts';
import { Refusal } from '../platform/refusal.ts';
import { readManifest } from '../course/source/edition.ts';
import { Handout } from './handout/handout.ts';
import { isWithinLimits, limitsOf } from './handout/limits.ts';
import { readJson, validEntries, type Shape } from '../platform/schema.ts';

export const EDITION_NAME = 'workshop.html';
export const EDITION_FILE = join(ROOT, 'dist', EDITION_NAME);
const WEB = join(ROOT, 'web');

class BuildError extends Refusal {}

/** Returns the page's HTML. Rejects with a Refusal if it cannot be built, for example without a network. */
export async function buildEdition(handout: Handout, log: (message: string) => void): Promise<string> {
  if (!hasSolutions(ROOT) && readManifest(ROOT) === undefined)
    throw new BuildError('the browser edition needs the solutions: restore solutions/');
  await installTools(log);
  const builder = pathToFileURL(join(WEB, 'build', 'build.ts')).href;
  const { buildHtml } = (await import(builder)) as { buildHtml: (handout: Handout) => Promise<string> };
  return buildHtml(handout);
}

/** The last build, or the offline kit's copy. A build beyond the course's limits does not count. */
export function builtEdition(): string | undefined {
  const html = readIfThere(EDITION_FILE);
  return html !== undefined && isWithinLimits(html, limitsOf(ROOT)) ? html : undefined;
}

/** Whether the last build was made from the files and limits that this copy has now. */
export function isEditionCurrent(): boolean {
  return builtEdition()?.includes(new Handout(ROOT).fingerprint()) === true;
}

async function installTools(log: (message: string) => void): Promise<void> {
  const lock = readIfThere(join(WEB, 'package-lock.json'));
  if (lock === undefined) throw new BuildError('web/package-lock.json is missing: restore the web folder');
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
