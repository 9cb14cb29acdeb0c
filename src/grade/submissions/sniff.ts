import type { Entry } from '../archives/entry.ts';
import { isArchive } from '../archives/limits.ts';
import { isTarFile } from '../archives/tar.ts';

/** Endings that are believed: most files have one of the first, and the others are zip files inside. */
const BELIEVED = /\.([jt]s|md|json|(doc|xls|ppt)[xm]|od[tspg]|pages|numbers|key|epub|jar|vsix)$/i;

/** Is it an archive, by its name or by its first bytes? People drop the ending, or change it for a mail filter. */
export function seemsArchive({ name, kind, head, bytes }: Pick<Entry, 'name' | 'kind' | 'head' | 'bytes'>): boolean {
  if (isArchive(name)) return kind !== 'folder';
  if (kind !== 'file' || BELIEVED.test(name)) return false;
  try {
    const start = head?.() ?? bytes(512);
    return start.toString('hex', 0, 4) === '504b0304' || isTarFile(start);
  } catch {
    return false;
  }
}
