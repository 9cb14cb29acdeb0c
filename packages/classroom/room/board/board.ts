import { isFinished, type StepStatus } from '../../../../src/course/content/step-status.ts';
import { findStep, indexOfStep, isBefore } from '../../../../src/course/content/course-steps.ts';
import { exportsOf, kindOf } from '../../../../src/course/content/step.ts';
import { CodingTime } from './coding-time.ts';

const STUCK_AFTER_SECONDS = 180;
/** Writing a gap takes longer than fixing one, and many learners do not save until it is complete. */
const STUCK_ON_EMPTY_GAP_SECONDS = 480;
const OFFLINE_AFTER_MS = 15_000;
const FORGET_AFTER_MS = 30 * 60_000;
const MAX_LEARNERS = 500;

/** Most urgent first. */
const NEEDS = [
  'asked for help',
  'stuck',
  'not started',
  'not in watch mode',
  'working',
  'waiting',
  'finished a part',
  'finished',
  'offline',
] as const;

export interface ProgressReport {
  /** Stays the same when the learner rejoins. Unlike a node ID, it is not known to classmates. */
  readonly learner: string;
  readonly name: string;
  readonly help: boolean;
  /** Absent while watch mode is not running. */
  readonly status?: StepStatus;
  /** The IDs of the decisions that the learner has made. Phones and earlier releases do not send them. */
  readonly decided?: readonly string[];
}

export interface ListedDecision {
  readonly id: string;
  readonly title: string;
}

/** Who has made a decision, by name. */
export interface DecisionGroup {
  readonly title: string;
  readonly decided: readonly string[];
  readonly undecided: readonly string[];
}

export interface BoardRow extends Pick<ProgressReport, 'name' | 'status'> {
  readonly need: (typeof NEEDS)[number];
}

export interface FailureGroup {
  readonly step: number;
  readonly title: string;
  readonly names: string[];
}

export interface StepTotal {
  readonly step: number;
  readonly working: number;
}

export interface BoardView {
  /** The version of the instructor's workshop. The server adds it. */
  readonly release?: string;
  readonly rows: readonly BoardRow[];
  /** Largest first. */
  readonly groups: readonly FailureGroup[];
  /** The latest in the course comes first. */
  readonly decisions: readonly DecisionGroup[];
  readonly requests: readonly Pick<ProgressReport, 'learner' | 'name'>[];
}

interface Entry {
  readonly report: ProgressReport;
  readonly at: number;
  /** The instructor has cleared the request, and the learner's machine has not withdrawn it yet. */
  isHelpCleared: boolean;
}

/** The latest progress report from each learner. */
export class ProgressBoard {
  readonly #reports = new Map<string, Entry>();
  readonly #codingTime = new CodingTime();
  readonly #now: () => number;
  readonly #decisions: readonly ListedDecision[];

  constructor(now: () => number, decisions: readonly ListedDecision[] = []) {
    this.#now = now;
    this.#decisions = decisions;
  }

  receive(report: ProgressReport): void {
    for (const [learner, { at }] of this.#reports) {
      if (this.#now() - at > FORGET_AFTER_MS) this.#reports.delete(learner);
    }
    if (this.#reports.size >= MAX_LEARNERS && !this.#reports.has(report.learner)) return;
    const isHelpCleared = report.help && this.isHelpCleared(report.learner);
    this.#reports.set(report.learner, { report, at: this.#now(), isHelpCleared });
    // Closed laptops still count here, or the few learners who work through a break would be the whole class.
    const entries = [...this.#reports.values()].filter((entry) => entry.report.status !== undefined);
    this.#codingTime.observe(
      entries.flatMap((entry) => lastEditOf(entry) ?? []),
      entries.length,
    );
  }

  /** A phone has a row only while it asks for help. The browser edition on the same device reports for both. */
  receiveFromPhone(report: Omit<ProgressReport, 'status'>): void {
    const entry = this.#reports.get(report.learner);
    if (entry?.report.status !== undefined && this.#needOf(entry) !== 'offline') return;
    if (report.help) this.receive(report);
    else this.#reports.delete(report.learner);
  }

  clearHelp(learner: string): void {
    const entry = this.#reports.get(learner);
    if (entry !== undefined) entry.isHelpCleared = entry.report.help;
  }

  isHelpCleared(learner: string): boolean {
    return this.#reports.get(learner)?.isHelpCleared === true;
  }

  view(): BoardView {
    const rows = this.#rows().sort(byUrgency);
    const requests = [...this.#reports.values()]
      .filter((entry) => this.#needOf(entry) === 'asked for help')
      .map(({ report: { learner, name } }) => ({ learner, name }));
    return { rows, groups: groupByFailure(rows), decisions: this.decisions().toReversed(), requests };
  }

  /** The decisions that at least one learner has made, in the order of the course. */
  decisions(): DecisionGroup[] {
    const reports = [...this.#reports.values()]
      .filter(({ report, at }) => report.decided !== undefined && this.#now() - at <= FORGET_AFTER_MS)
      .map(({ report }) => report)
      .toSorted((a, b) => a.name.localeCompare(b.name));
    return this.#decisions.flatMap(({ id, title }) => {
      const namesOf = (hasDecided: boolean): string[] =>
        reports.filter(({ decided }) => decided!.includes(id) === hasDecided).map(({ name }) => name);
      const decided = namesOf(true);
      return decided.length === 0 ? [] : { title, decided, undecided: namesOf(false) };
    });
  }

  /** The projector sees only these totals, and the positions. */
  totals(): StepTotal[] {
    const counts = new Map<number, number>();
    for (const { need, status } of this.#rows()) {
      if (need === 'offline' || status === undefined || isFinished(status) || hasFinishedPart(status)) continue;
      counts.set(status.step, (counts.get(status.step) ?? 0) + 1);
    }
    return [...counts]
      .map(([step, working]) => ({ step, working }))
      .sort((a, b) => indexOfStep(a.step) - indexOfStep(b.step));
  }

  /** How many steps lie behind each learner. */
  positions(): number[] {
    const positions = this.#rows().flatMap(({ need, status }) => {
      if (need === 'offline' || status === undefined) return [];
      return indexOfStep(status.step) + (isFinished(status) || hasFinishedPart(status) ? 1 : 0);
    });
    return positions.sort((a, b) => a - b);
  }

  #rows(): BoardRow[] {
    return [...this.#reports.values()].map((entry) => ({
      name: entry.report.name,
      status: entry.report.status,
      need: this.#needOf(entry),
    }));
  }

