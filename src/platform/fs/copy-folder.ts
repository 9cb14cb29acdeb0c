import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { NOBODYS } from './junk.ts';
import { replaceFile } from './replace-file.ts';

/** Copies what links lead to. Unlike `copyTree`, it makes files that can be written to, also from read-only ones. */
export function copyFolder(from: string, to: string, isWanted: (name: string) => boolean = () => true): void {
  for (const name of filesBelow(from).filter(isWanted)) replaceFile(join(to, name), readFileSync(join(from, name)));
}

/** All files in a folder and below it, also behind links, as relative paths with slashes. */
export function filesBelow(folder: string): string[] {
  return readdirSync(folder)
    .filter((name) => !NOBODYS.test(name))
    .flatMap((name) => {
      const entry = statSync(join(folder, name), { throwIfNoEntry: false });
      if (entry?.isDirectory()) return filesBelow(join(folder, name)).map((file) => `${name}/${file}`);
      return entry?.isFile() ? [name] : [];
    });
}
