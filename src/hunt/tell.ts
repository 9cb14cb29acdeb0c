import type { Step } from '../course/steps.ts';
import { line, type Line } from '../terminal/line.ts';
import { explanation } from '../verdict/tell.ts';
import { explanationText } from '../verdict/explanation.ts';
import { drawColumns } from '../view/columns/columns.ts';
import type { HuntReport, SmallFailure } from './messages.ts';
import { SMALL_WORLDS } from './worlds.ts';

/** The columns, and below them what broke, in the form in which a failing test is told. */
export function failureLines({ story, node, did, right, promise }: SmallFailure, width = 80): Line[] {
  const [todo] = /TODO step .*/.exec(did) ?? [];
  if (todo !== undefined) return [line(`Not all of it is written: ${todo}`)];
  const what = `node ${node} ${did}`;
  const message = right === undefined ? what : explanationText({ did: what, expected: right, because: promise! });
  return [...drawColumns(story, width), [], ...explanation(message, undefined, { width })];
}

/** What was looked at where nothing broke. */
export function coverage(step: Step, { states, surprises }: HuntReport): Line[] {
  const worlds = SMALL_WORLDS[step.number]!;
  const nodes = worlds.map((small) => small.nodes);
  const size = `${worlds.length} small worlds of ${Math.min(...nodes)} to ${Math.max(...nodes)} nodes`;
  const part = [
    'Tried: some runs without a surprise.',
    'Tried: every run without a surprise, and some with one.',
    'Tried: every run with at most one surprise, and some with two.',
    'Tried: every run with at most two surprises.',
  ][surprises + 1]!;
  return [
    line(`Nothing goes wrong in ${states.toLocaleString('en')} states of ${size}.`, 'good'),
    line(part),
    line('A surprise: a random choice goes another way, or two messages swap places.', 'dim'),
    line('You can read the rules that were checked in src/hunt/promises.', 'dim'),
  ];
}
