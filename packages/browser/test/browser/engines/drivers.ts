/** Drives the system's Firefox and WebKit, which Playwright cannot. The ports are free in a new network namespace. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { WAIT_MS } from '../../../../classroom/test/browser/time-limits.ts';

/** Each WebDriver command by its name in Firefox's Marionette protocol, and its HTTP path. */
const PATHS = {
  Navigate: 'url',
  Refresh: 'refresh',
  ExecuteScript: 'execute/sync',
  PerformActions: 'actions',
};
const MARIONETTE_PORT = 2828;
const WEBKIT_PORT = 4455;

export type Driver = (command: keyof typeof PATHS, parameters?: object) => Promise<unknown>;

export async function eventually<T>(attempt: () => Promise<T>): Promise<T> {
  const deadline = Date.now() + WAIT_MS;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() > deadline) throw error;
      await sleep(200);
    }
  }
}

/** The program and its children end with this process. */
function start(program: string, args: readonly string[], home: string): void {
  const env = { PATH: process.env.PATH, HOME: home, TMPDIR: home, WEBKIT_DISABLE_COMPOSITING_MODE: '1' };
  const { pid } = spawn(program, args, { detached: true, stdio: 'ignore', env });
  process.on('exit', () => process.kill(-pid!));
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
}

export async function startFirefox(home: string): Promise<Driver> {
  start('firefox-esr', ['--headless', '--marionette', '--profile', home], home);
  const socket = await eventually(async () => {
    const attempt = connect(MARIONETTE_PORT, '127.0.0.1');
    await once(attempt, 'connect');
    return attempt;
  });
  const chunks = socket[Symbol.asyncIterator]();
  let id = 0;

  /** A packet is its length in bytes, a colon, and JSON. Only one is under way at a time. */
  async function receive(): Promise<unknown> {
    let packet = Buffer.alloc(0);
    for (;;) {
      packet = Buffer.concat([packet, (await chunks.next()).value as Buffer]);
      const body = packet.subarray(packet.indexOf(':') + 1);
      if (packet.includes(':') && body.length >= parseInt(packet.toString())) return JSON.parse(body.toString());
    }
  }

  async function send(command: string, parameters = {}): Promise<unknown> {
    const json = JSON.stringify([0, ++id, `WebDriver:${command}`, parameters]);
    socket.write(`${Buffer.byteLength(json)}:${json}`);
    const [, , error, result] = (await receive()) as [1, number, Error | null, { value?: unknown } | null];
    if (error) throw new Error(error.message);
    return result?.value;
  }

  await receive();
  await send('NewSession');
  return send;
}

export async function startWebKit(home: string): Promise<Driver> {
  start('xvfb-run', ['-a', '-s', '-screen 0 1500x1000x24', 'WebKitWebDriver', `--port=${WEBKIT_PORT}`], home);

  async function post(path: string, body = {}): Promise<unknown> {
    const request = { method: 'POST', body: JSON.stringify(body) };
    const response = await fetch(`http://127.0.0.1:${WEBKIT_PORT}/${path}`, request);
    const { value } = (await response.json()) as { value: unknown };
    if (!response.ok) throw new Error((value as Error).message);
    return value;
  }

  const capabilities = { alwaysMatch: { pageLoadStrategy: 'none' } };
  const { sessionId } = (await eventually(() => post('session', { capabilities }))) as { sessionId: string };
  return (command, parameters) => post(`session/${sessionId}/${PATHS[command]}`, parameters);
}
