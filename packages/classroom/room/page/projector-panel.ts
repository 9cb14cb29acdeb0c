/** What the panel beside the projector's picture shows. The keys of `texts` and `shown` are the IDs of elements. */
import type { PollView, View } from '../projector-view.ts';

export interface Panel {
  readonly texts: Readonly<Record<string, string>>;
  readonly shown: Readonly<Record<string, boolean>>;
  readonly isReplaying: boolean;
}

export interface AnswerBar {
  readonly answer: string;
  readonly votes: string;
  /** The bar's length, as a share of the longest. */
  readonly share: number;
  readonly isRight: boolean;
}

export function panelOf(view: View): Panel {
  const { say, left, hint, act, hasStarted, poll, replay, part = '', note, code, browser = '' } = view;
  const isPollOpen = poll?.isOpen === true;
  return {
    texts: {
      say: hint ?? say,
      left: left === undefined || hint !== undefined ? '' : `${left} s left`,
      note,
      asked: hasStarted ? poll!.text.split('. ').at(-1)! : '',
      voted: `${poll?.counts.reduce((sum, count) => sum + count, 0)} of ${poll?.eligible}`,
      part,
      next: act !== undefined && !hasStarted ? '→ Start' : describeReplay(replay),
      line: code ?? '',
      browser,
    },
    shown: {
      vote: isPollOpen,
      guesses: poll !== undefined,
      words: isPollOpen && (act === 'rumor' || act === 'loss'),
      join: code !== undefined && !hasStarted,
      // A demonstration needs the space for its guesses.
      addresses: code !== undefined && act === undefined,
    },
    isReplaying: replay !== undefined && replay.position > 0,
  };
}

/** Progress is shown only as totals, so that no learner is singled out for being behind. */
export function totalsOf({ dots, totals, act }: View): (readonly [title: string, ...cells: number[]])[] {
  const finished = dots.flatMap(({ solved = [] }) => solved);
  const steps = [...new Set([...finished, ...totals.map(({ step }) => step)])].sort((a, b) => a - b);
  if (act !== undefined || steps.length === 0) return [];
  return [
    ['Step', ...steps],
    ['Working', ...steps.map((step) => totals.find((total) => total.step === step)?.working ?? 0)],
    ['Solved', ...steps.map((step) => finished.filter((each) => each === step).length)],
  ];
}

/** The votes stay hidden while the poll is open. */
export function barsOf({ answers, counts, isOpen, right }: PollView): AnswerBar[] {
  return answers.map((answer, i) => ({
    answer,
    votes: isOpen ? '' : String(counts[i]),
    share: isOpen ? 0 : counts[i]! / Math.max(1, ...counts),
    isRight: i === right,
  }));
}

function describeReplay(replay: View['replay']): string {
  if (replay === undefined) return '';
  if (replay.position === replay.length) return '→ Finish';
  return replay.position === 0 ? '→ Replay' : `Replay: ${replay.position} of ${replay.length}`;
}
