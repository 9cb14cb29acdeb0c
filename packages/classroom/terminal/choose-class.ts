/** Decides whether a room continues its last class, or starts a new one. */
import { forNewClass, resumeSession, type Session } from '../room/session.ts';
import { loadSummary, Summary, type ClassChoice, type SummaryOptions } from '../room/summary.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { displayOf } from '../../../src/terminal/display.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { askWhichClass } from './prompts.ts';

export interface ClassRequest extends Partial<Pick<Session, 'secret' | 'port'>> {
  readonly kind: SummaryOptions['kind'];
  /** The value of --class. */
  readonly answer: string | undefined;
}

export interface ChosenClass {
  readonly session: Session;
  readonly summary: Summary;
  /** Tells the instructor which class this is. */
  readonly announcement: string;
}

/** Saves nothing. Resolves to undefined if the instructor cancels the question. */
export async function chooseClass({ kind, answer, ...given }: ClassRequest): Promise<ChosenClass | undefined> {
  if (answer !== undefined && answer !== 'same' && answer !== 'new') {
    throw new UsageError(`--class ${answer}: expected same or new`);
  }
  const last = resumeSession(given, { isAnyAge: answer === 'same' });
  const place = { root: ROOT, room: last.session.nodeId };
  const previous = loadSummary({ ...place, kind });
  if (answer === 'same' && given.secret !== undefined && !last.isResumed) {
    throw new UsageError('--class same: the last class did not have this --secret; leave out one of the two');
  }
  let choice: ClassChoice | undefined = answer;
  if (choice === undefined && previous?.hasEnded === true && displayOf({ plain: false }).keys) {
    choice = await askWhichClass(kind, clockTime(previous.updatedAt));
    if (choice === undefined) return undefined;
  }
  // A rehearsal during a break must not lock the class out.
  const isCodeInUse = kind === 'rehearsal' && loadSummary({ ...place, kind: 'class' }) !== undefined;
  const session = choice === 'new' && !isCodeInUse ? forNewClass(last.session, given.secret) : last.session;
  const summary = new Summary({ root: ROOT, room: session.nodeId, kind, choice });
  const hasSameCode = last.isResumed && session.secret === last.session.secret;
  return { session, summary, announcement: announce(summary, choice, hasSameCode) };
}

function announce(
  { kind, isResumed, startedAt }: Summary,
  choice: ClassChoice | undefined,
  hasSameCode: boolean,
): string {
  if (!isResumed) return `Started a new ${kind}${hasSameCode ? ', with the same code as before' : ''}.`;
  const resumed = `Resumed the ${kind} that began on ${clockTime(startedAt)}.`;
  return choice === 'same' ? resumed : `${resumed} For a new one, restart with --class new.`;
}

function clockTime(time: number): string {
  const date = new Date(time);
  const weekday = date.toLocaleDateString('en-US', { weekday: 'long' });
  return `${weekday} at ${date.toTimeString().slice(0, 5)}`;
}
