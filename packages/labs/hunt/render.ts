import type { Step } from '../../../src/course/content/step.ts';
import { line, type Line } from '../../../src/platform/text/line.ts';
import { wrap } from '../../../src/platform/text/wrap.ts';
import { explanation } from '../../../src/runner/tests/render-outcome.ts';
import { explanationText } from '../../../src/runner/tests/explanation.ts';
import { drawSequence } from '../../../src/view/sequence/diagram.ts';
import { SEARCH_SCENARIOS } from './scenarios.ts';
import type { Counterexample } from './sequence-diagram.ts';
import type { HuntReport } from './run-hunt.ts';

const LEGEND = 'Only relevant events are shown. "..." is a message in flight, "X" a lost one.';

/** The sequence diagram, followed by the violation in the format of a test failure. */
export function failureLines(found: Counterexample, width = 80): Line[] {
  if (found.failure?.kind === 'todo') return violationLines(found, width);
  const legend = wrap(LEGEND, width).map((text) => line(text, 'dim'));
  return [...drawSequence(found.story, width), [], ...violationLines(found, width), ...legend];
}

/** The explanation without the diagram. */
export function violationLines({ node, actual, expected, invariant, failure }: Counterexample, width = 80): Line[] {
  if (failure?.kind === 'todo') return [line(`A gap is still unfinished: ${failure.text}`)];
  const behavior = `node ${node} ${actual}`;
  const message =
    expected === undefined
      ? behavior
      : explanationText({ did: behavior, expected, because: invariant!.replaceAll('\n', ' ') });
  return explanation(message, undefined, { width });
}

/** Describes how much was searched when no violation was found. */
export function coverageLines(step: Step, { states, deviations }: HuntReport): Line[] {
  const scenarios = SEARCH_SCENARIOS[step.number]!;
  const nodes = scenarios.map((scenario) => scenario.nodes);
  const size = `${Math.min(...nodes)} to ${Math.max(...nodes)} nodes`;
  const depth = [
    'It stopped before running every scenario once: raise --states to search more.',
    'It ran each once, then began varying random choices and message order.',
    'It replayed each with other random choices and message orders, one at a time.',
    'It replayed each with other random choices and message orders, two at a time.',
  ][deviations + 1]!;
  return [
    line(`No bug found in ${states.toLocaleString('en')} states.`, 'good'),
    line(`The search has ${scenarios.length} small scenarios for this step, with ${size}.`),
    line(depth),
    line('After every event, it checked the invariants in packages/labs/hunt/invariants.', 'dim'),
  ];
}
