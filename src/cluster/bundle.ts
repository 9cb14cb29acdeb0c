import { createHash } from 'node:crypto';
import { existsSync, readdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, type BuildFailure, type BuildOptions } from 'esbuild';
import { Refusal } from '../platform/refusal.ts';
import { removeFile } from '../platform/fs/remove.js';

/** Code that cannot be read. */
class CodeError extends Refusal {
  override readonly name = 'CodeError';
}

/** Older bundles than these are removed: nobody starts a member of them any more. */
const KEPT = 40;
const TORN = 'unresolved git conflict: keep one side and delete the conflict markers';

/**
 * Puts a module and all that it imports into one file of JavaScript in `folder`, and answers with its
 * path. A hundred processes that each translate the same files would keep a machine busy for a minute.
 * Throws a {@link Refusal} that names the line which cannot be read.
 *
 * The file is named after what is in it, and appears whole: several clusters may begin in one checkout,
 * and the members of one must not read what another is writing.
 */
export async function bundleInto(folder: string, entry: string): Promise<string> {
  const text = await bundled(entry);
  const file = join(folder, `${createHash('sha256').update(text).digest('hex').slice(0, 16)}.mjs`);
  if (existsSync(file)) return file;
  const draft = `${file}.${process.pid}.tmp`;
  writeFileSync(draft, text);
  try {
    renameSync(draft, file);
  } catch (error) {
    // Where somebody else was first, Windows may refuse. It is the same file.
    removeFile(draft);
    if (!existsSync(file)) throw error;
  }
  removeOld(folder);
  return file;
}

async function bundled(entry: string): Promise<string> {
  const options = { entryPoints: [entry], write: false, bundle: true, format: 'esm', platform: 'node', target: 'node26', sourcemap: 'inline', logLevel: 'silent' } as const satisfies BuildOptions;
  try {
    // Asked to copy a source into the map, esbuild never comes back if the file ends in half a UTF-8 letter.
    return (await build({ ...options, sourcesContent: false })).outputFiles[0]!.text;
  } catch (error) {
    const [first] = (error as Partial<BuildFailure>).errors ?? [];
    if (first === undefined) throw error;
    const where = first.location === null ? entry : `${first.location.file}:${first.location.line}`;
    const isTorn = first.location?.lineText.startsWith('<<<<<<<') === true;
    throw new CodeError(`${where}: ${isTorn ? TORN : first.text}`);
  }
}

function removeOld(folder: string): void {
  const written = (file: string): number => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const files = readdirSync(folder).map((name) => join(folder, name));
  for (const file of files.sort((a, b) => written(b) - written(a)).slice(KEPT)) removeFile(file);
}
