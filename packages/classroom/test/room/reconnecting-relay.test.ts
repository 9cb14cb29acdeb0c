import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { openReconnectingRelay } from '../../room/transports.ts';
import { openRelay } from '../../network/relay.ts';

test('two peers reconnect after the relay restarts', async () => {
  const first = await openRelay({ host: '127.0.0.1', port: 0 });
  const endpoint = { host: '127.0.0.1', port: first.port };
  const [ann, ben] = [
    openReconnectingRelay({ ...endpoint, name: 'ann' }),
    openReconnectingRelay({ ...endpoint, name: 'ben' }),
  ];
  onTestFinished(() => Promise.all([ann.close(), ben.close()]).then(() => {}));
  const arrived = async (byte: number): Promise<string> => {
    const heard = new Promise<string>((done) => ben.listen((from, [first]) => void (first === byte && done(from))));
    const timer = setInterval(() => ann.send('ben', Uint8Array.of(byte)), 20);
    return heard.finally(() => clearInterval(timer));
  };
  expect(await arrived(1)).toBe('ann');
  await first.close();
  const second = await openRelay(endpoint);
  onTestFinished(() => second.close());
  expect(await arrived(2)).toBe('ann');
});

test('a silent connection is reopened under the same name', async () => {
  const endpoint = { host: '127.0.0.1', beat: 100 };
  const relay = await openRelay({ ...endpoint, port: 0 });
  onTestFinished(() => relay.close());
  // The first connection completes the handshake and then drops all traffic, as after an address change.
  let isFirst = true;
  const network = createServer((client) => {
    const upstream = connect(relay.port, endpoint.host);
    for (const end of [client, upstream]) end.on('error', () => undefined).unref();
    if (isFirst)
      for (const [from, to] of [
        [client, upstream],
        [upstream, client],
      ])
        from!.once('data', (chunk) => to!.write(chunk));
    else client.pipe(upstream).pipe(client);
    isFirst = false;
  }).listen(0, endpoint.host);
  await once(network, 'listening');
  const ann = openReconnectingRelay({ ...endpoint, port: (network.address() as { port: number }).port, name: 'ann' });
  const sending = setInterval(() => ann.send('ann', Uint8Array.of(7)), 50);
  onTestFinished(() => (clearInterval(sending), network.close(), ann.close()));
  expect([...(await new Promise<Uint8Array>((heard) => ann.listen((_, datagram) => heard(datagram))))]).toEqual([7]);
});
