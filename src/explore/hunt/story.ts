import type { Update, NodeId } from '../../gossip/types.ts';
import { ROUND } from '../../host/node/round.ts';
import type { Arrow, Note, Row, Story } from '../../view/sequence/columns.ts';
import { factOf, wordsOf } from '../../view/sequence/talk.ts';
import type { Found } from './hunt.ts';
import { heardIn, isSame, type Moment } from './moment.ts';
import { changesIn, omissions, timerWords } from './notes.ts';
import { SUSPICION } from './invariants/suspicion.ts';
import { openProbe, TELLING } from './invariants/probe.ts';
import type { Scene } from './retell.ts';
import type { Breach } from './search.ts';
import { causedBy, type Turn } from './world.ts';
import { classifyTodo, type Failure } from '../../host/failure/failure.ts';

/** A few nodes, what happened between them, and what went wrong in the end. */
export interface SmallFailure {
  readonly story: Story;
  readonly node: NodeId;
  readonly did: string;
  /** Missing where the code failed altogether. */
  readonly right?: string;
  /** The sentence of the lessons that this breaks. */
  readonly promise?: string;
  readonly failure?: Failure;
}

/** A failure as it is told: data only, so that it can come from another process. */
export function toldIn({ scenes, breach }: Found): SmallFailure {
  const { did, right, sentence: promise } = breach;
  return {
    story: storyOf(scenes, breach),
    node: scenes.at(-1)!.turn.node,
    did,
    right,
    promise,
    failure: classifyTodo(did),
  };
}

/** Scenes as rows between columns. The last one is where a node fails. */
function storyOf(scenes: readonly Scene[], breach: Breach): Story {
  const rows = scenes.flatMap((scene, i) =>
    rowsOf(scene, i, scenes, breach).map((row): Row => ({ round: Math.floor(scene.turn.at / ROUND), ...row })),
  );
  const nodes = new Set(rows.flatMap((row) => ('node' in row ? [row.node] : [row.from, row.to])));
  return { nodes: [...nodes].sort((a, b) => a - b), rows };
}

function rowsOf(scene: Scene, i: number, scenes: readonly Scene[], breach: Breach): (Arrow | Note)[] {
  const { turn, moment } = scene;
  const isLast = i === scenes.length - 1;
  if (moment === undefined) return misfortune(turn);
  const changes = changesIn(moment);
  const note = (text: string): Note => ({ node: turn.node, text: `* ${text}` });
  return [
    ...cause(i, scenes, changes.length > 0 || isLast),
    ...changes.map(note),
    ...(isLast && breach.isAboutTalk === false ? [] : departures(moment, i, scenes)),
    ...(isLast && breach.isAboutTalk !== undefined ? omissions(moment, breach.isAboutTalk).map(note) : []),
    ...(isLast ? [{ node: turn.node, text: '!! this is wrong', style: 'bad' } as const] : []),
  ];
}

function updatesIn(scenes: readonly Scene[]): Update[] {
  return scenes.flatMap(({ turn }) => heardIn(turn));
}

function misfortune({ node, fate }: Turn): Note[] {
  if (fate === 'crash') return [{ node, text: '# crashes', style: 'dead', ends: true }];
  return fate === 'slow' ? [{ node, text: '# is slow from now on', style: 'dead' }] : [];
}

/** What happened to a node. That a round begins, or a timer goes off, is worth a row if something comes of it. */
function cause(i: number, scenes: readonly Scene[], matters: boolean): (Arrow | Note)[] {
  const { turn, moment } = scenes[i]!;
  const { node, event } = turn;
  const silent = openProbe(moment!.before)?.target;
  const [among, arrives] = [updatesIn(scenes), arrival(i, scenes)];
  switch (event.type) {
    case 'message':
      return [
        {
          from: event.from,
          to: node,
          text: arrives.again + wordsOf(event.message, event.from, node, among),
          fate: arrives.fate,
        },
      ];
    case 'write': {
      const { update } = event;
      const hasRival = among.some((other) => other.key === update.key && !isSame(other, update));
      return [{ node, text: `* writes ${factOf(update)}${hasRival ? ` v${update.version}` : ''}` }];
    }
    case 'timer':
      return matters ? [{ node, text: `* ${timerWords(event.id, moment!)}` }] : [];
    default:
      return matters ? [{ node, text: silent === undefined ? '* its round begins' : `* no ack from ${silent}` }] : [];
  }
}

