/** Gives the deck each decision's results. Running them in the page would keep a class waiting for up to a minute. */
import type { Plugin } from 'vite';
import { isDecision, type Decision } from '../course/claims/decision.ts';
import { experimentsOf } from '../course/content/experiments.ts';
import { ALL_STEPS } from '../course/content/steps.ts';
import { recordTrials } from '../distribution/publish/record-trials.ts';
import { ROOT } from './vite-config.ts';

const PREFIX = 'virtual:trials/';
const RESOLVED_PREFIX = `\0${PREFIX}`;

/** The ID of the module whose default export is the decision's `RecordedTrials`. */
export function trialsModuleId(decision: Decision): string {
  return PREFIX + decision.id;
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

async function trialsModule(id: string, signal: AbortSignal): Promise<string | undefined> {
  const decisions = ALL_STEPS.flatMap((step) => experimentsOf(ROOT, step)).filter(isDecision);
  const decision = decisions.find((each) => each.id === id);
  if (decision === undefined) return undefined;
  const trials = await recordTrials(decision, signal);
  if ('fault' in trials && !signal.aborted) {
    process.stderr.write(`The slide for "${decision.title}" has no results: ${trials.fault}\n`);
  }
  return `export default ${JSON.stringify(trials)};`;
}
