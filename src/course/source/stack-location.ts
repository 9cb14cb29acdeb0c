import { join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readIfThere } from '../../platform/fs/files.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { gapsIn } from '../content/gaps.ts';

/** Where in a file something happened. `file` is relative to the root of the repository, with slashes. */
export interface Place {
  readonly file: string;
  readonly line: number;
  /** The learner's call that led here, if this line is given code or belongs to an earlier step. */
  readonly caller?: Place;
}

/** V8 writes `at name (file:1:2)`; Firefox writes `name@file:1:2`. */
const FRAME = /^(?: *at (?:.*? \()?|[^\s@]*@)(.+?):(\d+):\d+\)?$/gm;

/** The place in `folder` that a stack leads to. Both paths are absolute. */
export function placeIn(stack: string, folder: string, root: string): Place | undefined {
  const frames = [...stack.matchAll(FRAME)].map(([, url, line]) => ({ file: pathOf(url!), line: Number(line) }));
  return placeAmong(frames, stack, folder, root);
}

/** The innermost frame in `folder`; where calls called each other without end, the one that comes again and again: the innermost is chance. */
export function placeAmong(frames: readonly Place[], message: string, folder: string, root: string): Place | undefined {
  const inside = frames.filter(({ file }) => file.startsWith(folder + sep)).map(({ file, line }) => placeOf(file.replace(/\?isolated$/, ''), line, root));
  if (message.includes('Maximum call stack size exceeded')) return mostFrequent(inside);
  const written = inside.filter((place) => !isGivenCode(place, root));
  // Steps import only earlier steps, so the last file in alphabetical order is the one being worked on.
  const latest = written.map(({ file }) => file).filter((file) => STEP_FILE.test(file)).sort().at(-1);
  const caller = written.find(({ file }) => file === latest);
  return caller === undefined || caller === inside[0] ? inside[0] : { ...inside[0]!, caller };
}

const STEP_FILE = /\/\d\d-[^/]+\/[^/]+$/;

/** Is this line outside its file's gaps? In a file without markers, any line may be the learner's. */
export function isGivenCode({ file, line }: Place, root: string): boolean {
  const gaps = gapsIn(readIfThere(join(root, file)) ?? '');
  return gaps.length > 0 && !gaps.some(({ from, lines }) => from <= line && line < from + lines.length);
}

function pathOf(url: string): string {
  return url.startsWith('file:') ? fileURLToPath(url.replace(/\?.*$/, '')) : url;
}

function mostFrequent(places: readonly Place[]): Place | undefined {
  const times = ({ file, line }: Place): number => places.filter((each) => each.file === file && each.line === line).length;
  return places.toSorted((a, b) => times(b) - times(a) || a.line - b.line)[0];
}

/** Both paths are absolute. */
function placeOf(file: string, line: number, root: string): Place {
  return { file: slashed(relative(root, file)), line };
}
