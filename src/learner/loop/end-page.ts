import { line, type Line } from '../../terminal/line.ts';
import { wrap } from '../../terminal/wrap.ts';
import { STEPS } from '../../course/steps.ts';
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
    ...(caughtUp.length === 0 ? [] : [`From the reference: ${caughtUp.join(', ')}.`]),
    `${written} lines of yours, ${tests} tests passed, ${progress.rounds} rounds played.`,
    'Consul and Cassandra use gossip like this to keep track of their servers.',
    'g starts your cluster of real processes again, as node rumor cluster does.',
    'Yours to keep, as a library: node rumor take-home ../my-gossip',
    'What to read, and where to go: FURTHER.md. l goes back to a step.',
  ];
  return [line('  This was the last step.', 'good'), ...sentences.flatMap((text) => wrap(`  ${text}`, columns)).map((text) => line(text))];
}
