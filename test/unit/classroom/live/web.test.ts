import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { openSeats } from '../../../../src/classroom/live/phone-gateway.ts';
import { openWeb, type Route } from '../../../../src/classroom/live/web.ts';
import type { StoringNode } from '../../../../src/gossip/types.ts';
import { MemoryNetwork, VirtualClock } from '../../../../src/wire/memory.ts';
import { openWorld } from '../../../../src/wire/world.ts';
import { sealWith } from '../../../../src/wire/encryption.ts';
import { SeededRandom } from '../../../../src/host/node/random.ts';
import { LABEL } from '../../../../src/classroom/live/open-guest.ts';

test('what makes no sense is answered, and ends nothing', async () => {
  const route: Route = { take: (query) => query.has('key') };
  const web = await openWeb('127.0.0.1', 0, new Map([['/', { type: 'text/html', text: 'hello' }]]), { '/do': route });
  onTestFinished(() => web.close());
  const status = async (method: string, path: string, body = ''): Promise<string> => {
    const socket = connect(web.port, '127.0.0.1');
    const head = `${method} ${path} HTTP/1.1\r\nhost: wall\r\nconnection: close\r\ncontent-length: ${body.length}`;
    socket.write(`${head}\r\n\r\n${body}`);
    const [data] = (await once(socket, 'data')) as [Buffer];
    socket.destroy();
    return data.toString().split(' ')[1]!;
  };
  expect(await status('GET', '//')).toBe('400');
  expect(await status('GET', '/__proto__')).toBe('404');
  expect(await status('POST', '/do')).toBe('403');
  expect(await status('POST', '/do?key', 'x'.repeat(200_000))).toBe('413');
  expect(await status('POST', '/do?key', '{')).toBe('204');
  expect(await status('GET', '/')).toBe('200');
});

test('of what a phone sends, nothing about addresses gets through', async () => {
  const [clock, written] = [new VirtualClock(), new Map<string, string>()];
  const network = new MemoryNetwork(clock);
  const seal = sealWith('secret', LABEL);
  const setup = { clock, seal, random: new SeededRandom(1), life: 1 };
  const wall = openWorld({ ...setup, id: 1, transport: network.open('wall') });
  const heard: unknown[] = [];
  wall.listen((from, bytes) => void heard.push([from, JSON.parse(new TextDecoder().decode(bytes))]));
  const node = {
    readAll: () => [],
    write: ({ key, value }) => void written.set(key, value),
  } as Partial<StoringNode> as StoringNode;
  const seats = openSeats({
    ...{ first: 7, secret: 'secret', ticket: 'ticket', wall: 'wall', node },
    openWays: async (id) => ({ transport: network.open(`phone-${id}`), addresses: [`phone-${id}`] }),
  });
  onTestFinished(() => seats.close());
  const query = new URLSearchParams(`ticket&seat=${'a'.repeat(24)}`);
  expect(seats.route.open!(new URLSearchParams(`seat=${'a'.repeat(24)}`), () => {})).toBeUndefined();
  await new Promise<void>((done) => void seats.route.open!(query, () => done()));
  expect(written).toEqual(new Map([['address/7', 'phone-7']]));
  const [honest, lie, odd] = [{ key: 'badge/7' }, { key: 'address/1' }, { key: { toString: 1 } }];
  expect(seats.route.take!(query, ` ${JSON.stringify({ type: 'push', updates: [lie, honest, odd] })}`)).toBe(true);
  await new Promise((next) => setImmediate(next));
  clock.pass(10);
  expect(heard).toEqual([[7, { type: 'push', updates: [honest, odd] }]]);
});
