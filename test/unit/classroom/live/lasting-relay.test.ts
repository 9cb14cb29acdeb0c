import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { openLastingRelay } from '../../../../src/classroom/live/transports.ts';
import { openRelay } from '../../../../src/wire/relay.ts';

test('two find each other again after the relay between them was gone', async () => {
  const first = await openRelay({ host: '127.0.0.1', port: 0 });
  const place = { host: '127.0.0.1', port: first.port };
  const [ann, ben] = [openLastingRelay({ ...place, name: 'ann' }), openLastingRelay({ ...place, name: 'ben' })];
  onTestFinished(() => Promise.all([ann.close(), ben.close()]).then(() => {}));
  const arrived = async (byte: number): Promise<string> => {
    const heard = new Promise<string>((done) => ben.listen((from, [first]) => void (first === byte && done(from))));
    const timer = setInterval(() => ann.send('ben', Uint8Array.of(byte)), 20);
    return heard.finally(() => clearInterval(timer));
  };
  expect(await arrived(1)).toBe('ann');
  await first.close();
  const second = await openRelay(place);
  onTestFinished(() => second.close());
  expect(await arrived(2)).toBe('ann');
});

test('a connection that has gone silent is made anew, under the same name', async () => {
  const place = { host: '127.0.0.1', beat: 100 };
  const relay = await openRelay({ ...place, port: 0 });
  onTestFinished(() => relay.close());
  // The first connection greets the relay. After that neither end hears of the other, as after a change of address.
  let isFirst = true;
  const network = createServer((near) => {
    const far = connect(relay.port, place.host);
    for (const end of [near, far]) end.on('error', () => undefined).unref();
    if (isFirst)
      for (const [from, to] of [
        [near, far],
        [far, near],
      ])
        from!.once('data', (piece) => to!.write(piece));
    else near.pipe(far).pipe(near);
    isFirst = false;
  }).listen(0, place.host);
  await once(network, 'listening');
  const ann = openLastingRelay({ ...place, port: (network.address() as { port: number }).port, name: 'ann' });
  const sending = setInterval(() => ann.send('ann', Uint8Array.of(7)), 50);
  onTestFinished(() => (clearInterval(sending), network.close(), ann.close()));
  expect([...(await new Promise<Uint8Array>((heard) => ann.listen((_, datagram) => heard(datagram))))]).toEqual([7]);
});
