import { createSocket, type Socket, type SocketOptions } from 'node:dgram';
import { expect, onTestFinished, test } from 'vitest';
import { openUdp } from '../../../src/wire/udp.ts';

test('reopens a socket at the same address after an error', async () => {
  const sockets: Socket[] = [];
  const create = (options: SocketOptions): Socket => {
    sockets.push(createSocket(options));
    return sockets.at(-1)!;
  };
  const one = await openUdp({ host: '127.0.0.1', port: 0, create });
  const other = await openUdp({ host: '127.0.0.1', port: 0 });
  onTestFinished(async () => void (await Promise.all([one.close(), other.close()])));
  sockets[0]!.emit('error', Object.assign(new Error('read'), { code: 'ENETRESET' }));
  const heard = new Promise<string>((done) => one.listen((_from, bytes) => done(Buffer.from(bytes).toString())));
  // Datagrams sent before the socket reopens are lost, so keep sending.
  const sending = setInterval(() => other.send(one.address, Buffer.from('still there?')), 20);
  onTestFinished(() => clearInterval(sending));
  expect(await heard).toBe('still there?');
  expect(sockets).toHaveLength(2);
});

test('closes a socket that fails to bind, so that retries do not leak', async () => {
  const holder = await openUdp({ host: '127.0.0.1', port: 0 });
  onTestFinished(() => holder.close());
  const socket = createSocket('udp4');
  const port = Number(holder.address.split(':')[1]);
  await expect(openUdp({ host: '127.0.0.1', port, create: () => socket })).rejects.toThrow('the port is in use');
  expect(() => socket.close()).toThrow('Not running');
});
