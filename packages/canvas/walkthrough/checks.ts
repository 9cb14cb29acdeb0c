/** Checks that each row of a walkthrough shows what its caption says, and the cause of every change. */
import { describeCard } from '../../../src/recording/cards/card.ts';
import { rowsUpTo, visibleEvents, type Row, type Walkthrough } from '../../../src/recording/walkthrough.ts';

const MESSAGE = /(?<![\w-])(push|feedback|ping-req|ping|ack|digest|delta)(?:e?s)?(?![\w-])/gi;
/** A caption may name a message that is not sent, or that an earlier row has shown and that the nodes now count. */
const ABSENT = /\b(?:no|without an?|redundant) [\w-]+|\w+ would be/gi;
const SENDERS = /\bnodes (\d+) and (\d+) (?:both )?(push|ping|ack)\b/i;

export function walkthroughProblems(walkthrough: Walkthrough): string[] {
  return walkthrough.rows.flatMap((row, index) => {
    const story = rowsUpTo(walkthrough, index);
    const problems = [...unexplainedChanges(row, story.at(-2)), ...undrawnMessages(row, story)];
    return problems.map((problem) => `line ${index + 1} ${problem}`);
  });
}

function unexplainedChanges(row: Row, previous: Row | undefined): string[] {
  // Only whole rounds may be skipped.
  if (previous === undefined || (row.skipsTo !== undefined && row.round > previous.round + 1)) return [];
  const stateOf = ({ cards }: Row, node: number): string => describeCard({ ...cards[node]!, timer: undefined });
  return row.cards
    .filter(({ node }) => stateOf(row, node) !== stateOf(previous, node))
    .filter(({ node }) => !row.events.some(({ before }) => before?.node === node))
    .map(({ node }) => `changes node ${node} in more events than a row can draw; use a quieter run`);
}

/** A message counts as drawn in its own row, and in a later row of the same round. */
function undrawnMessages(row: Row, story: readonly Row[]): string[] {
  const drawn = story.filter(({ round }) => round === row.round).flatMap(visibleEvents);
  const types = [...row.caption.replaceAll(ABSENT, '').matchAll(MESSAGE)].map(([, type]) => type!.toLowerCase());
  const [, first, second, sent] = SENDERS.exec(row.caption) ?? [];
  const senders = sent === undefined ? [] : [Number(first), Number(second)];
  return [
    ...[...new Set(types)].filter((type) => !drawn.some((event) => event.type === type)),
    ...senders
      .filter((node) => !row.events.some(({ type, from }) => type === sent && from === node))
      .map((node) => `${sent} from node ${node}`),
  ].map((message) => `names a message that it does not draw: ${message}`);
}
