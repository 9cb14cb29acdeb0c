/** What the browser edition provides to a page of `src/learner/pages`. */
import { articles, lessons } from 'generated:page';
import { isDecision } from '../../../../src/course/claims/decision.ts';
import type { Figure } from '../../../../src/course/claims/measures.ts';
import type { PageHost } from '../../../../src/learner/pages/page.ts';
import { faultFrame } from '../../../../src/recording/replicas/frame.ts';
import type { Files, Lesson } from '../../shared/protocol.ts';
import { activityStore, addActivity } from '../../shared/record-storage.ts';
import { recorder as figureRecorder } from '../lesson/figure.ts';
import { createRecorder } from '../simulation/recorder.ts';
import { courseLessons, currentFiles, lessonOf } from '../store.ts';
import { describeError } from '../syntax-error.ts';
import { shownStanding, writtenSteps } from '../testing.ts';

/** Unlike that of the figures, it goes on working after an edit. */
const recorder = createRecorder();
/** Each move cancels the one before it, which must not end a lesson's measurement. */
const byHandRecorder = createRecorder();

/** `filesOfRun` has the code of the run on the page, which the learner may have edited since. */
export function pageHost(
  step: Lesson,
  filesOfRun: () => Files | undefined,
): Omit<PageHost, 'finish' | 'redraw' | 'restart' | 'work' | 'notify' | 'watch'> {
  const files = (): Files => filesOfRun() ?? currentFiles();
  return {
    step,
    standings: () => lessons.map(shownStanding),
    files: writtenSteps,
    takeaways: () => lessons.map(({ takeaway }) => takeaway),
    decisions: () => courseLessons.flatMap(({ experiments }) => experiments.filter(isDecision)),
    incidents: () => articles.flatMap(({ incident }) => incident ?? []),
    hasSolution: (each) => lessonOf(each).solution !== undefined,
    activity: () => activityStore.read(),
    addActivity,
    async measure(runs, readings, signal, onRun) {
      const code = files();
      const results: Figure[][] = [];
      for (const { args, trial, isReference } of runs) {
        signal.throwIfAborted();
        const words = isReference === true ? [...args, '--code', 'solutions'] : args;
        // A whole class waits for a decision, and the figures' worker has already started.
        const call = trial
          ? figureRecorder.call('trial', code, trial.decision, trial.value, trial.seed)
          : recorder.call('measure', code, words.join(' '), readings);
        results.push(await call.catch(withDescription));
        onRun?.(results.at(-1)!);
      }
      return results;
    },
    async record(args) {
      const recording = await recorder.call('play', files(), args.join(' '));
      return { recording, fault: recording.fault };
    },
    async tryApplication({ gap }, moves) {
      byHandRecorder.cancel();
      try {
        return await byHandRecorder.call('tryApplication', files(), { code: '/steps', gap, moves });
      } catch (error) {
        return { frame: faultFrame(await describeError(error)), isObvious: false };
      }
    },
  };
}

async function withDescription(error: unknown): Promise<never> {
  throw new Error(await describeError(error), { cause: error });
}
