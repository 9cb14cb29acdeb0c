/** Runs the bad day for each cluster that its page shows, and stores the clusters whose runs have finished. */
import { DAY_READINGS, dayRun, isComplete, type Cluster, type DayRow } from '../../course/claims/bad-day.ts';
import { SEEDS } from '../../course/claims/decision.ts';
import type { Figure } from '../../course/claims/measures.ts';
import type { Tuning } from '../../course/claims/tuning.ts';
import { STORE_STEP } from '../../course/content/course-steps.ts';
import { baselineOf, dayRows, ownCluster } from '../model/day-rows.ts';
import { findingsOf } from '../model/findings.ts';
import { describeWithheld, measuredCode } from '../model/measured-code.ts';
import { keyOf, noteDay, storedDays, type StoredDay } from '../model/record/day-activity.ts';
import { decidedTuning } from '../model/settings.ts';
import type { PageHost } from './page.ts';

export interface DayView {
  readonly decided: Partial<Tuning>;
  readonly code: ReturnType<typeof measuredCode>;
  readonly rows: readonly DayRow[];
  /** The cluster that the learner tried last, or else their own. */
  readonly latest: DayRow;
  /** The same cluster with untuned settings. */
  readonly baseline: DayRow;
  /** The rows of the learner's own settings, and of their baseline. */
  readonly own: readonly DayRow[];
}

export class DayRuns {
  /** The cluster that the learner has changed theirs to, if any. */
  tried: Cluster | undefined;
  /** Why the runs have stopped. */
  fault: string | undefined;
  #unfinished: StoredDay[] = [];
  readonly #host: PageHost;

  constructor(host: PageHost) {
    this.#host = host;
  }

  view(): DayView {
    const host = this.#host;
    const decided = decidedTuning(findingsOf(host.decisions(), host.activity(), host.files()));
    const own = ownCluster(decided);
    const latest = this.tried ?? own;
    const code = measuredCode(host, STORE_STEP);
    const wanted = [baselineOf(latest), latest, baselineOf(own), own];
    const rows = dayRows([...storedDays(host.activity()), ...this.#unfinished], code.id, own, wanted);
    const rowOf = (cluster: Cluster): DayRow => rows.find((row) => keyOf(row.cluster) === keyOf(cluster))!;
    return {
      decided,
      code,
      rows,
      latest: rowOf(latest),
      baseline: rowOf(baselineOf(latest)),
      own: [baselineOf(own), own].map(rowOf),
    };
  }

  /** Starts the runs that are missing. */
  start(): void {
    const host = this.#host;
    this.fault = undefined;
    this.#unfinished = this.#unfinished.filter((day) => day.code === measuredCode(host, STORE_STEP).id);
    const view = this.view();
    const { code } = view;
    const runs = missingRuns(view);
    if (runs.length === 0) return;
    if (code.isReference && !host.hasSolution(STORE_STEP)) {
      this.fault = describeWithheld(STORE_STEP);
      return host.redraw();
    }
    const requests = runs.map(({ cluster, seed }) => ({ args: dayRun(cluster, seed), isReference: code.isReference }));
    host.work(async (signal) => {
      let done = 0;
      try {
        await host.measure(requests, DAY_READINGS, signal, (figures) => {
          if (!signal.aborted) this.#add(code.id, runs[done++]!.cluster, figures);
        });
      } catch (error) {
        if (signal.aborted) return;
        const command = `node rumor play ${requests[done]!.args.join(' ')}`;
        this.fault = `A run failed: ${(error as Error).message} To watch it in a terminal: ${command}`;
      }
    });
  }

  #add(code: string, cluster: Cluster, figures: readonly Figure[]): void {
    const before = this.#unfinished.find((day) => day.code === code && keyOf(day.cluster) === keyOf(cluster));
    const day = { code, cluster, runs: [...(before?.runs ?? []), figures] };
    this.#unfinished = this.#unfinished.filter((each) => each !== before);
    if (day.runs.length === SEEDS.length) this.#host.addActivity(noteDay(this.#host.activity(), day));
    else this.#unfinished.push(day);
    this.#host.redraw();
  }
}

/** The two compared rows take turns, so that each has figures from the start. Interrupted rows are finished last. */
function missingRuns({ baseline, latest, own, rows }: DayView): { cluster: Cluster; seed: number }[] {
  const compared = new Set([baseline, latest]);
  const others = new Set([...own, ...rows].filter((row) => !compared.has(row)));
  return [compared, others].flatMap((group) => {
    const pending = [...group].filter((row) => !isComplete(row));
    return SEEDS.flatMap((seed, index) =>
      pending.filter((row) => index >= row.runs.length).map(({ cluster }) => ({ cluster, seed })),
    );
  });
}
