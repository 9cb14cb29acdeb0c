import type { Reporter } from 'vitest/node';
import { FURTHER } from './outcome.ts';

/** Lists the open bonus tasks, which Vitest's own summary only counts as skipped. */
export const bonusReporter: Reporter = {
  onTestRunEnd(modules) {
    const open = modules
      .flatMap((module) => [...module.children.allTests()])
      .filter((test) => {
        const result = test.result();
        // A test that a filter excluded has no note.
        return test.name.startsWith(FURTHER) && result.state === 'skipped' && result.note !== undefined;
      })
      .map(({ module, name }) => `   ${module.relativeModuleId}: ${name.slice(FURTHER.length)}\n`);
    if (open.length === 0) return;
    process.stdout.write(
      ` Open bonus tasks (optional; --reporter=verbose explains those that you have begun):\n${open.join('')}\n`,
    );
  },
};
