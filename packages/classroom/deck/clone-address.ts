import { join } from 'node:path';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { UNKNOWN, cloneAddress } from '../../publishing/handouts.ts';

/** Would the setup slide show a placeholder where the clone address belongs? */
export function lacksCloneAddress(root: string): boolean {
  const opening = readIfThere(join(root, 'slides', 'content', 'opening.md')) ?? '';
  return opening.includes('{repository}') && cloneAddress(root) === UNKNOWN;
}
