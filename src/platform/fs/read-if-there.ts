import { readFileSync } from 'node:fs';

/** The text of a file; undefined where there is none that can be read: it is gone, a folder, or held by a program. */
export function readIfThere(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return undefined;
  }
}
