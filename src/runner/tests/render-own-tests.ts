import { join, line, plural, type Line } from '../../platform/text/line.ts';
import { tellPrinted } from '../../platform/text/printable.ts';
import { ownFailures, type OwnResults, type OwnTest } from './own-tests.ts';

const MAX_DIFF_LINES = 20;

/** The count, with `advice` if there are failures. It is empty until a test gets past the starter's TODOs. */
export function ownCountLines(results: OwnResults | undefined, advice = ''): Line[] {
  const tests = results?.tests ?? [];
  const count = (wanted: OwnTest['state']): number => tests.filter(({ state }) => state === wanted).length;
  if (count('waiting') === tests.length) return [];
  const parts = [`${count('passed')} passing`];
  if (count('failed') > 0) parts.push(`${count('failed')} failing`);
  if (count('waiting') > 0) parts.push(`${count('waiting')} waiting for a TODO`);
  if (count('broken') > 0) parts.push(`${plural(count('broken'), 'file')} with an error`);
  const text = `  ${results?.areExamples ? 'Example tests' : 'Your tests'}: ${parts.join(', ')}`;
  return [ownFailures(results).length === 0 ? line(text, 'dim') : line(text + advice, 'suspect')];
}

/** A failure in parts, so that a low window can shorten each. With `keys`, the reader is in watch mode. */
export function ownFailureParts(test: OwnTest, keys: boolean): Record<'message' | 'location' | 'details', Line[]> {
  const { title, message = '', diff, place, run } = test;
  const location: Line[] = [];
  if (place !== undefined) location.push(join(line('    at '), line(`${place.file}:${place.line}`, 'place')));
  if (run !== undefined) location.push(line(`    seed ${run.seed}${keys ? keyAdvice(test) : ''}`));
  const details = run?.replay === undefined ? [] : indented(`replay: ${run.replay}`);
  const differences = diff === undefined ? [] : indented(diff);
  details.push(...differences.slice(0, MAX_DIFF_LINES));
  if (differences.length > MAX_DIFF_LINES) details.push(line('    … npx vitest shows the whole difference', 'dim'));
  return { message: [join(line('  x ', 'bad'), line(title, 'bold')), ...indented(message)], location, details };
}

export function ownFailureLines(test: OwnTest, keys = false): Line[] {
  return Object.values(ownFailureParts(test, keys)).flat();
}

/** For a command that runs once. While the step's tests fail, their explanation is the only one. */
export function renderOwnTests(results: OwnResults, folder: string, isStepDone: boolean): Line[] {
  const count = ownCountLines(results, ` (for all details: npx vitest run ${folder})`);
  const [failure] = ownFailures(results);
  if (failure === undefined || !isStepDone) return count;
  return [...count, ...ownFailureLines(failure), ...tellPrinted(results.printed)];
}

function keyAdvice({ run }: OwnTest): string {
  if (run?.replay !== undefined) return ': press v to view the run, or e for its events';
  return run?.histories === undefined ? '' : ": press e for the node's events";
}

function indented(text: string): Line[] {
  const rows = text.split('\n').filter((row) => row.trim() !== '');
  return rows.map((row) => line(`    ${row}`));
}
