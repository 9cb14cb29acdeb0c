import type { Entry } from '../../../src/platform/archives/entry.ts';
import { isArchive } from '../archives/limits.ts';
import { isTarFile } from '../archives/tar.ts';

/** Files that are not inspected: the most common source files, and document formats that are zip files internally. */
const TRUSTED_EXTENSION = /\.([jt]s|md|json|(doc|xls|ppt)[xm]|od[tspg]|pages|numbers|key|epub|jar|vsix)$/i;

const ZIP_SIGNATURE = [0x50, 0x4b, 3, 4];

/** Checks the name and the magic bytes, because learners drop the extension or change it to get past a mail filter. */
export function looksLikeArchive({
  name,
  kind,
  head,
  bytes,
}: Pick<Entry, 'name' | 'kind' | 'head' | 'bytes'>): boolean {
  if (isArchive(name)) return kind !== 'folder';
  if (kind !== 'file' || TRUSTED_EXTENSION.test(name)) return false;
  try {
    const start = head?.() ?? bytes(512);
    return ZIP_SIGNATURE.every((byte, index) => start[index] === byte) || isTarFile(start);
  } catch {
    return false;
  }
}
