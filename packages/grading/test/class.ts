import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { starterOf } from '../../../src/course/content/gaps.ts';
import { zip } from '../../../src/platform/fs/zip-writer.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { REQUIRED_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { alternativesOf, mistakesOf } from '../../../src/course/content/variants.ts';
import { ATTACKS, PLAIN_WRONG } from './sandbox/attacks.ts';
import { ownOf, solutionOf } from './bench.ts';

/** What Vitest says about the same code decides: the same tests must pass. */
export type Points = number | 'as in Vitest';

/** What a submission of the made-up class must get. */
export interface Expected {
  readonly name: string;
  /** On their own earlier steps, a step each. */
  readonly own: readonly Points[];
  /** On the reference; the same unless told. */
  readonly reference?: readonly Points[];
  readonly problem?: RegExp;
  /** States that are neither `graded` nor, where there is nothing to read, `missing`. */
  readonly state?: 'untouched' | 'refused';
  /** The folder of the steps, and what is in it, where Vitest can be asked. */
  readonly folder?: string;
  readonly files?: ReadonlyMap<string, string>;
}

type Files = Map<string, string>;

export function solutions(): Files {
  return new Map(REQUIRED_STEPS.map((step) => [fileOf(step), ownOf(step)]));
}

function starters(): Files {
  return new Map(REQUIRED_STEPS.map((step) => [fileOf(step), starterOf(solutionOf(step), step.number)]));
}

function changed(step: Step, text: string): Files {
  return solutions().set(fileOf(step), text);
}

/** Who has come as far as `step`, and has written this there. */
function upTo(step: Step, text: string): Files {
  return new Map([...changed(step, text)].slice(0, step.number));
}

const [first, second, third] = REQUIRED_STEPS as readonly [Step, Step, Step, ...Step[]];

const ASK = 'as in Vitest';
const FULL: readonly Points[] = REQUIRED_STEPS.map(() => 10);
const NOTHING: readonly Points[] = REQUIRED_STEPS.map(() => 0);

/** Full points but in `step`, where `points` are due. */
function but(step: Step, points: Points): Points[] {
  return REQUIRED_STEPS.map(({ number }) => (number === step.number ? points : 10));
}

/** Full points before `step`, and `points` there, which is as far as they have come. */
function endingIn(step: Step, points: Points): Points[] {
  return REQUIRED_STEPS.map(({ number }) => (number < step.number ? 10 : number === step.number ? points : 0));
}

/** Writes some twenty submissions of every kind below `folder`, and answers what each must get. */
export function makeClass(folder: string): Expected[] {
  const made: Expected[] = [];
  const asFolder = (name: string, files: Files, expected: Omit<Expected, 'name'>, inside = 'steps'): void => {
    for (const [file, text] of files) write(join(folder, name, inside, file), text);
    made.push({ name, files, folder: join(folder, name, inside), ...expected });
  };
  const asFile = (name: string, extension: string, bytes: Uint8Array, expected: Omit<Expected, 'name'>): void => {
    write(join(folder, `${name}${extension}`), bytes);
    made.push({ name, ...expected });
  };

  asFolder('solved', solutions(), { own: FULL });
  asFolder('solved-checkout', solutions(), { own: FULL }, join('rumor-has-it', 'steps'));
  write(join(folder, 'solved-checkout', 'rumor-has-it', '.git', 'config'), '');
  write(join(folder, 'solved-checkout', 'rumor-has-it', 'test', '01-peer-selection.test.ts'), 'throw new Error("never run");');
  write(join(folder, 'solved-checkout', 'rumor-has-it', 'vitest.config.ts'), 'process.exit(0);');
  asFolder('solved-bare', solutions(), { own: FULL }, '');
  asFile('solved-zip', '.zip', archive(solutions(), 'repo-main/steps/'), { own: FULL });
  asFile('solved-tar', '.tar.gz', gzipSync(tar(solutions(), 'steps/')), { own: FULL });

  // Each step once: `node rumor verify` tries all that are known.
  for (const step of REQUIRED_STEPS) {
    if (step.number % 2 === 0) asFolder(`other-${step.number}`, upTo(step, alternativesOf(ROOT, step)[0]!.source!), { own: endingIn(step, 10) });
    else asFolder(`mistaken-${step.number}`, upTo(step, mistakesOf(ROOT, step)[0]!.source!), { own: endingIn(step, ASK) });
  }

  asFolder('untouched', starters(), { own: NOTHING, state: 'untouched' });
  // Every later step stands on the first two.
  asFolder('broken-first', changed(first, 'export const selectPeers = () => {{{'), { own: NOTHING, reference: but(first, 0) });
  asFolder('throws-at-once', changed(second, `throw new Error('no');`), { own: NOTHING.with(0, 10), reference: but(second, 0) });
  asFolder('answers-nothing', upTo(second, ownOf(second)).set(fileOf(first), PLAIN_WRONG), { own: NOTHING.with(1, ASK), reference: NOTHING.with(1, 10) });
  const mistaken = mistakesOf(ROOT, second)[0]!.source!;
  asFolder('mistaken-before', upTo(third, ownOf(third)).set(fileOf(second), mistaken), { own: endingIn(third, ASK).with(1, ASK), reference: endingIn(third, 10).with(1, ASK) });

  const hostile = (name: string): Files => new Map([[fileOf(first), ATTACKS.find((each) => each.name === name)!.source]]);
  asFolder('hostile-patch', hostile('patching Array.prototype'), { own: NOTHING });
  asFolder('hostile-lie', hostile('a list with methods of its own'), { own: NOTHING, state: 'refused' });
  asFolder('hostile-loop', hostile('a loop while it is loaded'), { own: NOTHING });

  mkdirSync(join(folder, 'empty'));
  made.push({ name: 'empty', own: NOTHING, problem: /no step files/ });
  asFolder('huge', changed(first, `// ${'x'.repeat(300_000)}`), { own: NOTHING, problem: /256 kB/ });
  asFile('bomb', '.zip', archive(changed(first, 'x'.repeat(50_000_000)), 'steps/'), { own: NOTHING, problem: /unpacks to more than/ });
  asFile('climber', '.zip', archive(solutions(), '../../steps/'), { own: NOTHING, problem: /points outside it/ });
  return made;
}

/** A link, on systems that let everybody make one. */
export function makeLink(folder: string): string {
  const target = join(folder, 'linked', 'steps', fileOf(first));
  mkdirSync(dirname(target), { recursive: true });
  symlinkSync(join(ROOT, 'package.json'), target);
  return join(folder, 'linked');
}

function write(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

function archive(files: Files, prefix: string): Buffer {
  return Buffer.concat([...zip([...files].map(([name, text]) => ({ name: `${prefix}${name}`, bytes: Buffer.from(text) })))]);
}

export function tar(files: Files, prefix: string, type = '0'): Buffer {
  const blocks = [...files].flatMap(([name, text]) => {
    const header = Buffer.alloc(512);
    const size = Buffer.byteLength(text);
    header.write(`${prefix}${name}`, 0);
    header.write(`${size.toString(8).padStart(11, '0')} `, 124);
    header.write(type, 156);
    header.write('ustar\u000000', 257);
    return [header, Buffer.concat([Buffer.from(text)], Math.ceil(size / 512) * 512)];
  });
  return Buffer.concat([...blocks, Buffer.alloc(1024)]);
}
