/** What watch mode provides to a page of `src/learner/pages`. */
import { join, resolve } from 'node:path';
import { allDecisions } from '../../course/content/experiments.ts';
import { runForArguments } from '../../course/scenario/command-line.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import { withFinished } from '../../learner/model/flow.ts';
import type { PageHost } from '../../learner/pages/page.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { faultFrame } from '../../recording/replicas/frame.ts';
import { runJob } from '../../runner/jobs/run-job.ts';
import type { TryJob } from '../../runner/recording/try-application.ts';
import { viewRun } from '../actions/view-run.ts';
import type { Session } from '../session/page.ts';
import { standingsIn, stepOf } from '../session/state.ts';
import { readIncidents, type Incident } from '../../course/content/incidents.ts';
import { UsageError } from '../../platform/refusal.ts';
import { hasSolutions } from '../../course/content/material.ts';

const TRY_PROGRAM = join(ROOT, 'src/runner/recording/try-child.ts');

export function requestOf(args: readonly string[], { state }: Session): RunRequest {
  return runForArguments(args, state.code).request;
}

export function pageHost(session: Session): Omit<PageHost, 'redraw' | 'restart' | 'work'> {
  const { host } = session;
  return {
    step: stepOf(session.state),
    standings: () => standingsIn(session.state),
    files: () => session.state.saved.files,
    takeaways: () => session.state.lesson.takeaways ?? [],
    decisions: () => allDecisions(ROOT),
    incidents: listIncidents,
    lacksLibrary: !host.commands.includes('take-home'),
    hasSolution: ({ number }) => hasSolutions(ROOT, number),
    activity: () => session.state.activity,
    addActivity(change) {
      if (Object.keys(change).length > 0) session.dispatch({ type: 'activity', change });
    },
    finish({ id }) {
      const { flow } = session.state;
      // The map also opens the decisions of other steps.
      const own = flow.experiments.find((experiment) => experiment.id === id);
      if (own !== undefined) session.dispatch({ type: 'flow', flow: withFinished(flow, own) });
    },
    notify: (text) => session.notify(text),
    async measure(runs, readings, signal, onRun) {
      const requests = runs.map(({ args, isReference }) =>
        isReference === true ? runForArguments(args).request : requestOf(args, session),
      );
      let fault: string | undefined;
      const measurements = await host.measure(requests, readings, signal, (each) => {
        if ('fault' in each) fault ??= each.fault;
        else if (fault === undefined) onRun?.(each.figures);
      });
      fault ??= measurements.find((each) => 'fault' in each)?.fault;
      if (fault !== undefined) throw new Error(fault);
      return measurements.filter((each) => 'figures' in each).map(({ figures }) => figures);
    },
    async record(args) {
      const { film: recording, fault } = await host.record(requestOf(args, session));
      return { recording, fault };
    },
    watch(args, caption) {
      const title = caption.replace(/\.$/, '');
      viewRun(session, () => ({ request: requestOf(args, session), spot: {}, which: 'experiment', title }));
    },
    async tryApplication({ gap }, moves, signal) {
      const code = resolve(ROOT, session.state.code);
      const failure = (reason: unknown): TryJob['result'] => ({ frame: faultFrame(String(reason)), isObvious: false });
      const options = { step: stepOf(session.state), code, signal };
      return runJob<TryJob>(TRY_PROGRAM, { code, gap, moves }, options).then(
        (job) => (job.ok ? job.result : failure(job.fault.sentence)),
        failure,
      );
    },
  };
}

/** A typo in an incident's files must not keep the learner from the steps. `node rumor incident` explains it. */
function listIncidents(): Incident[] {
  try {
    return readIncidents(ROOT);
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  }
}

/** Writes a page's file, and says where it is. */
export function saveFile(name: string, content: string): string {
  const path = `.workshop/${name}`;
  try {
    replaceFile(join(ROOT, path), content);
    return `This page is saved in ${path}.`;
  } catch (error) {
    return `${path} could not be written (${(error as NodeJS.ErrnoException).code}).`;
  }
}
