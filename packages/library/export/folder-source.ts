import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesIn } from '../../../src/course/content/material.ts';
import { conflictIn, hasConflict } from '../../../src/course/source/conflict-markers.ts';
import { ESBUILD } from '../../../src/course/source/esbuild.ts';
import { isFile } from '../../../src/course/source/imported-files.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import { decode } from '../../../src/platform/text/encoding.ts';
import { TEMPLATE_FOLDER, type WorkshopSource } from './workshop-source.ts';

class MergeConflictError extends Refusal {}

export function folderSource(root: string): WorkshopSource {
  function read(path: string): Uint8Array | undefined {
    if (!isFile(join(root, path))) return undefined;
    const bytes = readFileSync(join(root, path));
    const text = path.startsWith(TEMPLATE_FOLDER) ? decode(bytes) : '';
    if (hasConflict(text)) throw new MergeConflictError(`${path} ${conflictIn(text)}`);
    return bytes;
  }
  return { read, list: (folder) => filesIn(root, folder), compiler: ESBUILD };
}
