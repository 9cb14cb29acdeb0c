import { Socket } from 'node:dgram';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { SeededRandom } from '../../../../src/host/node/random.ts';
import { decodeEnvelope, encodeEnvelope } from '../../../../src/wire/envelope.ts';
import { sealWith } from '../../../../src/wire/encryption.ts';
import { machineClock, MOST_BYTES } from '../../../../src/wire/transport.ts';
import { openUdp } from '../../../../src/wire/udp.ts';
import { MOST_PARTS } from '../../../../src/wire/fragments.ts';
import { openWorld, ROOM } from '../../../../src/wire/world.ts';
import {
  ANYBODY,
  MAX_DATAGRAM_BYTES,
  MAX_PAYLOAD_BYTES,
  sealWith as libraryCipher,
} from '../../../../take-home/datagram.ts';
import { MAX_FRAGMENTS } from '../../../../take-home/fragments.ts';
import { UdpSocket } from '../../../../take-home/socket.ts';
import { Transport } from '../../../../take-home/transport.ts';

// The take-home library has its own transport, with the same wire format as src/wire.

const [SECRET, LABEL] = ['any words', 'rumor has it'];
const HELLO = { from: 7, to: undefined, life: 1_700_000_000_000, number: 3, part: 0, parts: 1, bytes: text('hello') };
/** HELLO, encrypted in format version 1, which must stay readable. */
const VERSION_1 =
  '0159149f4d89f4f2a8091b5f65fa644d82369bfa1f1b65ed6b988bd11e0384610a962b' +
  'c304a743d758b195db791cb6b1c759a8d20656433376d2';

function text(words: string): Uint8Array {
  return new TextEncoder().encode(words);
}

const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
afterEach(() => warn.mockClear());

test('both read a datagram of version 1', () => {
  const datagram = Buffer.from(VERSION_1, 'hex');
  expect(decodeEnvelope(sealWith(SECRET, LABEL).open(datagram) as Uint8Array)).toEqual(HELLO);
  expect(libraryCipher(SECRET).open(datagram)).toEqual({ ...HELLO, to: ANYBODY, bytes: Buffer.from(HELLO.bytes) });
});

test('each accepts the largest message that the other sends', () => {
  expect([MAX_DATAGRAM_BYTES, MAX_FRAGMENTS]).toEqual([MOST_BYTES, MOST_PARTS]);
  expect(MAX_PAYLOAD_BYTES).toBeLessThanOrEqual(ROOM);
});

test('each decrypts what the other encrypts', () => {
  const [here, there] = [sealWith(SECRET, LABEL), libraryCipher(SECRET)];
  const home = { ...HELLO, to: 9, bytes: Buffer.from(HELLO.bytes) };
  expect(decodeEnvelope(here.open(there.seal(home)) as Uint8Array)).toEqual({ ...HELLO, to: 9 });
  expect(there.open(Buffer.from(here.seal(encodeEnvelope({ ...HELLO, to: 9 }))))).toEqual(home);
});

test('altered and truncated datagrams are rejected', () => {
  const { seal, open } = libraryCipher(SECRET);
  const sealed = seal({ ...HELLO, to: ANYBODY, bytes: Buffer.from(HELLO.bytes) });
  for (let at = 0; at < sealed.length; at++) {
    const altered = Buffer.from(sealed);
    altered[at]! ^= 1;
    expect(open(altered), `byte ${at}`).toBeUndefined();
    expect(open(sealed.subarray(0, at)), `${at} bytes`).toBeUndefined();
  }
});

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
  const parts = { transport, clock: machineClock, seal: sealWith(SECRET, LABEL), random: new SeededRandom(id) };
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

test('nonces increase by one, and message 2^32 can be encrypted', () => {
  const { seal } = libraryCipher(SECRET);
  const datagram = { ...HELLO, to: ANYBODY, number: 2 ** 32, bytes: Buffer.alloc(0) };
  const [first, second] = [seal(datagram), seal(datagram)];
  expect(BigInt.asUintN(64, second.readBigUInt64BE(5) - first.readBigUInt64BE(5))).toBe(1n);
});
