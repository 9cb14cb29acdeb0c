/** Finds the built browser edition, which `web` and `room` serve. */
import { join } from 'node:path';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { Handout } from './handout.ts';
import { isWithinLimits, limitsOf } from './limits.ts';

export const EDITION_NAME = 'workshop.html';
export const EDITION_FILE = join(ROOT, 'dist', EDITION_NAME);

/** The last build, or the offline kit's copy. A build beyond the course's limits does not count. */
export function builtEdition(): string | undefined {
  const html = readIfThere(EDITION_FILE);
  return html !== undefined && isWithinLimits(html, limitsOf(ROOT)) ? html : undefined;
}

/** Whether the last build was made from the files and limits that this copy has now. */
export function isEditionCurrent(): boolean {
  return builtEdition()?.includes(new Handout(ROOT).fingerprint()) === true;
}
