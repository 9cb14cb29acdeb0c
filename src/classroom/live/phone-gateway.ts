/**
 * The streaming protocol of `/phone/talk`, for clients that run their own node, as earlier phone pages did. Each client
 * gets a socket on this machine, which encrypts for it, so that the secret never leaves the machine.
 */
import type { NodeId, StoringNode } from '../../gossip/types.ts';
import { SeededRandom } from '../../host/node/random.ts';
import { writeAddresses } from '../../wire/address-book.ts';
import { sealWith } from '../../wire/encryption.ts';
import { RateLimit } from '../../wire/rate-limit.ts';
import { machineClock } from '../../wire/transport.ts';
import { openWorld, ROOM, type WiredWorld } from '../../wire/world.ts';
import { parseFields } from './badge.ts';
import { MAX_SEATS, SEAT_KEY, seatId, type SeatsOptions } from './hosted-seats.ts';
import { NOTICE_KEY } from './notice.ts';
import { hasTicket } from './session.ts';
import { KNOBS, LABEL } from './start-participant.ts';
import type { Route } from './web-server.ts';

const MAX_MESSAGES_PER_SECOND = 60;
const ADDRESS_PREFIX = 'address/';

interface GatewayOptions extends Pick<SeatsOptions, 'secret' | 'ticket' | 'seeds' | 'openTransports'> {
  /** The projector's node, which knows every member's address. */
  readonly node: StoringNode;
}

interface Client {
  readonly world: WiredWorld;
  send?: (text: string) => void;
}

export function openGateway({ secret, ticket, seeds, node, openTransports }: GatewayOptions): {
  route: Route;
  close(): Promise<void>;
} {
  const clients = new Map<NodeId, Promise<Client | undefined>>();
  const seal = sealWith(secret, LABEL);
  const limit = new RateLimit(machineClock, MAX_MESSAGES_PER_SECOND);

  function idIn(query: URLSearchParams): NodeId | undefined {
    const key = query.get('seat') ?? '';
    return hasTicket(query, ticket) && SEAT_KEY.test(key) ? seatId(key) : undefined;
  }

  async function connect(id: NodeId): Promise<Client> {
    const { transport, addresses } = await openTransports(id);
    const life = Date.now();
    const world = openWorld({ id, transport, clock: machineClock, seal, random: new SeededRandom(id), life });
    const client: Client = { world };
    world.listen((from, bytes) => {
      for (const { key, value, version } of node.readAll().filter((update) => update.key.startsWith(ADDRESS_PREFIX))) {
        world.addresses.stated(Number(key.slice(ADDRESS_PREFIX.length)), value, version);
      }
      client.send?.(`${from} ${Buffer.from(bytes).toString('base64')}`);
    });
    node.write({ key: `${ADDRESS_PREFIX}${id}`, value: writeAddresses(addresses), version: life, writer: id });
    return client;
  }

  const route: Route = {
    open(query, send) {
      const id = idIn(query);
      if (id === undefined || (!clients.has(id) && clients.size >= MAX_SEATS)) return undefined;
      // If this machine has no socket left, the next request tries again.
      const pending = clients.get(id) ?? connect(id).catch(() => void clients.delete(id));
      clients.set(id, pending);
      void pending.then((client) => {
        if (client === undefined) return;
        send(JSON.stringify({ id, life: Date.now(), knobs: { ...KNOBS, budget: 1e9 }, room: ROOM }));
        client.send = send;
      });
      return () => {
        void pending.then((client) => {
          if (client?.send === send) delete client.send;
        });
      };
    },
    post(query, text) {
      const id = idIn(query);
      if (id === undefined || !clients.has(id)) return false;
      void clients.get(id)!.then((client) => {
        for (const line of text.split('\n')) {
          if (!limit.allows(id)) return;
          const space = line.indexOf(' ');
          const to = space === 0 ? seeds[0]! : Number(line.slice(0, space));
          const message = restrict(line.slice(space + 1));
          if (message !== undefined) client?.world.send(to, message);
        }
      });
      return true;
    },
  };
  return {
    route,
    async close() {
      for (const client of await Promise.all(clients.values())) await client?.world.close();
    },
  };
}

/**
 * A ticket can be overheard, so a client may not act as the projector, whose bulletins and notices ask questions and
 * inject faults. Nor may it name addresses, which would make this machine send to other hosts.
 */
function restrict(text: string): Uint8Array | undefined {
  const message = parseFields(text);
  if (message.type === 'bulletin') return undefined;
  return Buffer.from(
    JSON.stringify(message, (_name, value: unknown) => (Array.isArray(value) ? value.filter(isAllowed) : value)),
  );
}

function isAllowed(update: unknown): boolean {
  const { key } = Object(update) as { readonly key?: unknown };
  return typeof key !== 'string' || !(key === NOTICE_KEY || key.startsWith(ADDRESS_PREFIX));
}
