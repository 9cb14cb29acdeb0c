import { Socket } from 'node:dgram';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { sealWith } from '../../../src/datagram/codec.ts';
import { SeededRandom } from '../../../src/host/node/random.ts';
import { machineClock } from '../../../src/wire/transport.ts';
import { openUdp } from '../../../src/wire/udp.ts';
import { openWorld } from '../../../src/wire/world.ts';
import { UdpSocket } from '../template/socket.ts';
import { Transport } from '../template/transport.ts';

const SECRET = 'any words';

function text(words: string): Uint8Array {
  return new TextEncoder().encode(words);
}

const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
afterEach(() => warn.mockClear());

/** A member on the take-home transport. */
async function libraryMember(id: number, { secret = SECRET, life = 1 } = {}) {
  const socket = await UdpSocket.open('127.0.0.1', []);
  const transport = new Transport(socket, id, secret, life);
  const wire = {
    address: `127.0.0.1:${socket.port}`,
    send: transport.send.bind(transport),
    addRoute: transport.addRoute.bind(transport),
    listen: (listener: Transport['onMessage']) => void (transport.onMessage = listener),
    close: () => socket.close(),
  };
  onTestFinished(() => wire.close());
  return { ...wire, nextMessage: messageQueue(wire) };
}

/** A member of `node rumor cluster`. */
async function clusterMember(id: number) {
  const transport = await openUdp({ host: '127.0.0.1', port: 0 });
  const parts = { transport, clock: machineClock, seal: sealWith(SECRET), random: new SeededRandom(id) };
  const world = openWorld({ ...parts, id, life: 1 });
  onTestFinished(() => world.close());
  return { ...world, address: transport.address, nextMessage: messageQueue(world) };
}

interface Receiver {
  listen(listener: (from: number, bytes: Uint8Array) => void): void;
}

/** Returns a function that waits for the next message. */
function messageQueue(world: Receiver): () => Promise<{ from: number; bytes: Uint8Array }> {
  const got: { from: number; bytes: Uint8Array }[] = [];
  world.listen((from, bytes) => void got.push({ from, bytes }));
  return () => vi.waitUntil(() => got.shift(), { timeout: 180_000, interval: 5 });
}

test('messages of any length go both ways', async () => {
  const [home, cluster] = [await libraryMember(1), await clusterMember(2)];
  const long = Uint8Array.from({ length: 20_000 }, (_, i) => i % 251);
  home.send(cluster.address, text('hello'));
  expect(await cluster.nextMessage()).toEqual({ from: 1, bytes: text('hello') });
  cluster.send(1, long);
  expect(await home.nextMessage()).toEqual({ from: 2, bytes: long });
  home.send(2, long);
  expect(await cluster.nextMessage()).toEqual({ from: 1, bytes: long });
});

test('messages go to the advertised address of the latest life', async () => {
  const [home, before, after] = [
    await libraryMember(1),
    await libraryMember(2, { life: 5 }),
    await libraryMember(2, { life: 6 }),
  ];
  home.addRoute(2, `nowhere ${before.address}`, 5);
  home.send(2, text('one'));
  expect(await before.nextMessage()).toEqual({ from: 1, bytes: text('one') });
  home.addRoute(2, after.address, 6);
  home.addRoute(2, before.address, 5);
  home.send(2, text('two'));
  expect(await after.nextMessage()).toEqual({ from: 1, bytes: text('two') });
});

test('two members with different secrets both warn', async () => {
  const [ours, theirs] = [await libraryMember(1), await libraryMember(2, { secret: 'other words' })];
  theirs.send(ours.address, text('hello'));
  await vi.waitUntil(() => warn.mock.calls.length === 2, { timeout: 180_000 });
  for (const { address } of [ours, theirs]) {
    expect(warn).toHaveBeenCalledWith(`ignoring ${address}: it uses a different secret or version`);
  }
});

test('two members with one name both warn, whether they meet directly or through a peer', async () => {
  const warning = 'two members have the same name; the earlier one is ignored';
  const [earlier, later, other] = [
    await libraryMember(1, { life: 5 }),
    await libraryMember(1, { life: 6 }),
    await libraryMember(2),
  ];
  later.send(other.address, text('I am 1'));
  await other.nextMessage();
  // The first few that come back could have been reflected by NAT.
  for (let count = 0; count < 4; count++) earlier.send(other.address, text('no, I am'));
  await vi.waitUntil(() => warn.mock.calls.length === 2, { timeout: 180_000 });
  const [first, second] = [await libraryMember(3, { life: 5 }), await libraryMember(3, { life: 6 })];
  second.send(first.address, text('hello'));
  await vi.waitUntil(() => warn.mock.calls.length === 4, { timeout: 180_000 });
  expect(new Set(warn.mock.calls.flat())).toEqual(new Set([warning]));
});

test('a failed socket reopens once its port is free', async () => {
  const bind = vi.spyOn(Socket.prototype, 'bind');
  onTestFinished(() => bind.mockRestore());
  const [home, other] = [await libraryMember(1), await libraryMember(2)];
  const sockets = bind.mock.contexts as Socket[];
  const { port } = sockets[0]!.address();
  sockets[0]!.emit('error', new Error('recvmsg ENETRESET'));
  const squatter = await openUdp({ host: '127.0.0.1', port });
  await vi.waitUntil(() => sockets.length > 3, { timeout: 180_000 });
  await squatter.close();
  await vi.waitFor(() => expect(sockets.at(-1)!.address().port).toBe(port), { timeout: 180_000 });
  other.send(home.address, text('there?'));
  expect(await home.nextMessage()).toEqual({ from: 2, bytes: text('there?') });
  home.send(2, text('yes'));
  expect(await other.nextMessage()).toEqual({ from: 1, bytes: text('yes') });
  sockets.at(-1)!.emit('error', new Error('recvmsg ENETRESET'));
  expect(() => home.close()).not.toThrow();
});
