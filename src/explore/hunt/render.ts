import type { Step } from '../../course/content/steps.ts';
import { line, type Line } from '../../terminal/line.ts';
import { wrap } from '../../terminal/wrap.ts';
import { explanation } from '../../runner/tests/render-outcome.ts';
import { explanationText } from '../../runner/tests/explanation.ts';
import { drawColumns } from '../../view/sequence/columns.ts';
import { SMALL_WORLDS } from './worlds.ts';
import type { SmallFailure } from './story.ts';
import type { HuntReport } from './report.ts';

const KEY = 'Only relevant events are shown. "..." is a message in flight, "X" a lost one.';

/** The columns, and below them what broke, in the form in which a failing test is told. */
export function failureLines(found: SmallFailure, width = 80): Line[] {
  if (found.failure?.kind === 'todo') return violationLines(found, width);
  const key = wrap(KEY, width).map((text) => line(text, 'dim'));
  return [...drawColumns(found.story, width), [], ...violationLines(found, width), ...key];
}

/** The explanation without the diagram. */
export function violationLines({ node, did, right, promise, failure }: SmallFailure, width = 80): Line[] {
  if (failure?.kind === 'todo') return [line(`A gap is still unfinished: ${failure.text}`)];
  const what = `node ${node} ${did}`;
  const message = right === undefined ? what : explanationText({ did: what, expected: right, because: promise! });
  return explanation(message, undefined, { width });
}

/** What was looked at where nothing broke. */
export function coverage(step: Step, { states, surprises }: HuntReport): Line[] {
  const worlds = SMALL_WORLDS[step.number]!;
  const nodes = worlds.map((small) => small.nodes);
  const size = `${Math.min(...nodes)} to ${Math.max(...nodes)} nodes`;
  const depth = [
    'It stopped before running every scenario once: raise --states to search more.',
    'It ran each once, then began varying random choices and message order.',
    'It replayed each with other random choices and message orders, one at a time.',
    'It replayed each with other random choices and message orders, two at a time.',
  ][surprises + 1]!;
  return [
    line(`No bug found in ${states.toLocaleString('en')} states.`, 'good'),
    line(`The search has ${worlds.length} small scenarios for this step, with ${size}.`),
    line(depth),
    line('After every event, it checked the invariants in src/explore/hunt/invariants.', 'dim'),
  ];
}
