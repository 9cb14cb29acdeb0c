import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { ROOT } from '../../platform/fs/root.ts';
import type { Step } from '../content/step.ts';

/** Saves a scenario file, and returns its path from the root. */
export function saveReplay(step: Step, text: string, root: string = ROOT): string {
  const name = `.workshop/replays/${step.folder}-${createHash('sha256').update(text).digest('hex').slice(0, 8)}.json`;
  try {
    replaceFile(join(root, name), text);
  } catch {
    // A read-only folder costs the replay, but the test keeps its message.
  }
  return name;
}