  #needOf({ report: { help, status }, at, isHelpCleared }: Entry): BoardRow['need'] {
    if (this.#now() - at > OFFLINE_AFTER_MS) return 'offline';
    if (help && !isHelpCleared) return 'asked for help';
    if (status === undefined) return 'not in watch mode';
    if (isFinished(status)) return 'finished';
    if (hasFinishedPart(status)) return 'finished a part';
    if (!status.effort.hasBegun) return this.#haveMostBegun(status.step) ? 'not started' : 'waiting';
    return this.#isStuck(status, at) ? 'stuck' : 'working';
  }

  #haveMostBegun(step: number): boolean {
    const statuses = [...this.#reports.values()].flatMap(({ report }) => report.status ?? []);
    const begun = statuses.filter((each) => isBefore(step, each.step) || (each.step === step && each.effort.hasBegun));
    return begun.length > statuses.length / 2;
  }

  /** Time counts while the learner keeps editing, or while the class does: a stuck learner may only stare. */
  #isStuck({ state, idleSeconds, effort }: StepStatus, at: number): boolean {
    const codingInLast = (seconds: number): number => this.#codingTime.secondsSince(at - seconds * 1000);
    if (state === 'writing') return codingInLast(idleSeconds) >= STUCK_ON_EMPTY_GAP_SECONDS;
    return Math.max(effort.tryingSeconds, codingInLast(effort.failingSeconds)) >= STUCK_AFTER_SECONDS;
  }
}

function lastEditOf({ report, at }: Entry): number | undefined {
  const seconds = report.status?.effort.sinceEditSeconds;
  return seconds === undefined ? undefined : at - seconds * 1000;
}

/** Step 10's applications are independent, and a class stops after the first. */
function hasFinishedPart({ step: number, state, gap = '' }: StepStatus): boolean {
  const step = findStep(number);
  return step !== undefined && kindOf(step).hasApplications && state === 'writing' && exportsOf(step).indexOf(gap) > 0;
}

/** Compares whole minutes, so that rows do not swap places with every report. */
function byUrgency(a: BoardRow, b: BoardRow): number {
  const minutes = ({ status }: BoardRow): number => Math.floor((status?.idleSeconds ?? 0) / 60);
  return NEEDS.indexOf(a.need) - NEEDS.indexOf(b.need) || minutes(b) - minutes(a) || a.name.localeCompare(b.name);
}

function groupByFailure(rows: readonly BoardRow[]): FailureGroup[] {
  const groups = new Map<string, FailureGroup>();
  for (const { name, need, status } of rows) {
    const title = status?.state === 'broken' ? 'the code does not run' : status?.failure;
    if (need === 'offline' || status === undefined || title === undefined) continue;
    const key = `${status.step} ${title}`;
    const group = groups.get(key) ?? { step: status.step, title, names: [] };
    group.names.push(name);
    groups.set(key, group);
  }
  return [...groups.values()].sort((a, b) => b.names.length - a.names.length);
}
