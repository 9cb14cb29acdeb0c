import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { drawFirst } from '../../../src/cluster/numbering.ts';
import { removeFolder } from '../../../src/platform/fs/remove.js';
import { solutionIfGiven } from '../../../src/course/content/material.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { slashed } from '../../../src/platform/fs/slashed.ts';
import { CLUSTER_STEP, stepAt } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import type { Badge } from './badge.ts';
import { blameStep, type CodeFault } from './blame-step.ts';
import { mixCode, modificationTimes, whyNotLoaded, type MixedCode } from './mixed-code.ts';
import type { News } from './notice.ts';
import type { PeerCounts, MemberConfig, MemberCommand, MemberReport } from './member-messages.ts';
import { describeMemberFailure } from '../../../src/host/failure/describe.ts';
import { type MemberProcess, spawnMember } from '../../../src/cluster/member-process.ts';
import { isRunning } from '../../../src/platform/process/is-running.ts';

export interface JoinOptions extends Pick<MemberConfig, 'host' | 'projector' | 'secret'> {
  readonly name: string;
  /** The folder with the learner's code. */
  readonly code: string;
  readonly onNews: (news: News) => void;
  /** Whether the learner wrote a step's file, instead of taking the reference solution. */
  readonly isOwnWork?: (step: number) => boolean;
  readonly onPeerCounts: (beliefs: PeerCounts) => void;
  /** Receives a message when the node restarts after an edit, falls back to a reference solution, or stops. */
  readonly onChanged: (sentence: string) => void;
}

export interface RoomConnection {
  /** Absent if the node runs on the instructor's machine. */
  readonly mixed?: MixedCode;
  /** Joins again, because a restarted room knows no members. */
  rejoin(): void;
  updateBadge(changes: Partial<Badge>): void;
  leave(): Promise<void>;
}

/** Each joining process has a folder here, named after its PID. */
const WORKSPACES = join(ROOT, '.workshop', 'room');
/** How often the step files are checked for edits. */
const POLL_INTERVAL_MS = 2_000;
const PUSH_STEP = 2;
const LEAVE_TIMEOUT_MS = 1_500;

/**
 * Joins the room with as much of the learner's code as is written. If a step throws, hangs or floods the network, it is
 * replaced with the reference solution and the learner is notified, so the rest of the class is unaffected.
 */
export function joinWithOwnCode(
  { name, code, onNews, isOwnWork, onPeerCounts, onChanged, ...place }: JoinOptions,
  spawn: typeof spawnMember<MemberCommand, MemberReport> = spawnMember,
): Required<RoomConnection> {
  const id = drawFirst();
  const folder = join(WORKSPACES, String(process.pid));
  const failed = new Set<number>();
  let badge: Badge = { name };
  let mixed: MixedCode;
  let child: MemberProcess<MemberCommand>;
  let leaving = false;
  let generation = 0;
  let loaded = modificationTimes(code);
  let lastSeen = loaded;

  const buildAndStart = (): MixedCode => {
    // Use a new folder each time, because Node caches loaded modules.
    const workspace = join(folder, String(generation++));
    mkdirSync(workspace, { recursive: true });
    mixed = mixCode(code, workspace, failed);
    const hasOwnPush = mixed.own.includes(PUSH_STEP) && isOwnWork?.(PUSH_STEP);
    child = start({ ...place, id, badge, hasOwnPush, code: join(workspace, fileOf(CLUSTER_STEP)) });
    return mixed;
  };
  const start = (config: MemberConfig): MemberProcess<MemberCommand> => {
    let fault: CodeFault | undefined;
    const started = spawn(join(import.meta.dirname, 'member-child.ts'), {
      execArgv: ['--import', import.meta.resolve('tsx')],
      onReport(report) {
        if (report.type === 'news') onNews(report.news);
        if (report.type === 'beliefs') onPeerCounts(report);
        if (report.type === 'fault') fault = report;
      },
      onExit(failure) {
        if (leaving || started !== child) return;
        const sentence = describeMemberFailure(failure);
        fallBackToReference(failure.kind === 'blocked' ? { sentence, stack: failure.stack } : (fault ?? { sentence }));
      },
    });
    started.send({ config });
    return started;
  };
  const fallBackToReference = (fault: CodeFault): void => {
    const learnerSteps = [...mixed.own, ...mixed.begun].toSorted((a, b) => a - b);
    const [unloadable] = learnerSteps.flatMap((step) => {
      const sentence = whyNotLoaded(code, stepAt(step));
      return sentence === undefined ? [] : [{ step, sentence, line: undefined }];
    });
    const blamed = unloadable ?? blameStep(fault, learnerSteps);
    if (blamed === undefined || solutionIfGiven(ROOT, stepAt(blamed.step)) === undefined) {
      return onChanged(`Your node has stopped: ${fault.sentence}.`);
    }
    const { step, line } = blamed;
    failed.add(step);
    const where =
      line === undefined ? '' : ` (line ${line} of ${slashed(relative(ROOT, code))}/${fileOf(stepAt(step))})`;
    onChanged(`Switched to the reference solution for step 0${step}: ${(unloadable ?? fault).sentence}${where}.`);
    buildAndStart();
  };

  /** Restarts the node after an edit. It waits for the saves to pause, because an editor may autosave as you type. */
  const restartIfEdited = (): void => {
    const now = modificationTimes(code);
    const isSettled = now.join() === lastSeen.join();
    lastSeen = now;
    const changed = now.flatMap((time, i) => (time === loaded[i] ? [] : [i + 1]));
    if (leaving || !isSettled || changed.length === 0) return;
    loaded = now;
    for (const step of changed) failed.delete(step);
    const old = child;
    const { own, begun } = buildAndStart();
    const steps = [...own, ...begun].toSorted((a, b) => a - b).join(' ');
    onChanged(`Your node restarted with ${steps === '' ? 'the reference solution' : `your code for ${steps}`}.`);
    old.kill();
  };

  removeStaleWorkspaces();
  buildAndStart();
  setInterval(restartIfEdited, POLL_INTERVAL_MS).unref();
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
      buildAndStart();
      old.kill();
    },
    updateBadge(changes) {
      badge = { ...badge, ...changes };
      child.send({ updateBadge: changes });
    },
    async leave() {
      leaving = true;
      child.send({ leave: true });
      await Promise.race([child.exited, new Promise((resolve) => setTimeout(resolve, LEAVE_TIMEOUT_MS).unref())]);
    },
  };
}

/** A process that was killed leaves its folder behind. */
function removeStaleWorkspaces(): void {
  if (!existsSync(WORKSPACES)) return;
  for (const pid of readdirSync(WORKSPACES)) if (!isRunning(Number(pid))) removeFolder(join(WORKSPACES, pid));
}
