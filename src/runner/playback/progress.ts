import type { Scenario } from '../../sim/scenario.ts';
import type { Report } from '../jobs/messages.ts';

/** Milliseconds between two lines. */
const EVERY = 15_000;

/** Tells now and then how far a long run is: minutes of silence look like a hang. */
export function progressTeller({ rounds }: Scenario): (report: Report) => void {
  let told: number | undefined;
  return (report) => {
    if (report.type !== 'playing') return;
    // We count from the first round. A slow start comes from a busy machine, which has its own notice.
    told ??= performance.now();
    if (performance.now() - told < EVERY) return;
    told = performance.now();
    process.stderr.write(`Still running: round ${report.round} of at most ${rounds}. Press Ctrl-C to stop.\n`);
  };
}
