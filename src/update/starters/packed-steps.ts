/** A package has its maker's step files as they were, because npm runs none of our code while it packs. */
import { join } from 'node:path';
import * as v from 'valibot';
import { ALL_STEPS } from '../../course/content/course-steps.ts';
import { fileOf } from '../../course/content/step.ts';
import { currentStarter } from '../../course/source/edition.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { PACKED_FILE } from '../../platform/fs/packed-file.js';
import { deleteFile, replaceFile } from '../../platform/fs/replace-file.ts';
import { readJson } from '../../platform/schema.ts';

/** Replaces each step file that the learner has not edited since it was unpacked with its starter. */
export function startOnStarters(root: string): void {
  const packed = readJson(v.record(v.string(), v.string()), readIfThere(join(root, PACKED_FILE))) ?? {};
  for (const step of ALL_STEPS) {
    const file = join(root, 'steps', fileOf(step));
    const text = readIfThere(file);
    if (text !== undefined && text === packed[fileOf(step)]) replaceFile(file, currentStarter(root, step));
  }
  deleteFile(join(root, PACKED_FILE));
}
