/** Invented progress for `room --alone`: a class working through step 04, with the workshop's real test titles. */
import { declaredTests } from '../../../../src/course/content/declared-tests.ts';
import { isDecision } from '../../../../src/course/claims/decision.ts';
import { experimentsOf } from '../../../../src/course/content/experiments.ts';
import { readText } from '../../../../src/course/content/material.ts';
import type { StepStatus } from '../../../../src/course/content/step-status.ts';
import { stepWith } from '../../../../src/course/content/course-steps.ts';
import { testFileOf } from '../../../../src/course/content/step.ts';
import { SeededRandom } from '../../../../src/host/node/random.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { FURTHER } from '../../../../src/runner/tests/outcome.ts';
import { badgeOf } from '../badge.ts';
import type { SimulatedMember } from '../simulated-class.ts';
import type { ProgressBoard } from './board.ts';
import { REPORT_INTERVAL } from './reporting.ts';

const STEP = stepWith('decay');
const GAPS = ['spread', 'hear', 'judge', 'losesInterest'];
/** The rehearsal opens this far into the exercise, so that some learners are already stuck. */
const HEAD_START_SECONDS = 480;
const ASK_FOR_HELP_SECONDS = 400;
const DECIDE_SECONDS = 60;

/** Reports each simulated learner's progress until the returned function is called. */
export function rehearseProgress(board: ProgressBoard, learners: readonly SimulatedMember[]): () => void {
  const declared = declaredTests(readText(ROOT, testFileOf(STEP)));
  const titles = declared.map(({ title }) => title).filter((title) => !title.startsWith(FURTHER));
  const decisions = experimentsOf(ROOT, STEP)
    .filter(isDecision)
    .map(({ id }) => id);
  const started = performance.now();
  const finished = new Set<SimulatedMember>();

  function report(): void {
    const elapsed = HEAD_START_SECONDS + Math.round((performance.now() - started) / 1000);
    for (const [seed, learner] of learners.entries()) {
      const status = statusAfter(elapsed, seed, titles);
      const help = seed % 3 === 0 && status.state === 'failing' && status.idleSeconds > ASK_FOR_HELP_SECONDS;
      const decided = status.state === 'done' && status.idleSeconds > DECIDE_SECONDS ? decisions : [];
      board.receive({ learner: String(learner.id), name: learner.name, help, status, decided });
      if (status.state !== 'done' || finished.has(learner)) continue;
      finished.add(learner);
      const earlier = badgeOf(learner.id, (key) => learner.node.read(key))?.solved ?? [];
      learner.updateBadge({ solved: [...earlier, STEP.number] });
    }
  }

  report();
  const timer = setInterval(report, REPORT_INTERVAL);
  return () => clearInterval(timer);
}

function statusAfter(seconds: number, seed: number, titles: readonly string[]): StepStatus {
  const random = new SeededRandom(seed);
  const common = { step: STEP.number, total: titles.length };
  let idleSeconds = seconds;
  for (const [passed, failure] of titles.entries()) {
    // As in a real class, a few tests hold up many people.
    const isHard = passed % 6 === 3 && random.next() < 0.3;
    const duration = random.int(isHard ? 900 : 50);
    if (idleSeconds < duration) {
      const gap = GAPS[Math.floor((GAPS.length * passed) / titles.length)];
      return { ...common, state: 'failing', gap, passed, failure, idleSeconds, effort: effortAfter(idleSeconds) };
    }
    idleSeconds -= duration;
  }
  return { ...common, state: 'done', passed: titles.length, idleSeconds, effort: effortAfter(0) };
}

/** A simulated learner keeps editing for as long as a test fails. */
function effortAfter(seconds: number): StepStatus['effort'] {
  return { hasBegun: true, sinceEditSeconds: 0, failingSeconds: seconds, tryingSeconds: seconds };
}
