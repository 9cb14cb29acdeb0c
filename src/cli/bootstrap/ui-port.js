// @ts-check
import { createServer } from 'node:net';

const VITEST_PORT = 51_204;

/** Picks a port for the Vitest UI. Windows may have reserved the default for Hyper-V, WSL or Docker. */
export async function portForUi() {
  const port = (await tryPort(VITEST_PORT)) ?? (await tryPort(0));
  return port === undefined ? [] : [`--api.port=${port}`];
}

/** @param {number} port */
function tryPort(port) {
  return new Promise((resolve) => {
    const server = createServer().once('error', () => resolve(undefined));
    server.listen(port, 'localhost', () => {
      const taken = /** @type {import('node:net').AddressInfo} */ (server.address()).port;
      server.close(() => resolve(taken));
    });
  });
}
