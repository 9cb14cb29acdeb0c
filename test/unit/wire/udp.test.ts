import { Socket } from 'node:dgram';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openUdp } from '../../../src/wire/udp.ts';

test('closes a socket that fails to bind, so that retries do not leak', async () => {
  const holder = await openUdp({ host: '127.0.0.1', port: 0 });
  onTestFinished(() => holder.close());
  const bind = vi.spyOn(Socket.prototype, 'bind');
  onTestFinished(() => bind.mockRestore());
  const port = Number(holder.address.split(':')[1]);
  await expect(openUdp({ host: '127.0.0.1', port })).rejects.toThrow('the port is in use');
  expect(() => (bind.mock.contexts[0] as Socket).close()).toThrow('Not running');
});
