import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { drawFirst } from '../../cluster/numbering.ts';
import { removeFolder } from '../../platform/fs/remove.js';
import { solutionIfGiven } from '../../course/content/material.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { fileOf, STEPS } from '../../course/content/steps.ts';
import type { Badge } from './badge.ts';
import { blame, type Fault } from './blame.ts';
import { mixCode, savedIn, whyNotLoaded, type MixedCode } from './mixed-code.ts';
import type { Notice } from './notice.ts';
import type { Beliefs, Birth, Order, Said } from './seat-words.ts';
import { describeMemberFailure } from '../../host/failure/describe.ts';
import { type MemberProcess, spawnMember } from '../../cluster/member-process.ts';
import { isRunning } from '../../platform/process/is-running.ts';

export interface AttendSetup extends Pick<Birth, 'host' | 'wall' | 'secret'> {
  readonly name: string;
  /** The folder of their code. */
  readonly code: string;
  readonly onNotice: (notice: Notice) => void;
  readonly onBeliefs: (beliefs: Beliefs) => void;
  /** What became of their code, in a sentence: the reference has taken the place of a step, or they have gone on. */
  readonly onChanged: (sentence: string) => void;
}

export interface Attending {
  /** Absent if the node runs on the instructor's machine. */
  readonly mixed?: MixedCode;
  /** Joins again, because a restarted room knows no members. */
  rejoin(): void;
  wear(changes: Partial<Badge>): void;
  leave(): Promise<void>;
}

/** Each process that joins has a folder here, named after its id. */
const FOLDERS = join(ROOT, '.workshop', 'room');
/** How often the files of the steps are looked at, in milliseconds. */
const LOOK_EVERY = 2_000;
/** For how long somebody may take to say goodbye, in milliseconds. */
const PATIENCE = 1_500;

/**
 * Is a member of the room with somebody's own code, as far as it goes. Where that throws, never comes back or sends too
 * much, the reference takes the place of the step in question: the room does not suffer, and its owner is told.
 */
export function attend({ name, code, onNotice, onBeliefs, onChanged, ...place }: AttendSetup): Required<Attending> {
  const id = drawFirst();
  const folder = join(FOLDERS, String(process.pid));
  const failed = new Set<number>();
  let badge: Badge = { name };
  let mixed: MixedCode;
  let child: MemberProcess<Order>;
  let leaving = false;
  let lives = 0;
  let loaded = savedIn(code);
  let lastSeen = loaded;

  const begin = (): MixedCode => {
    // A folder of its own each time: Node keeps what it has loaded.
    const here = join(folder, String(lives++));
    mkdirSync(here, { recursive: true });
    mixed = mixCode(code, here, failed);
    child = start({ ...place, id, badge, code: join(here, fileOf(STEPS.at(-1)!)) });
    return mixed;
  };
  const start = (birth: Birth): MemberProcess<Order> => {
    let fault: Fault | undefined;
    const started = spawnMember<Order, Said>(join(import.meta.dirname, 'seat.ts'), {
      execArgv: ['--import', import.meta.resolve('tsx')],
      onReport(said) {
        if (said.type === 'notice') onNotice(said.notice);
        if (said.type === 'beliefs') onBeliefs(said);
        if (said.type === 'fault') fault = said;
      },
      onExit(failure) {
        if (leaving || started !== child) return;
        const sentence = describeMemberFailure(failure);
        replace(failure.kind === 'blocked' ? { sentence, stack: failure.stack } : (fault ?? { sentence }));
      },
    });
    started.send({ birth });
    return started;
  };
  const replace = (fault: Fault): void => {
    const theirs = [...mixed.own, ...mixed.begun].toSorted((a, b) => a - b);
    const [unloadable] = theirs.flatMap((step) => {
      const sentence = whyNotLoaded(code, STEPS[step - 1]!);
      return sentence === undefined ? [] : [{ step, sentence, line: undefined }];
    });
    const blamed = unloadable ?? blame(fault, theirs);
    if (blamed === undefined || solutionIfGiven(ROOT, STEPS[blamed.step - 1]!) === undefined) {
      return onChanged(`Your node has stopped: ${fault.sentence}.`);
    }
    const { step, line } = blamed;
    failed.add(step);
    const where =
      line === undefined ? '' : ` (line ${line} of ${slashed(relative(ROOT, code))}/${fileOf(STEPS[step - 1]!)})`;
    onChanged(`Switched to the reference solution for step 0${step}: ${(unloadable ?? fault).sentence}${where}.`);
    begin();
  };

  /** Restarts the node after an edit. It waits for the saves to pause, because an editor may autosave as you type. */
  const lookAgain = (): void => {
    const now = savedIn(code);
    const isSettled = now.join() === lastSeen.join();
    lastSeen = now;
    const changed = now.flatMap((time, i) => (time === loaded[i] ? [] : [i + 1]));
    if (leaving || !isSettled || changed.length === 0) return;
    loaded = now;
    for (const step of changed) failed.delete(step);
    const old = child;
    const { own, begun } = begin();
    const steps = [...own, ...begun].toSorted((a, b) => a - b).join(' ');
    onChanged(`Your node restarted with ${steps === '' ? 'the reference solution' : `your code for ${steps}`}.`);
    old.kill();
  };

  removeOld();
  begin();
  setInterval(lookAgain, LOOK_EVERY).unref();
  process.once('exit', () => {
    child.kill();
    removeFolder(folder);
  });
  return {
    get mixed() {
      return mixed;
    },
    rejoin() {
      if (leaving) return;
      const old = child;
      begin();
      old.kill();
    },
    wear(changes) {
      badge = { ...badge, ...changes };
      child.send({ wear: changes });
    },
    async leave() {
      leaving = true;
      child.send({ leave: true });
      await Promise.race([child.exited, new Promise((late) => setTimeout(late, PATIENCE).unref())]);
    },
  };
}

/** Whoever was killed has left a folder behind. */
function removeOld(): void {
  if (!existsSync(FOLDERS)) return;
  for (const pid of readdirSync(FOLDERS)) if (!isRunning(Number(pid))) removeFolder(join(FOLDERS, pid));
}
