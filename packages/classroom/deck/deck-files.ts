import { statSync } from 'node:fs';
import { join } from 'node:path';
import { filesIn } from '../../../src/course/content/material.ts';
import { Refusal } from '../../../src/platform/refusal.ts';

/** Reports a problem that does not prevent the deck from being shown. */
export type Warn = (message: string) => void;

/** A problem in a file that prevents the deck from being shown. */
export class DeckError extends Refusal {
  override readonly name = 'DeckError';
}

/** Skips hidden files, as Vite does. */
export function visibleFilesIn(root: string, folder: string): string[] {
  return filesIn(root, folder).filter((name) => !name.startsWith('.') && statSync(join(root, folder, name)).isFile());
}
