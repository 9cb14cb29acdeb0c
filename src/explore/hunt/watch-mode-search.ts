import type { ChildProcess } from 'node:child_process';
import type { Step } from '../../course/content/steps.ts';
import { line, type Line } from '../../terminal/line.ts';
import { MAX_STATES } from './find-counterexample.ts';
import { huntInChild, startSearchProcess } from './run-in-child.ts';
import { coverageLines, failureLines } from './render.ts';
import { isHuntable } from './scenarios.ts';

export interface SearchRequest {
  readonly step: Step;
  /** The absolute path of the folder that contains the step and all earlier ones. */
  readonly code: string;
  /** The maximum line width. */
  readonly width?: number;
  /** Called after the search, because the tests may run again in the meantime. */
  readonly hasFailingTest?: () => boolean;
}

/** Searches every scenario, which takes a few seconds at most. Returns a counterexample or a coverage summary. */
export async function runFullSearch({ step, code, width, hasFailingTest }: SearchRequest): Promise<Line[]> {
  if (!isHuntable(step)) return [line('The counterexample search covers steps 2 to 7.')];
  const result = await huntInChild({ step: step.number, code, states: MAX_STATES });
  if ('fault' in result) return [line(result.fault.sentence)];
  if (result.found !== undefined) return failureLines(result.found, width);
  const caveat =
    hasFailingTest?.() === true ? [[], line('The failing test checks something this search does not.')] : [];
  return [...coverageLines(step, result), ...caveat];
}

/** Takes about 300 ms, and catches nine out of ten mistakes that the full search finds. */
const QUICK_SEARCH_STATES = 800;

/** Keeps a spare process running, so that a search can start immediately. */
export interface QuickSearcher {
  /**
   * Looks briefly for a minimal counterexample to illustrate a failing test, and returns its lines if it finds one.
   * Callers should show the result when it arrives instead of waiting for it.
   */
  find(request: SearchRequest): Promise<Line[] | undefined>;
  close(): void;
}

export function openQuickSearcher(): QuickSearcher {
  let spare: ChildProcess | undefined = startSearchProcess();
  let isClosed = false;
  return {
    async find({ step, code, width }) {
      if (!isHuntable(step)) return undefined;
      const child = spare ?? startSearchProcess();
      spare = undefined;
      const result = await huntInChild({ step: step.number, code, states: QUICK_SEARCH_STATES }, { child });
      if (!isClosed) spare ??= startSearchProcess();
      return 'fault' in result || result.found === undefined ? undefined : failureLines(result.found, width);
    },
    close() {
      isClosed = true;
      spare?.kill('SIGKILL');
      spare = undefined;
    },
  };
}
