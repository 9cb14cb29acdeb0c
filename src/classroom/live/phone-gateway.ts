import type { StoringNode } from '../../gossip/types.ts';
import { SeededRandom } from '../../host/node/random.ts';
import { writeAddresses } from '../../wire/address-book.ts';
import { RateLimit } from '../../wire/rate-limit.ts';
import { sealWith } from '../../wire/encryption.ts';
import { machineClock, type Address } from '../../wire/transport.ts';
import { openWorld, ROOM, type WiredWorld } from '../../wire/world.ts';
import { fieldsIn } from './badge.ts';
import { KNOBS, LABEL } from './open-guest.ts';
import type { Ways } from './transports.ts';
import type { Route } from './web.ts';
import type { Welcome } from './view.ts';

const MOST_PHONES = 200;
/** What a phone may send in a second: some times what its node needs. */
const MOST_A_SECOND = 60;
const KEY = /^[\da-f]{24}$/;

export interface SeatsSetup {
  /** The id of the first phone; those after it follow. */
  readonly first: number;
  readonly secret: string;
  /** What stands in the address of the phones' page. */
  readonly ticket: string;
  readonly wall: Address;
  /** The wall's own node. */
  readonly node: StoringNode;
  openWays(id: number): Promise<Ways>;
}

export interface Seats {
  readonly route: Route;
  close(): Promise<void>;
}

interface Seat {
  readonly id: number;
  readonly world: WiredWorld;
  tell: ((text: string) => void) | undefined;
}

/**
 * Lets phones in. The node of a phone runs in its page. Here it has a socket of its own, and a world that seals for it,
 * so that the secret never leaves this machine.
 */
export function openSeats({ first, secret, ticket, wall, node, openWays }: SeatsSetup): Seats {
  /** Where this machine has no socket left, a phone gets no seat, and may try again. */
  const seats = new Map<string, Promise<Seat | undefined>>();
  let taken = 0;
  const seal = sealWith(secret, LABEL);
  const limit = new RateLimit(machineClock, MOST_A_SECOND);
  const keyIn = (query: URLSearchParams): string | undefined => {
    const key = query.get('seat') ?? '';
    return query.has(ticket) && KEY.test(key) ? key : undefined;
  };

  async function sit(id: number): Promise<Seat> {
    const { transport, addresses } = await openWays(id);
    const life = Date.now();
    const world = openWorld({ id, transport, clock: machineClock, seal, random: new SeededRandom(id), life });
    const seat: Seat = { id, world, tell: undefined };
    world.listen((from, bytes) => {
      hearOfAddresses(world, node);
      seat.tell?.(`${from} ${Buffer.from(bytes).toString('base64')}`);
    });
    // Of where a phone is, only this door knows, and says so in its place.
    node.write({ key: `address/${id}`, value: writeAddresses(addresses), version: life, writer: id });
    return seat;
  }

  const route: Route = {
    open(query, send) {
      const key = keyIn(query);
      if (key === undefined || (!seats.has(key) && seats.size >= MOST_PHONES)) return undefined;
      const coming = seats.get(key) ?? sit(first + taken++).catch(() => void seats.delete(key));
      seats.set(key, coming);
      void coming.then((seat) => {
        if (seat === undefined) return;
        const welcome: Welcome = { id: seat.id, life: Date.now(), knobs: { ...KNOBS, budget: 1e9 }, room: ROOM };
        send(JSON.stringify(welcome));
        seat.tell = send;
      });
      return () => void coming.then((seat) => void (seat?.tell === send && (seat.tell = undefined)));
    },
    take(query, text) {
      const coming = seats.get(keyIn(query) ?? '');
      void coming?.then((seat) => {
        if (seat === undefined) return;
        const { id, world } = seat;
        for (const line of text.split('\n')) {
          const [to, message] = splitAt(line, line.indexOf(' '));
          if (!limit.allows(id)) return;
          // A page names members, and never addresses: nobody makes this machine send elsewhere.
          world.send(to === '' ? wall : Number(to), withoutAddresses(message));
        }
      });
      return coming !== undefined;
    },
  };
  return {
    route,
    async close() {
      for (const seat of await Promise.all(seats.values())) await seat?.world.close();
    },
  };
}

function splitAt(line: string, at: number): [string, string] {
  return [line.slice(0, at), line.slice(at + 1)];
}

/** The message of a phone without what it says about addresses, its own or those of others. */
function withoutAddresses(text: string): Uint8Array {
  const message = fieldsIn(text);
  const { updates } = message;
  const isAddress = (update: unknown): boolean => {
    const { key } = Object(update) as { readonly key?: unknown };
    return typeof key === 'string' && key.startsWith('address/');
  };
  const kept = Array.isArray(updates)
    ? { ...message, updates: updates.filter((update) => !isAddress(update)) }
    : message;
  return new TextEncoder().encode(JSON.stringify(kept));
}

/** The wall's node knows where everybody is. */
function hearOfAddresses({ addresses }: WiredWorld, node: StoringNode): void {
  for (const { key, value, version } of node.readAll()) {
    if (key.startsWith('address/')) addresses.stated(Number(key.slice('address/'.length)), value, version);
  }
}
