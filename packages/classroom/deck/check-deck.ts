import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { checkSections } from './check-sections.ts';
import { DeckError } from './deck-files.ts';
import { findBrokenSimulations } from './broken-simulations.ts';

/** What is wrong with the deck. An instructor may have slides of their own, and no folder `slides`. */
export async function problemOfSlides(): Promise<string | undefined> {
  try {
    if (existsSync(join(ROOT, 'slides'))) await checkSections(ROOT);
    return findBrokenSimulations(ROOT)[0];
  } catch (error) {
    if (error instanceof DeckError) return error.message;
    throw error;
  }
}
