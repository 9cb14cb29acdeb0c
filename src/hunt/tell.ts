import type { Step } from '../course/steps.ts';
import { line, type Line } from '../terminal/line.ts';
import { wrap } from '../terminal/wrap.ts';
import { explanation } from '../verdict/tell.ts';
import { explanationText } from '../verdict/explanation.ts';
import { drawColumns } from '../view/columns/columns.ts';
import type { HuntReport, SmallFailure } from './messages.ts';
import { SMALL_WORLDS } from './worlds.ts';

const KEY = 'Only what matters is drawn. "..." is a message on its way, "X" a lost one.';

/** The columns, and below them what broke, in the form in which a failing test is told. */
export function failureLines({ story, node, did, right, promise }: SmallFailure, width = 80): Line[] {
  const [todo] = /TODO step .*/.exec(did) ?? [];
  if (todo !== undefined) return [line(`Not all of it is written: ${todo}`)];
  const what = `node ${node} ${did}`;
  const message = right === undefined ? what : explanationText({ did: what, expected: right, because: promise! });
  const key = wrap(KEY, width).map((text) => line(text, 'dim'));
  return [...drawColumns(story, width), [], ...explanation(message, undefined, { width }), ...key];
}

/** What was looked at where nothing broke. */
export function coverage(step: Step, { states, surprises }: HuntReport): Line[] {
  const worlds = SMALL_WORLDS[step.number]!;
  const nodes = worlds.map((small) => small.nodes);
  const size = `${worlds.length} small worlds of ${Math.min(...nodes)} to ${Math.max(...nodes)} nodes`;
  const part = [
    'That covers only some of the plain runs. --states looks further.',
    'That covers every plain run, and some runs with one surprise.',
    'That covers every run with at most one surprise, and some with two.',
    'That covers every run with at most two surprises.',
  ][surprises + 1]!;
  return [
    line(`Nothing goes wrong in ${states.toLocaleString('en')} states of ${size}.`, 'good'),
    line(part),
    line('A surprise is a different random choice, or two messages that swap places.', 'dim'),
    line('You can read the rules that were checked in src/hunt/promises.', 'dim'),
  ];
}
