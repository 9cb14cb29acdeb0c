/** Step code that does something to whatever it receives, for tests that one save leaves the next one alone. */
import { solutionOf } from '../../../src/course/content/material.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { SeededRandom } from '../../../src/host/node/random.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';

/**
 * The step's solution, which first calls `touch`, the source of a function, with each argument of an exported function,
 * and with each event and write that one of its nodes gets.
 */
export function intercepted(step: Step, touch: string): string {
  const names: string[] = [];
  const solution = solutionOf(ROOT, step).replaceAll(
    /^export (function|const(?= selectPeers)) (\w+)/gm,
    (_, kind, name) => {
      names.push(name);
      return `${kind} original_${name}`;
    },
  );
  const wrappers = names.map(
    (name) => `export function ${name}(...args) { return intercept(original_${name}, args); }`,
  );
  return `${solution}
${wrappers.join('\n')}
const touch = ${touch};
function intercept(original, args) {
  for (const argument of args) touch(argument);
  const made = original(...args);
  for (const name of ['handle', 'write']) {
    const method = made?.[name]?.bind(made);
    if (method === undefined) continue;
    Object.defineProperty(made, name, { writable: true, value: (input) => (touch(input), method(input)) });
  }
  return made;
}`;
}

/** Assignments, by what they change. Each is made to every received value that has the property. */
const WRITES = {
  'a round event': "if (it.type === 'round') it.type = 'message'",
  'a message event': "if (it.type === 'message') it.from = 0",
  'a message': "if (it.message) it.message.type = 'other'",
  "a message's updates": 'if (it.message?.updates) it.message.updates.length = 0',
  'an update': "if (it.key) it.value = 'other'",
  'the setup': 'if (it.fanout) it.fanout = 0',
  'the members': 'it.members?.reverse()',
  'the generator': 'if (it.random) it.random.int = () => 0',
  "the generator's class":
    "if (it.random) Object.defineProperty(Object.getPrototypeOf(it.random), 'then', { value: 1 })",
  'the console': 'console.log = undefined',
  'a built-in': 'Math.floor = Math.ceil',
};

/** Wrong versions of step 02, in an order that the seed decides. */
export function overwritingMistakes(step: Step, seed: number): [target: string, source: string][] {
  const random = new SeededRandom(seed);
  return Object.entries(WRITES)
    .map(([target, write]) => ({ target, write, rank: random.next() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ target, write }) => [target, intercepted(step, `(it) => { if (it) { ${write}; } }`)]);
}

/** Correct code that prints `label`, and would notice the writes that its tests do not. */
export function watchfulSolution(step: Step, label: string): string {
  const touch = "(it) => { if (it?.random && 'then' in it.random) throw new Error('the class has changed'); }";
  return `${intercepted(step, touch)}\nconsole.log('${label}');`;
}
