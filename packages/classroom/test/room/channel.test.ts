import { afterEach, expect, test, vi } from 'vitest';
import * as v from 'valibot';
import { Caller } from '../../room/channel/caller.ts';
import { endpoint } from '../../room/channel/endpoint.ts';
import { editionRoute } from '../../room/edition-route.ts';
import type { EditionPart } from '../../room/hosted-client.ts';
import type { Reply, Route } from '../../room/web-server.ts';

afterEach(() => void vi.unstubAllGlobals());

/** Connects `fetch` to a route, and returns what a listener would record. */
function wire(post: Route['post']) {
  const traffic: { request: string; reply: Reply }[] = [];
  vi.stubGlobal('fetch', async (_url: string, { body }: { body: string }) => {
    const reply = post(body);
    traffic.push({ request: body, reply });
    return new Response(reply.body as never, { status: reply.status });
  });
  return traffic;
}

function openRoom() {
  const names: unknown[] = [];
  const route = endpoint('seat', 'ticket', v.looseObject({}), ({ name }) => ({ count: names.push(name) }));
  return { names, route, traffic: wire(route.post) };
}

const call = (request: object) => new Caller('', 'seat', 'ticket').call(request);

test('a listener sees neither the messages nor the length of a name', async () => {
  const { traffic } = openRoom();
  const room = new Caller('', 'seat', 'ticket');
  expect(await room.call({ name: 'Al' })).toEqual({ count: 1 });
  expect(await room.call({ name: 'Bartholomew' })).toEqual({ count: 2 });
  const [short, long] = traffic.slice(-2).map(({ request }) => request.split('\n')[1]!);
  expect(short).toHaveLength(long!.length);
  expect(Buffer.from(long!, 'hex').includes('Bartholomew')).toBe(false);
  expect(Buffer.from(traffic.at(-1)!.reply.body!).includes('count')).toBe(false);
});

test('the room finds the right credential among several, and refuses one for another service', async () => {
  const { names } = openRoom();
  const room = new Caller('', 'seat', 'the', 'ticket', 'is');
  expect([await room.call({ name: 'Ann' }), room.accepted]).toEqual([{ count: 1 }, 'ticket']);
  expect(await new Caller('', 'seat', 'guess').call({ name: 'Eve' })).toBe('refused');
  expect(await new Caller('', 'edition', 'ticket').call({ name: 'Eve' })).toBe('refused');
  expect(names).toEqual(['Ann']);
});

test('a recorded request is rejected when it is repeated, altered, or sent to a restarted room', async () => {
  const { names, route, traffic } = openRoom();
  await call({ name: 'Ann' });
  const { request } = traffic.at(-1)!;
  const [epoch, encrypted] = request.split('\n') as [string, string];
  const flipped = `${encrypted[0] === '0' ? '1' : '0'}${encrypted.slice(1)}`;
  const copies = [request, `${epoch}\n${encrypted.toUpperCase()}`, `${epoch}\n${flipped}`, `${epoch}\nnot hex`];
  expect(copies.map((copy) => route.post(copy).status)).toEqual([409, 409, 403, 403]);
  expect(names).toEqual(['Ann']);

  const restarted = openRoom();
  const { status, body: newEpoch } = restarted.route.post(request);
  expect([status, restarted.route.post(`${String(newEpoch)}\n${encrypted}`).status]).toEqual([409, 403]);
  expect(restarted.names).toEqual([]);
});

test('a caller follows the room through a restart, and believes no reply to an earlier request', async () => {
  openRoom();
  const room = new Caller('', 'seat', 'ticket');
  await room.call({});
  const { traffic } = openRoom();
  expect(await room.call({})).toEqual({ count: 1 });
  wire(() => traffic.at(-1)!.reply);
  expect(await room.call({})).toBe('unreachable');
});

test('a request that the browser has sent twice is carried out once', async () => {
  const { names, route } = openRoom();
  wire((body) => [route.post(body), route.post(body)][1]!);
  expect([await call({ name: 'Ann' }), names]).toEqual(['unreachable', ['Ann']]);
});

test('the room forgets its nonces only together with their epoch', async () => {
  const route = endpoint('seat', 'ticket', v.object({}), () => ({}), 2);
  const traffic = wire(route.post);
  const room = new Caller('', 'seat', 'ticket');
  for (let count = 0; count < 3; count++) expect(await room.call({})).toEqual({});
  expect(traffic.map(({ reply }) => reply.status)).toEqual([409, 200, 200, 409, 200]);
  expect(route.post(traffic[1]!.request).status).toBe(409);
});

test('the browser edition comes in parts of one build', async () => {
  let html: string | undefined;
  wire(editionRoute('ticket', () => html).post);
  const room = new Caller('', 'edition', 'ticket');
  const part = async (index: number) => (await room.call({ part: index })) as EditionPart;
  expect((await part(0)).build).toBeUndefined();
  const first = (html = `${'é'.repeat(2 ** 17)}end`);
  const start = await part(0);
  html = 'A new build';
  const end = await part(1);
  expect([start.text + end.text === first, start.isLast, end.isLast, end.build]).toEqual([
    true,
    false,
    true,
    start.build,
  ]);
  expect(await part(0)).toMatchObject({ text: 'A new build', isLast: true });
  expect((await part(1)).build).not.toBe(start.build);
});
