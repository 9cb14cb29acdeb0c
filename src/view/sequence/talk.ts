import type { Message, NodeId, Update } from '../../gossip/types.ts';
import { incarnationOf, memberOfKey } from '../../host/node/membership.ts';

/** A message of any step, with all that it may hold. */
export interface Talk extends Message {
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

/** Which version of a key, without its value. */
export type Version = Pick<Update, 'key' | 'version' | 'writer'>;

/** What a message says, as one would note it beside an arrow between these two. `among`: the updates of the story. */
export function wordsOf(message: Talk, from: NodeId, to: NodeId, among: readonly Update[] = []): string {
  const told = (message.updates ?? []).map(factOf);
  const { origin } = message;
  switch (message.type) {
    case 'push':
      return told.join(', ') || 'nothing';
    case 'feedback':
      return feedbackWords(message, among);
    case 'ping':
      // Step 06 sends the accused a ping that belongs to no probe.
      if (message.seq === -1) return withFacts('extra ping', told);
      return withFacts(origin === from ? 'ping' : `ping for ${origin}`, told);
    case 'ack':
      return withFacts(origin === to ? 'ack' : `ack for ${origin}`, told);
    case 'ping-req':
      return `ping-req ${message.target}`;
    case 'digest':
      return `digest: ${message.versions?.map(({ key, version }) => `${key} v${version}`).join(', ') || 'empty'}`;
    case 'delta':
      return [...told, ...(message.wanted ?? []).map((key) => `request ${key}`)].join(', ') || 'nothing';
    default:
      return message.type;
  }
}

/** Where several updates go round, an answer says which one it is about. */
function feedbackWords({ key, version, writer, news }: Talk, among: readonly Update[]): string {
  const isMeant = (update: Update): boolean =>
    update.key === key && update.version === version && update.writer === writer;
  const meant = among.find(isMeant);
  if (meant === undefined || among.every(isMeant)) return news === true ? 'new' : 'redundant';
  const isOneKey = among.every((update) => update.key === key);
  const name = isOneKey && meant.value !== '' ? meant.value : factOf(meant);
  return `${news === true ? 'new' : 'redundant'}: ${name}`;
}

function withFacts(word: string, facts: readonly string[]): string {
  return facts.length === 0 ? word : `${word}: ${facts.join(', ')}`;
}

/** Step 05 records only deaths, under its own keys. */
const DEATH_KEY = /^dead\/(\d+)$/;

/** `door=blue`, or what an update says about a member: `1 is suspect`. */
export function factOf({ key, value, version }: Update): string {
  const member = memberIn(key);
  if (member === undefined) return `${key}=${value === '' ? '(empty)' : value}`;
  return value === 'alive' ? `${member} alive, inc. ${incarnationOf(version)}` : `${member} is ${value}`;
}

/** Whom a key of steps 05 and 06 is about. */
export function memberIn(key: string): NodeId | undefined {
  const id = DEATH_KEY.exec(key)?.[1];
  return id === undefined ? memberOfKey(key) : Number(id);
}
