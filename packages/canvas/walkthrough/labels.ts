/** How a walkthrough words each recorded event. */
import { beliefText, isVersion, messageLabel, updateText, type StepMessage } from '../../../src/host/node/notation.ts';
import { visibleEvents, type Row, type RowEvent } from '../../../src/recording/walkthrough.ts';
import { everydayMessage, everydayWrite } from './everyday.ts';
import type { Entry } from './record.ts';

const LOCAL_LABELS = {
  timer: 'timer fires',
  crashed: 'goes down',
  recovered: 'comes back',
  restarted: 'restarts',
  cooled: '',
  join: 'join',
  leave: 'leave',
  joined: 'joins',
  left: 'leaves',
  lists: '',
};

export function describeEntry(entry: Entry, run: readonly Entry[], isEveryday: boolean): RowEvent {
  const { event, cause, cards } = entry;
  const { type, round } = event;
  if (event.type === 'round') throw new Error('The start of a round is not an event of any node.');
  if ('message' in event) {
    const { from, to: node, message } = event;
    const words = everydayMessage(message);
    const labels = isEveryday ? { label: words, shortLabel: words } : labelsOf(message, cause);
    return { type: message.type, round, from, node, ...labels, lost: type === 'lost' || undefined };
  }
  const { node } = event;
  const labeled = (label: string, shortLabel = label): RowEvent => ({ type, round, node, label, shortLabel });
  switch (event.type) {
    case 'wrote':
      return labeled(isEveryday ? everydayWrite(event.update) : `write ${updateText(event.update)}`, 'write');
    case 'turn':
      return labeled(endsFailedProbe(entry, run) ? 'probe failed' : 'new round');
    case 'believes': {
      const isOnCard = cards[node]!.entries.some(({ name }) => name === `member ${event.peer}`);
      return labeled(isOnCard ? '' : beliefText(event.peer, event.belief));
    }
    default:
      return labeled(LOCAL_LABELS[event.type]);
  }
}

/** A node that suspects a peer or declares it dead at the start of a round has just given up on its probe. */
function endsFailedProbe(turn: Entry, run: readonly Entry[]): boolean {
  return run.some(({ event, cause }) => cause === turn && event.type === 'believes' && event.belief !== 'alive');
}

/** A read is not in the trace. It returns what the node holds after `entry`. */
export function describeRead({ event, cards }: Entry, node: number): RowEvent {
  const values = cards[node]!.entries.filter(({ name }) => name.startsWith('update ')).map(({ text }) => text);
  const label = values.length === 0 ? 'read' : `read returns ${values.join(', ')}`;
  return { type: 'read', round: event.round, node, label, shortLabel: label, isNamed: true };
}

/** What a scene writes at an event. Only what the caption is about is spelled out, and only once. */
export function labelText(event: RowEvent, row: Row): string {
  const { label, shortLabel, lost, round } = event;
  const isSubject = event === row.events.find((other) => other.isNamed && other.label === label);
  const parts = [isSubject ? label : shortLabel];
  if (lost) parts.push('lost');
  if (round < row.round) parts.push(`round ${round}`);
  return parts.join(', ');
}

/** If a row shows nothing but equal messages without content, such as step 01's picks, one label is enough. */
export function labeledEvents(row: Row): RowEvent[] {
  const events = visibleEvents(row);
  const areAlike = events.every(
    ({ from, label, lost }) => from !== undefined && !lost && label === events[0]!.shortLabel,
  );
  return areAlike ? events.slice(0, 1) : events;
}

function labelsOf(message: StepMessage, cause: Entry | undefined): Pick<RowEvent, 'label' | 'shortLabel'> {
  const { type, key, version, writer, news } = message;
  // Step 01 has no messages of its own. Its picks are sent as empty ones.
  if (type === 'call') return { label: 'pick', shortLabel: 'pick' };
  const pushed = cause?.event.type === 'delivered' ? cause.event.message.updates : undefined;
  const update = isVersion({ key, version, writer }) ? pushed?.find((each) => each.key === key) : undefined;
  if (update === undefined || news === undefined) return { label: messageLabel(message), shortLabel: type };
  // Feedback carries no value, but a reader must see which push it answers.
  return { label: `${type} on ${updateText(update)} {news: ${news}}`, shortLabel: `news: ${news}` };
}
