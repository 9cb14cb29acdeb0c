import { Server } from 'node:net';
import { onTestFinished, vi } from 'vitest';

/** Makes a port fail as one that Windows has reserved. */
export function reserve(reserved: number): void {
  const { listen } = Server.prototype;
  const spy = vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server, ...args) {
    if (args[0] !== reserved) return listen.apply(this, args);
    process.nextTick(() => this.emit('error', Object.assign(new Error('listen EACCES'), { code: 'EACCES' })));
    return this;
  });
  onTestFinished(() => spy.mockRestore());
}
