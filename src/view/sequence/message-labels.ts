import type { Message, NodeId, Update } from '../../gossip/types.ts';
import { incarnationOf, memberOfKey } from '../../host/node/membership.ts';

/** A message from any step, with every field that it may have. */
export interface StepMessage extends Message {
  readonly key?: string;
  readonly version?: number;
  readonly writer?: NodeId;
  readonly news?: boolean;
  readonly seq?: number;
  readonly origin?: NodeId;
  readonly target?: NodeId;
  readonly versions?: readonly Version[];
  readonly wanted?: readonly string[];
}

/** Identifies an update without its value. */
export type Version = Pick<Update, 'key' | 'version' | 'writer'>;

/** The label for a message's arrow. `among` lists all the updates in the diagram. */
export function messageLabel(message: StepMessage, from: NodeId, to: NodeId, among: readonly Update[] = []): string {
  const labels = (message.updates ?? []).map(updateLabel);
  const { origin } = message;
  switch (message.type) {
    case 'push':
      return labels.join(', ') || 'nothing';
    case 'feedback':
      return feedbackLabel(message, among);
    case 'ping':
      // Step 06 notifies a suspect with a ping that belongs to no probe.
      if (message.seq === -1) return withUpdates('extra ping', labels);
      return withUpdates(origin === from ? 'ping' : `ping for ${origin}`, labels);
    case 'ack':
      return withUpdates(origin === to ? 'ack' : `ack for ${origin}`, labels);
    case 'ping-req':
      return `ping-req ${message.target}`;
    case 'digest':
      return `digest: ${message.versions?.map(({ key, version }) => `${key} v${version}`).join(', ') || 'empty'}`;
    case 'delta':
      return [...labels, ...(message.wanted ?? []).map((key) => `request ${key}`)].join(', ') || 'nothing';
    default:
      return message.type;
  }
}

/** Names the update that the feedback refers to, if the diagram has several. */
function feedbackLabel({ key, version, writer, news }: StepMessage, among: readonly Update[]): string {
  const matches = (update: Update): boolean =>
    update.key === key && update.version === version && update.writer === writer;
  const subject = among.find(matches);
  if (subject === undefined || among.every(matches)) return news === true ? 'new' : 'redundant';
  const isOneKey = among.every((update) => update.key === key);
  const name = isOneKey && subject.value !== '' ? subject.value : updateLabel(subject);
  return `${news === true ? 'new' : 'redundant'}: ${name}`;
}

function withUpdates(word: string, labels: readonly string[]): string {
  return labels.length === 0 ? word : `${word}: ${labels.join(', ')}`;
}

/** Step 05 records only deaths, under its own keys. */
const DEATH_KEY = /^dead\/(\d+)$/;

/** `door=blue`, or what an update says about a member: `1 is suspect`. */
export function updateLabel({ key, value, version }: Update): string {
  const member = memberIn(key);
  if (member === undefined) return `${key}=${value === '' ? '(empty)' : value}`;
  return value === 'alive' ? `${member} alive, inc. ${incarnationOf(version)}` : `${member} is ${value}`;
}

/** The member that a step 05 or step 06 key describes. */
export function memberIn(key: string): NodeId | undefined {
  const id = DEATH_KEY.exec(key)?.[1];
  return id === undefined ? memberOfKey(key) : Number(id);
}
