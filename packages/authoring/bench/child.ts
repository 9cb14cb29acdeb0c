/** The process that measures one step at one size: what one size leaves behind cannot slow the next. */
import { loadCode } from '../../../src/course/source/load-code.ts';
import { stepAt } from '../../../src/course/content/course-steps.ts';
import { sentenceOf } from '../../../src/platform/text/brief.ts';
import { measure, type Measured, type MeasuredStep } from './measure.ts';
import { serveJob } from '../../../src/runner/jobs/serve-job.ts';

export interface Task {
  /** The folder that holds the steps, absolute. */
  readonly code: string;
  readonly step: MeasuredStep;
  readonly nodes: number;
  readonly repetitions: number;
}

export type Answer = { readonly measured: Measured } | { readonly fault: string };

export interface BenchJob {
  readonly request: Task;
  readonly progress: never;
  readonly result: Answer;
}

// The watchdog's thread would count toward the measured CPU time.
serveJob<BenchJob>(answer, { watchdog: false });

async function answer({ code, step, nodes, repetitions }: Task): Promise<Answer> {
  try {
    const createNode = await loadCode(code, stepAt(step));
    return { measured: measure(step, createNode, nodes, repetitions) };
  } catch (error) {
    return { fault: sentenceOf(error) };
  }
}
