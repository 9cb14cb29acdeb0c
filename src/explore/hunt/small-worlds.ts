import type { ChildProcess } from 'node:child_process';
import type { Step } from '../../course/content/steps.ts';
import { line, type Line } from '../../terminal/line.ts';
import { MOST_STATES } from './hunt.ts';
import { huntCode, startHunter } from './hunt-code.ts';
import { coverage, failureLines } from './render.ts';
import { isHuntable } from './worlds.ts';

/** What somebody wants to know of the code of a step, in a folder. */
export interface Question {
  readonly step: Step;
  /** An absolute path: it holds `05-failure-detection/failure-detection.ts`, and the steps before it. */
  readonly code: string;
  /** No line is wider. */
  readonly width?: number;
  /** Does a test of the step fail? Asked when the answer is there, for tests may run meanwhile. */
  readonly isRed?: () => boolean;
}

/**
 * Does the code hold in every small world? Answers in lines, ready to be shown: how far was looked, or a few
 * arrows and what they break. Takes some seconds at most.
 */
export async function tellSmallWorlds({ step, code, width, isRed }: Question): Promise<Line[]> {
  if (!isHuntable(step)) return [line('The counterexample search covers steps 2 to 7.')];
  const result = await huntCode({ step: step.number, code, states: MOST_STATES });
  if ('fault' in result) return [line(result.fault.sentence)];
  if (result.found !== undefined) return failureLines(result.found, width);
  const elsewhere = isRed?.() === true ? [[], line('The failing test checks something this search does not.')] : [];
  return [...coverage(step, result), ...elsewhere];
}

/** So many states take some 300 ms, and hold nine of ten mistakes that the search finds at all. */
const BLINK = 800;

/** Has a process ready that can search at once. */
export interface Hunter {
  /**
   * The small world for a test that has failed in a large one, in lines; undefined where none is found within
   * a blink. Nobody should wait for it: show it when it comes.
   */
  smallWorldFor(question: Question): Promise<Line[] | undefined>;
  /** Ends the process. */
  close(): void;
}

export function openHunter(): Hunter {
  let ready: ChildProcess | undefined = startHunter();
  let isClosed = false;
  return {
    async smallWorldFor({ step, code, width }) {
      if (!isHuntable(step)) return undefined;
      const hunter = ready ?? startHunter();
      ready = undefined;
      const result = await huntCode({ step: step.number, code, states: BLINK }, { hunter });
      if (!isClosed) ready ??= startHunter();
      return 'fault' in result || result.found === undefined ? undefined : failureLines(result.found, width);
    },
    close() {
      isClosed = true;
      ready?.kill('SIGKILL');
      ready = undefined;
    },
  };
}
