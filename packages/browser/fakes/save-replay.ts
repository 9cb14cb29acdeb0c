/** What the step tests import from `src/course/scenario/save-replay.ts`. */
import type * as SaveReplay from '../../../src/course/scenario/save-replay.ts';
import { fnvHash } from '../../../src/platform/text/fnv-hash.ts';
import { replaceFile } from '../worker/files.ts';

export const saveReplay: typeof SaveReplay.saveReplay = (step, text) => {
  const name = `.workshop/replays/${step.folder}-${fnvHash(text)}.json`;
  replaceFile(name, text);
  return name;
};
