import { statSync } from 'node:fs';
import { join } from 'node:path';
import { filesIn } from '../../course/content/material.ts';
import { Refusal } from '../../platform/refusal.ts';

/** Takes a warning: the deck is shown all the same. */
export type Tell = (sentence: string) => void;

/** A file of the deck is so wrong that it cannot be shown. */
export class DeckError extends Refusal {
  override readonly name = 'DeckError';
}

/** The files in a folder, without the hidden ones, which Vite passes over too. */
export function namesIn(root: string, folder: string): string[] {
  return filesIn(root, folder).filter((name) => !name.startsWith('.') && statSync(join(root, folder, name)).isFile());
}
