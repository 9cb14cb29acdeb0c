/** How each of step 10's applications is introduced, tried by hand and rewarded, in both editions. */
import type { Recording } from '../../recording/recording.ts';
import type { ReplicaFrame } from '../../recording/replicas/frame.ts';
import { frameAfter } from '../../recording/replicas/frames.ts';
import { counted } from '../../recording/story/moment.ts';
import type { Applications } from '../../sim/clients/applications.ts';
import { OBVIOUS_DESIGNS } from '../../sim/clients/obvious.ts';
import type { ApplicationName } from '../../sim/clients/workloads.ts';
import type { Move } from '../../sim/histories/history.ts';
import { add, cartRules, counterRules, edit, like, profileRules, remove, view } from '../../sim/histories/rules.ts';
import { APPLICATIONS_STEP } from './course-steps.ts';

export interface Application {
  readonly name: ApplicationName;
  readonly gap: keyof Applications;
  /** Describes the obvious design, which `opening` then shows going wrong. */
  readonly obvious: string;
  readonly opening: readonly Move[];
  /** What a user can do on a replica, each with its key in the terminal. */
  readonly actions: readonly { readonly label: string; move(this: void, at: number): Move }[];
  /** The faults of the run that plays once its tests pass. */
  readonly faults: string;
  /** The standard design, which the learner's need not be, and what it stores in that run. A test measures both. */
  readonly standard: { readonly name: string; readonly keys: number; readonly bytes: number };
  frameAfter(code: Applications, moves: readonly Move[]): ReplicaFrame;
}

export const SYNC: Move = { type: 'sync' };
const PARTITION = '--partition 4@10-30';

export const APPLICATIONS: readonly Application[] = [
  {
    name: 'counter',
    gap: 'createCounter',
    obvious: 'The obvious like counter reads a number, and writes back one more.',
    opening: [like(0), like(1), SYNC],
    actions: [{ label: 'like', move: like }],
    faults: '',
    standard: { name: 'a G-counter with one key per process', keys: 8, bytes: 80 },
    frameAfter: (code, moves) => frameAfter(counterRules(code.createCounter), moves),
  },
  {
    name: 'cart',
    gap: 'createCart',
    obvious: 'The obvious shopping cart keeps its whole list under one key.',
    opening: [add(0, 'milk'), SYNC, add(0, 'tea'), remove(1, 'milk'), SYNC],
    actions: [
      { label: 'add milk', move: (at) => add(at, 'milk') },
      { label: 'add tea', move: (at) => add(at, 'tea') },
      { label: 'remove milk', move: (at) => remove(at, 'milk') },
    ],
    faults: PARTITION,
    standard: { name: 'an observed-remove set', keys: 7, bytes: 111 },
    frameAfter: (code, moves) => frameAfter(cartRules(code.createCart), moves),
  },
  {
    name: 'profile',
    gap: 'createProfile',
    obvious: 'The obvious profile page serves whatever text its replica holds.',
    opening: [edit(0), SYNC, edit(0), view(1, 'owner')],
    actions: [
      { label: 'edit', move: edit },
      { label: 'owner views', move: (at) => view(at, 'owner') },
      { label: 'friend views', move: (at) => view(at, 'friend') },
    ],
    faults: PARTITION,
    standard: { name: 'session guarantees with a revision number', keys: 1, bytes: 37 },
    frameAfter: (code, moves) => frameAfter(profileRules(code.createProfile), moves),
  },
];

/** The lesson's guess and its experiment are about this one. */
export const COUNTER: Application = APPLICATIONS[0]!;

export function applicationIn(gap: string | undefined): Application | undefined {
  return APPLICATIONS.find((application) => application.gap === gap);
}

export function openingFrames(application: Application): ReplicaFrame[] {
  const { opening, obvious } = application;
  const [first, ...rest] = opening.map((_, index) =>
    application.frameAfter(OBVIOUS_DESIGNS, opening.slice(0, index + 1)),
  );
  return [{ ...first!, caption: `${obvious} ${first!.caption}` }, ...rest];
}

/** The arguments of `play` for its run on eight replicas. */
export function runOf({ name, faults }: Application, design: 'own' | 'obvious' = 'own'): string {
  return `${APPLICATIONS_STEP.number} --app ${name} --design ${design} ${faults}`.trim();
}

/** `recording` is the application's run. A student edition has no reference solution to run beside it. */
export function describeCost({ name, standard }: Application, { frames, fault }: Recording): string | undefined {
  const { keys, bytes } = frames.at(-1)?.clients ?? {};
  if (fault !== undefined || keys === undefined || bytes === undefined) return undefined;
  const cost = (count: number, size: number): string => `${counted(count, 'key')} (${counted(size, 'byte')})`;
  return (
    `Your ${name} stores ${cost(keys, bytes)}. ` +
    `The standard design, ${standard.name}, stores ${cost(standard.keys, standard.bytes)}.`
  );
}
