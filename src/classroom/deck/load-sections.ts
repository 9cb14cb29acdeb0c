import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Sections from '../../../slides/sections.ts';
import { DeckError } from './deck-files.ts';

const FILE = 'slides/sections.ts';
const EXAMPLE = "each entry must look like { name: 'push' }, followed by one comma";

/** Loads the list of sections. Instructors edit it by hand, and nothing checks its types before it runs. */
export async function loadSections(root: string): Promise<typeof Sections> {
  const loaded: typeof Sections = await import(pathToFileURL(join(root, FILE)).href).catch((error: Error) => {
    throw error instanceof ReferenceError || error instanceof TypeError
      ? new DeckError(`${FILE}: ${error.message}; ${EXAMPLE}`)
      : error;
  });
  if (!Array.isArray(loaded.SECTIONS)) throw new DeckError(`${FILE} must export a SECTIONS array`);
  const rows: readonly ({ name?: unknown } | undefined)[] = loaded.SECTIONS;
  const wrong = rows.findIndex((row) => typeof row?.name !== 'string');
  if (wrong >= 0) throw new DeckError(`${FILE}, entry ${wrong + 1} of SECTIONS: ${EXAMPLE}`);
  return loaded;
}
