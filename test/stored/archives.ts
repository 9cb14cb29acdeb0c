/** Each result is a zip file in `test/stored/<kind>/`, named after the commit that stored it. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { replaceFile } from '../../src/platform/fs/replace-file.ts';

export type Kind =
  | 'folder'
  | 'submission'
  | 'report'
  | 'course'
  | 'room'
  | 'browser'
  | 'download'
  | 'findings'
  | 'browser-findings';
export type Files = Record<string, Uint8Array>;

export function archivePath(kind: Kind, commit: string): string {
  return join(import.meta.dirname, kind, `${commit}.zip`);
}

export function commitsOf(kind: Kind): string[] {
  const folder = join(import.meta.dirname, kind);
  return existsSync(folder) ? readdirSync(folder).map((name) => basename(name, '.zip')) : [];
}

export function storedFiles(kind: Kind, commit: string): Files {
  return unzipSync(readFileSync(archivePath(kind, commit)));
}

export function storedText(kind: Kind, commit: string, name: string): string | undefined {
  const bytes = storedFiles(kind, commit)[name];
  return bytes && strFromU8(bytes);
}

export function unpackInto(folder: string, kind: Kind, commit: string): void {
  for (const [name, bytes] of Object.entries(storedFiles(kind, commit))) replaceFile(join(folder, name), bytes);
}
