import { PROBABILITY, readNumber } from '../platform/text/read-number.ts';
import type { NodeId } from '../gossip/types.ts';
import { Refusal } from '../platform/refusal.ts';

/** Something that is done to a cluster at the start of a round. */
export type Deed = { readonly round: number } & (
  | { readonly do: 'kill' | 'stop' | 'go' | 'start' | 'leave'; readonly id: NodeId }
  | { readonly do: 'write'; readonly id: NodeId; readonly value: string }
  /** The members from `first` to `last` hear and are heard by no others; with no numbers, the cut ends. */
  | { readonly do: 'cut'; readonly first: NodeId; readonly last: NodeId }
  | { readonly do: 'heal' }
  | { readonly do: 'loss'; readonly share: number }
);

/** A script that cannot be read. */
class ScriptError extends Refusal {
  override readonly name = 'ScriptError';
}

const FORMS = 'kill 3@5; stop 4@8-12; start 3@9; leave 2@6; write 0=a@2; partition 0-3@5-10; loss 0.1@4-8';

/**
 * Reads a script for a cluster of `nodes` members: deeds with a semicolon or the end of a line between them, each `WORD WHAT@ROUND`, or
 * `@FROM-UNTIL` for what ends at the start of a round. Throws a {@link Refusal} that says which deed is wrong, and what is allowed.
 */
export function readScript(text: string, rounds: number, nodes: number): Deed[] {
  const deeds = text.split(/[;\r\n]/).map((each) => each.trim()).filter((each) => each !== '').flatMap((each) => readDeed(each, rounds));
  // What ends in a round ends first, or it would also end what begins there.
  const ends = (deed: Deed): boolean => deed.do === 'heal' || deed.do === 'go' || (deed.do === 'loss' && !deed.share);
  deeds.sort((a, b) => a.round - b.round || Number(ends(b)) - Number(ends(a)));
  refuseStrangers(deeds, nodes);
  return deeds;
}

/** Nothing can be done to a member that nobody has started. */
function refuseStrangers(deeds: readonly Deed[], nodes: number): void {
  let known = nodes;
  const refuse = (deed: Deed, id: NodeId, allowed: string): never => {
    throw new ScriptError(`--script: ${deed.do} in round ${deed.round} names member ${id}; expected ${allowed}`);
  };
  for (const deed of deeds) {
    if (deed.do === 'start') {
      if (deed.id > known) refuse(deed, deed.id, `0 to ${known} (the next unused ID)`);
      known = Math.max(known, deed.id + 1);
    } else if ('id' in deed && deed.id >= known) refuse(deed, deed.id, `0 to ${known - 1}, or start it in an earlier round`);
    else if (deed.do === 'cut' && (deed.last < deed.first || deed.last >= known)) refuse(deed, deed.last, `a range within 0 to ${known - 1}`);
  }
}

function readDeed(text: string, rounds: number): Deed[] {
  const refuse = (why: string): never => {
    throw new ScriptError(`--script: ${JSON.stringify(text)} ${why}`);
  };
  if (/^[“”„‘’]|[“”‘’]$/.test(text)) refuse('has a curly quote: type straight ones (")');
  if (/@[\d-]+,? *[a-z]+ /.test(text)) refuse('contains several actions: separate them with semicolons');
  const [, word, what, from, until] = /^(\w+)\s+(.+)@(\d+)(?:-(\d+))?$/.exec(text) ?? refuse(`is not an action; examples: ${FORMS}`);
  const [round, end] = [Number(from), until === undefined ? undefined : Number(until)];
  if (round < 1 || round > rounds) refuse(`happens in round ${round}; expected 1 to ${rounds}`);
  if (end !== undefined && (end <= round || end > rounds)) refuse(`ends in round ${end}; expected ${round + 1} to ${rounds}`);
  const id = (): NodeId => (/^\d+$/.test(what!) ? Number(what) : refuse(`needs a member ID, but ${JSON.stringify(what)} is not an integer`));
  const once = (deed: Deed): Deed[] => (end === undefined ? [deed] : refuse(`takes a single round, not a range: ${word} ${what}@${round}`));
  const lasting = (deed: Deed, after: Deed): Deed[] => (end === undefined ? [deed] : [deed, after]);
  const after = end ?? round;
  switch (word) {
    case 'kill':
    case 'start':
    case 'leave':
      return once({ do: word, id: id(), round });
    case 'stop':
      return lasting({ do: 'stop', id: id(), round }, { do: 'go', id: id(), round: after });
    case 'write': {
      const [, who, value] = /^(\d+)=(\S{1,100})$/.exec(what!) ?? refuse('is not a valid write; example: write 0=a@2');
      return once({ do: 'write', id: Number(who), value: value!, round });
    }
    case 'partition':
    case 'cut': {
      const [, first, last] = /^(\d+)-(\d+)$/.exec(what!) ?? refuse('is not a valid partition; example: partition 0-3@5-10');
      return lasting({ do: 'cut', first: Number(first), last: Number(last), round }, { do: 'heal', round: after });
    }
    case 'loss': {
      const share = readNumber(what!, PROBABILITY);
      if (!(share >= 0 && share < 1)) refuse('is not a valid loss rate; expected at least 0 and less than 1');
      return lasting({ do: 'loss', share, round }, { do: 'loss', share: 0, round: after });
    }
    default:
      return refuse(`is an unknown action; examples: ${FORMS}`);
  }
}

/** After so many rounds in which nothing happens, right code usually knows the truth. */
export const CALM_ROUNDS = 15;

/** Does the script leave the members enough calm rounds at the end to find out the truth? */
export function endsCalm(deeds: readonly Deed[], rounds: number): boolean {
  const isCut = deeds.findLast((deed) => deed.do === 'cut' || deed.do === 'heal')?.do === 'cut';
  const isLossy = (deeds.findLast((deed) => deed.do === 'loss')?.share ?? 0) > 0;
  const lastOf = new Map(deeds.flatMap((deed) => ('id' in deed && deed.do !== 'write' ? [[deed.id, deed.do]] : [])));
  const isStopped = [...lastOf.values()].includes('stop');
  return !isCut && !isLossy && !isStopped && (deeds.at(-1)?.round ?? 0) + CALM_ROUNDS <= rounds;
}
