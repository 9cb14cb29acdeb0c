import { expect, onTestFinished, test } from 'vitest';
import { checkCode, describeMismatch, joinRoute } from '../../room/admission.ts';
import { connectionAdvice, joinCode, joinCommand, parseJoinCode } from '../../room/invitation.ts';
import { ticketFor, ticketIn } from '../../room/join-client.ts';
import { startWebServer } from '../../room/web-server.ts';
import { openRelay } from '../../network/relay.ts';
import { OTHER_PROTOCOL, pathOf, PROTOCOL } from '../../room/channel/messages.ts';

test('the join command quotes the secret as one shell argument', () => {
  const lines = ['a-b', 'blue horse', 'Pa$$word'].map((secret) => joinCommand('wall:7946', secret));
  expect(lines).toEqual(['a-b', '"blue horse"', "'Pa$$word'"].map((word) => `node rumor room wall ${word}`));
});

/** Opens a room's web server, and returns what it makes of typed text. */
async function openRoom(secret: string) {
  const web = await startWebServer('127.0.0.1', 0, { pages: new Map(), routes: [joinRoute(secret)] });
  onTestFinished(() => web.close());
  const check = (text: string) => checkCode(parseJoinCode(text)!.addresses, text);
  return { address: `127.0.0.1:${web.port - 1}`, pages: `127.0.0.1:${web.port}`, check };
}

test.each(['k7f3-9qmx-2wtb', 'blue horse', "Pa$$'word", 'MyClass-2'])(
  'the secret %s survives its code',
  async (secret) => {
    const { address, pages, check } = await openRoom(secret);
    const code = joinCode(address, secret);
    for (const text of [
      code,
      code.toUpperCase(),
      code.replaceAll('-', ''),
      code.replaceAll('-', ' '),
      `The code is ${code.replaceAll('-', ' ')} for today`,
      code.replaceAll('-', '–'),
      `http://${code}`,
      `http://${pages}/${secret}`,
      `Join with: ${joinCommand(address, secret)} `,
      `To join, press ? and choose "Join a class", or open ${pages}. The code is ${code}.`,
      `${secret} ${address}`,
    ]) {
      expect(await check(text), text).toEqual({ result: 'accepted', address, secret });
    }
    expect(await check(`${address} k7f3-9qmx-2wtc`)).toEqual({ result: 'refused', address });
  },
);

test.each([
  ['10.0.0.1 a', '10.0.0.1'],
  ['HTTP://10.0.0.1:7947/ a', '10.0.0.1'],
  ['10.0.0.1:7946 a', '10.0.0.1'],
  ['Join with: node rumor room wall:8000 a', 'wall:8000'],
  ['wall a', 'wall'],
  ['', undefined],
  ['10.0.0.1', undefined],
  ['10.0.1 k7f3-9qmx-2wtb', undefined],
  ['10.0.0.1:0 a', undefined],
])('the room of "%s" is sought at %s', (text, address) => {
  expect(parseJoinCode(text)?.addresses[0]).toBe(address);
});

test.each([
  [String(PROTOCOL + 1), 'Update your copy'],
  [String(PROTOCOL - 1), 'Ask your instructor to update'],
  ['', 'Ask your instructor to update'],
])('a room that names protocol "%s" says whom to update', async (protocol, advice) => {
  const routes = [{ path: pathOf('join'), post: () => ({ status: OTHER_PROTOCOL, body: protocol }) }];
  const web = await startWebServer('127.0.0.1', 0, { pages: new Map(), routes });
  const check = () => checkCode([`127.0.0.1:${web.port - 1}`], 'a');
  expect(describeMismatch(await check())).toContain(advice);
  await web.close();
  expect((await check()).result).toBe('unreachable');
});

test('the longest pasted message is still checked', async () => {
  const { address, check } = await openRoom('k7f3-9qmx-2wtb');
  const words = Array.from({ length: 57 }, (_, index) => `(word${index})`).join(' ');
  expect(await check(`${address} ${words} k7f3-9qmx-2wtb ${words}`)).toMatchObject({ result: 'accepted' });
});

test('every spelling of a code gives the same ticket, which a link has in its fragment', () => {
  const ticket = ticketFor('k7f3-9qmx-2wtb');
  expect([ticketFor('K7F3 9QMX2WTB'), ticketFor('k7f3-9qmx-2wtc')].map((each) => each === ticket)).toEqual([
    true,
    false,
  ]);
  const links = [`http://wall:7947/workshop#${ticket}`, `http://wall:7947/?${ticket}`, 'http://wall:7947/workshop#3'];
  expect(links.map(ticketIn)).toEqual([ticket, undefined, undefined]);
});

test('warns the instructor about anything that may keep learners from joining', () => {
  expect(connectionAdvice(['wall:7946'], 'a')).toEqual([]);
  expect(connectionAdvice(['localhost:7946'], 'a').join()).toContain('cannot reach');
  expect(connectionAdvice(['cable:7946', 'wifi:7946'], 'a').join()).toContain('--host wifi');
  expect(connectionAdvice(['wall:7946'], '$a').join()).toContain('secret');
});

test('explains that a port is in use', async () => {
  const first = await openRelay({ host: '127.0.0.1', port: 0 });
  const second = openRelay({ host: '127.0.0.1', port: first.port }).finally(() => first.close());
  await expect(second).rejects.toThrow('the port is in use');
});
