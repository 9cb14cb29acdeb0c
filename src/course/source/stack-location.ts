import { gapsIn, type Gap } from '../content/gaps.ts';
import { ALL_STEPS } from '../content/course-steps.ts';
import { fileOf } from '../content/step.ts';
import { givenCode } from './partial-step.ts';
import type { WorkshopFiles } from './workshop-files.ts';

/** Where in a file something happened. `file` is relative to the root of the repository, with slashes. */
export interface Place {
  readonly file: string;
  readonly line: number;
  /** The learner's call that led here, if this line is given code or belongs to an earlier step. */
  readonly caller?: Place;
  /** The learner's other lines in the stack. One of them may have passed a wrong argument. */
  readonly through?: readonly Place[];
  /** After a stack overflow, the functions that kept calling each other, in order, from one that the learner wrote. */
  readonly cycle?: readonly string[];
}

/** A line of a stack trace. `method` is the function's name, possibly after its class. */
export interface Frame {
  readonly file: string;
  readonly line: number;
  readonly method?: string | undefined;
}

/** V8 writes `at name (file:1:2)`; Firefox writes `name@file:1:2`. A file's path may contain parentheses. */
const FRAME = /^(?: *at (?:(.*?) \((?=.*\)$))?|([^\s@]*)@)(.+?):(\d+):\d+\)?$/gm;
/** Firefox has its own wording. */
const STACK_OVERFLOW = /Maximum call stack size exceeded|too much recursion/;

/** The place in `folder` that a stack leads to. `folder` is absolute. */
export function placeIn(stack: string, folder: string, files: WorkshopFiles): Place | undefined {
  const frames = [...stack.matchAll(FRAME)].map(([, v8Name, name, url, line]) => ({ file: url!, line: Number(line), method: v8Name ?? name }));
  return placeAmong(frames, stack, folder, files);
}

/** The innermost frame in `folder`. After a stack overflow, that frame is arbitrary, so this finds the cycle instead. */
export function placeAmong(frames: readonly Frame[], message: string, folder: string, files: WorkshopFiles): Place | undefined {
  const own = frames.filter(({ file }) => files.nameIn(folder, file) !== undefined);
  const inside = own.map(({ file, line }) => ({ file: files.nameIn(folder, file)!, line }));
  if (STACK_OVERFLOW.test(message)) return placeOfCycle(inside, own.map(({ method }) => functionName(method)), files);
  const written = inside.filter((place) => !isGivenCode(place, files));
  // Steps import only earlier steps, so the last file in alphabetical order is the one being worked on.
  const latest = written.map(({ file }) => file).filter((file) => STEP_FILE.test(file)).sort().at(-1);
  const caller = written.find(({ file }) => file === latest);
  const through = written.filter((each) => each !== inside[0] && each !== caller);
  return inside[0] && { ...inside[0], ...(caller !== undefined && caller !== inside[0] && { caller }), ...(through.length > 0 && { through }) };
}

const STEP_FILE = /\/\d\d-[^/]+\/[^/]+$/;

/** Did the course provide this line? The learner may also write outside the gaps, and anywhere in a file without any. */
export function isGivenCode({ file, line }: Place, files: WorkshopFiles): boolean {
  const source = files.read(file) ?? '';
  const gaps = gapsIn(source);
  if (gaps.length === 0 || isInGap(gaps, line)) return false;
  const step = ALL_STEPS.find((each) => file.endsWith(`/${fileOf(each)}`));
  const given = step && givenCode(files, step);
  const text = source.split('\n')[line - 1]?.trim();
  if (given === undefined || text === undefined) return true;
  const givenGaps = gapsIn(given);
  return given.split('\n').some((each, index) => each.trim() === text && !isInGap(givenGaps, index + 1));
}

function isInGap(gaps: readonly Gap[], line: number): boolean {
  return gaps.some(({ from, lines }) => from <= line && line < from + lines.length);
}

/** A line of the cycle, preferably the learner's. `names` has each frame's function, innermost first. */
function placeOfCycle(places: readonly Place[], names: readonly (string | undefined)[], files: WorkshopFiles): Place | undefined {
  const indexesOf = ({ file, line }: Place): number[] => [...places.keys()].filter((i) => places[i]!.file === file && places[i]!.line === line);
  const byFrequency = places.toSorted((a, b) => indexesOf(b).length - indexesOf(a).length || a.line - b.line);
  // The call in which the stack ran out is among the innermost frames, and may repeat a line too.
  const isInCycle = (each: Place): boolean => indexesOf(each).length > 1 && indexesOf(each).at(-1)! >= places.length / 2;
  // How often each of these appears depends on where the stack ran out, so the latest step's first line is chosen.
  const repeated = places.filter(isInCycle).sort((a, b) => b.file.localeCompare(a.file, 'en') || a.line - b.line);
  const place = repeated.find((each) => !isGivenCode(each, files)) ?? repeated[0] ?? byFrequency[0];
  const [inner, outer] = place === undefined ? [] : indexesOf(place);
  if (outer === undefined) return place;
  const cycle = [...new Set(names.slice(inner! + 1, outer + 1).toReversed())].filter((name) => name !== undefined);
  return cycle.length === 0 ? place : { ...place!, cycle };
}

/** `hear` from `SuspicionNode.hear`. Undefined for an anonymous function. */
function functionName(method = ''): string | undefined {
  return /(?:^|[. ])(#?[\w$]+)$/.exec(method)?.[1];
}
