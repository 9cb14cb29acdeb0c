import { line, type Line } from '../../terminal/line.ts';
import { wrap } from '../../terminal/wrap.ts';
import { STEPS } from '../../course/content/steps.ts';
import { standingsOf } from '../progress/standing.ts';
import type { LoopState } from './state.ts';

/** After the last step: what was built, what it took, and where to go. The picture of the last step stands below. */
export function endLines(state: LoopState, columns = Infinity): Line[] {
  const { progress, files, written = 0 } = state;
  const standings = standingsOf(files, progress.tested);
  const titlesOf = (wanted: string): string[] => STEPS.filter((_, i) => standings[i] === wanted).map(({ title }) => title.toLowerCase());
  const [own, caughtUp] = [titlesOf('done'), titlesOf('caught up')];
  const tests = Object.values(progress.tested).reduce((sum, { tests: passed = 0 }) => sum + passed, 0);
  const sentences = [
    ...(own.length === 0 ? [] : [`You built: ${own.join(', ')}.`]),
    ...(caughtUp.length === 0 ? [] : [`From the reference solutions: ${caughtUp.join(', ')}.`]),
    `${written} lines written, ${tests} tests passed, ${progress.rounds} rounds simulated.`,
    'Consul and Cassandra use gossip like this to keep track of their servers.',
    'Press g to restart your cluster of real processes (node rumor cluster).',
    'Export your code as a library: node rumor take-home ../my-gossip',
    'See docs/next-steps.md for what to try next, or press l to revisit a step.',
  ];
  return [line('  You finished the last step.', 'good'), ...sentences.flatMap((text) => wrap(`  ${text}`, columns)).map((text) => line(text))];
}
