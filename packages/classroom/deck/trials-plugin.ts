/** Gives the deck each decision's results. Running them in the page would keep a class waiting for up to a minute. */
import type { Plugin } from 'vite';
import { isDecision, type Decision } from '../../../src/course/claims/decision.ts';
import { experimentsOf } from '../../../src/course/content/experiments.ts';
import { findStep } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { endingClusters, recordDays, recordTrials } from '../../publishing/edition.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';

const PREFIX = 'virtual:trials/';
const RESOLVED_PREFIX = `\0${PREFIX}`;
const DAYS = 'days';
/** The module that exports the `RecordedDays` of the course's ending. */
export const DAYS_MODULE_ID = PREFIX + DAYS;

/** The IDs of the modules that export the `RecordedTrials` of a lesson's decisions, in the lesson's order. */
export function trialsModuleIds(step: Step): string[] {
  // A decision's own ID would be ambiguous after an author has copied the decision.
  return decisionsIn(step).map((_, index) => `${PREFIX}${step.number}/${index}`);
}

export function trialsPlugin(): Plugin {
  const closing = new AbortController();
  /** By module ID. A load that is repeated after a save waits for the earlier one, whose results may still hold. */
  const loads = new Map<string, Promise<string | undefined>>();
  return {
    name: 'rumor-trials',
    resolveId: (id) => (id.startsWith(PREFIX) ? `\0${id}` : undefined),
    // Vite waits for every load before it exits.
    configureServer({ httpServer }) {
      httpServer?.once('close', () => closing.abort());
    },
    // Vite does not know which lessons and solutions the results depend on. The cache does.
    hotUpdate() {
      const { moduleGraph } = this.environment;
      for (const [id, module] of moduleGraph.idToModuleMap) {
        if (id.startsWith(RESOLVED_PREFIX)) moduleGraph.invalidateModule(module);
      }
    },
    load(id) {
      if (!id.startsWith(RESOLVED_PREFIX)) return undefined;
      const load = (): Promise<string | undefined> => trialsModule(id.slice(RESOLVED_PREFIX.length), closing.signal);
      loads.set(id, loads.get(id)?.then(load, load) ?? load());
      return loads.get(id);
    },
  };
}

function decisionsIn(step: Step): Decision[] {
  return experimentsOf(ROOT, step).filter(isDecision);
}

async function trialsModule(path: string, signal: AbortSignal): Promise<string | undefined> {
  if (path === DAYS) return daysModule(signal);
  const [number, index] = path.split('/').map(Number);
  const step = findStep(number!);
  const decision = step && decisionsIn(step)[index!];
  if (decision === undefined) return undefined;
  const trials = await recordTrials(decision, signal);
  if ('fault' in trials && !signal.aborted) {
    process.stderr.write(`The slide for "${decision.title}" has no results: ${trials.fault}\n`);
  }
  return `export default ${JSON.stringify(trials)};`;
}

async function daysModule(signal: AbortSignal): Promise<string> {
  const clusters = endingClusters();
  return `export default ${JSON.stringify({ clusters, ...(await recordDays(clusters, signal)) })};`;
}