/** Half arrows for what a node sends: what is lost, what arrives further down, and all of it where the node fails. */
function departures(moment: Moment, i: number, scenes: readonly Scene[]): Arrow[] {
  // A scene that seems to lead to nothing is still needed for the failure, or it would have been left out.
  const isBare = moment.event.type === 'round' && changesIn(moment).length === 0 && !isFollowed(i, scenes);
  const showsAll = (isBare && moment.node === scenes.at(-1)!.turn.node) || i === scenes.length - 1;
  return causedBy(moment).flatMap(({ to, event, name }): Arrow[] => {
    if (event.type !== 'message') return [];
    const { message } = event;
    const arrow = { from: moment.node, to, text: wordsOf(message, moment.node, to, updatesIn(scenes)) };
    const isProbe = message.seq !== undefined && message.seq !== TELLING;
    const end = scenes.findIndex(
      ({ turn }, j) => turn.node === to && turn.name === name && ENDS.has(turn.fate) && sentIn(j, scenes) === i,
    );
    const fate = scenes[end]?.turn.fate;
    if (fate === 'happened') return isDelayed(end, scenes) ? [{ ...arrow, fate: 'leaves' }] : [];
    if (fate !== undefined) return isProbe || fate === 'lost' ? [{ ...arrow, fate: 'lost' }] : [];
    const matters = showsAll || (isProbe && message.type === 'ping' && actsAgain(i, scenes));
    return matters ? [{ ...arrow, fate: 'leaves' }] : [];
  });
}

function isFollowed(i: number, scenes: readonly Scene[]): boolean {
  return scenes.some((_, j) => sentIn(j, scenes) === i);
}

/** How the way of a message can end. */
const ENDS: ReadonlySet<Turn['fate']> = new Set(['happened', 'lost', 'down']);

/** Does the node of this scene go on to a round, or to the timer of a ping? Then it matters whom it has pinged. */
function actsAgain(i: number, scenes: readonly Scene[]): boolean {
  const own = scenes.slice(i + 1).filter(({ moment }) => moment?.node === scenes[i]!.turn.node);
  return own.some(({ turn: { event } }) =>
    event.type === 'timer' ? !SUSPICION.test(event.id) : event.type === 'round',
  );
}

/** How a message arrives. */
interface Arrival {
  readonly fate: 'arrives' | 'comes';
  readonly again: string;
}

function arrival(i: number, scenes: readonly Scene[]): Arrival {
  const { turn } = scenes[i]!;
  const before = scenes.slice(0, i).filter((scene) => scene.turn.node === turn.node && scene.turn.name === turn.name);
  const isSecond =
    before.some((scene) => scene.turn.fate === 'twice') && before.some(({ moment }) => moment !== undefined);
  const old = isOldAck(scenes[i]!) ? 'old ' : '';
  return { fate: isDelayed(i, scenes) ? 'comes' : 'arrives', again: isSecond ? 'again: ' : old };
}

/** Is it an ack for another ping than the one that the node is waiting for? */
function isOldAck({ turn: { event, node }, moment }: Scene): boolean {
  if (event.type !== 'message' || event.message.type !== 'ack' || event.message.origin !== node) return false;
  const open = openProbe(moment?.before);
  return open !== undefined && ![open.seq, TELLING].includes(event.message.seq!);
}

/** In which scene was the message of this one sent? */
function sentIn(i: number, scenes: readonly Scene[]): number {
  const { turn } = scenes[i]!;
  const sends = ({ moment }: Scene): boolean =>
    moment !== undefined && causedBy(moment).some(({ to, name }) => to === turn.node && name === turn.name);
  return scenes.slice(0, i).findLastIndex(sends);
}

/**
 * Has a round begun, or has the sender changed its mind, while this message was on its way? A single arrow would
 * then look as if it had been sent afterwards.
 */
function isDelayed(i: number, scenes: readonly Scene[]): boolean {
  const sent = sentIn(i, scenes);
  if (sent === -1) return false;
  const { at, node } = scenes[sent]!.turn;
  if (Math.floor(at / ROUND) < Math.floor(scenes[i]!.turn.at / ROUND)) return true;
  return scenes.slice(sent + 1, i).some(({ moment }) => moment?.node === node && changesIn(moment).length > 0);
}
