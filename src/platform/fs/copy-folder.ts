import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { JUNK_FILES } from './junk.ts';
import { replaceFile } from './replace-file.ts';

/** Follows symlinks. Unlike `cpSync`, it creates writable copies of read-only files. */
export function copyFolder(from: string, to: string, isWanted: (name: string) => boolean = () => true): void {
  for (const name of filesBelow(from).filter(isWanted)) replaceFile(join(to, name), readFileSync(join(from, name)));
}

/** Lists files recursively, following symlinks, as relative paths with forward slashes. */
export function filesBelow(folder: string): string[] {
  return readdirSync(folder)
    .filter((name) => !JUNK_FILES.test(name))
    .flatMap((name) => {
      const entry = statSync(join(folder, name), { throwIfNoEntry: false });
      if (entry?.isDirectory()) return filesBelow(join(folder, name)).map((file) => `${name}/${file}`);
      return entry?.isFile() ? [name] : [];
    });
}
