import { Server } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { serve } from '../../../src/deck/serve.ts';
import { ROOT } from '../support/cli.ts';

/** Makes a port fail as one that Windows has reserved. */
function reserve(reserved: number): void {
  const { listen } = Server.prototype;
  const spy = vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server, ...args) {
    if (args[0] !== reserved) return listen.apply(this, args);
    process.nextTick(() => this.emit('error', Object.assign(new Error('listen EACCES'), { code: 'EACCES' })));
    return this;
  });
  onTestFinished(() => spy.mockRestore());
}

test('the slides use another port if the default is reserved', async () => {
  reserve(5173);
  const { url, server } = await serve(5173);
  onTestFinished(() => server.close());
  expect(url).not.toContain(':5173');
  expect((await fetch(url)).status).toBe(200);
});

test('the Vitest UI uses another port if the default is reserved', async () => {
  const { portForUi } = await import(pathToFileURL(join(ROOT, 'src', 'cli', 'bootstrap', 'ui-port.js')).href);
  reserve(51_204);
  expect(await portForUi()).toEqual([expect.stringMatching(/^--api\.port=(?!51204$)\d+$/)]);
});
