import { randomInt } from 'node:crypto';
import { isIPv4 } from 'node:net';
import { pickStep } from '../../../src/course/content/pick-step.ts';
import { codeFlag, codeFolder } from '../../../src/course/source/code-folder.ts';
import { loadCode } from '../../../src/course/source/load-code.ts';
import { NodeFault } from '../../../src/host/node/node-fault.ts';
import { SeededRandom } from '../../../src/host/node/random.ts';
import { stopIfEndless } from '../../../src/host/watchdog/cpu-limit.ts';
import { EndlessError } from '../../../src/host/failure/endless.ts';
import { printableName } from '../../../src/platform/text/printable.ts';
import type { Command } from '../../../src/cli/command.ts';
import type { Arguments } from '../../../src/platform/arguments.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { runSerfMember, type SerfOptions } from '../serf/agent.ts';
import type { Status } from '../serf/codec.ts';
import { addressOf } from '../serf/directory.ts';

const LOOPBACK = '127.0.0.1';
const SERF_PORT = 7946;
/** CPU time for one event, in milliseconds. */
const CPU_LIMIT = 5_000;

export const serf: Command = {
  name: 'serf',
  summary: 'Join a HashiCorp Serf cluster with your step 06 node (membership only, unencrypted).',
  usage: '[HOST:PORT] [flags]',
  flags: {
    code: codeFlag,
    name: { type: 'string', value: 'NAME', help: 'the name that serf members shows (default rumor-PORT)' },
    host: { type: 'string', value: 'ADDRESS', help: `IPv4 address to listen on and advertise (default ${LOOPBACK})` },
    port: { type: 'string', value: 'N', help: 'UDP and TCP port to listen on (default: any free port)' },
  },
  examples: ['node rumor serf', 'node rumor serf 127.0.0.1:7946 --name ann --port 7950'],
  run,
};

async function run(args: Arguments): Promise<number> {
  const settings = readSettings(args);
  const step = pickStep('6');
  const createNode = await loadCode(codeFolder(args.text('code') ?? 'steps', step), step).catch((error: unknown) => {
    throw new UsageError(error instanceof Error ? error.message : String(error));
  });

  const interrupt = new AbortController();
  const leave = (): void => interrupt.abort();
  process.once('SIGINT', leave).once('SIGTERM', leave);
  try {
    await runSerfMember({
      ...settings,
      createNode,
      random: new SeededRandom(randomInt(2 ** 32)),
      signal: interrupt.signal,
      guard: (action) => stopIfEndless(CPU_LIMIT, action),
      onView: changeLogger(),
    });
    process.stdout.write('Left the cluster.\n');
    return 0;
  } catch (error) {
    if (!(error instanceof NodeFault || error instanceof EndlessError)) throw error;
    process.stderr.write(`Your node failed: ${error.message}\nFinish steps 01 to 06, or add --code solutions.\n`);
    return 1;
  } finally {
    process.off('SIGINT', leave).off('SIGTERM', leave);
  }
}

function readSettings(args: Arguments): Pick<SerfOptions, 'seed' | 'host' | 'port' | 'name'> {
  const [address = LOOPBACK, extra] = args.positionals;
  if (extra !== undefined) throw new UsageError(`unexpected argument ${JSON.stringify(extra)}; serf takes one address`);
  const [, seedHost, seedPort = SERF_PORT] = /^([\w.-]+)(?::(\d+))?$/.exec(address) ?? [];
  if (seedHost === undefined || /^\d+$/.test(seedHost) || Number(seedPort) < 1 || Number(seedPort) > 65_535) {
    throw new UsageError(`${address}: expected the HOST:PORT of a Serf agent, such as ${LOOPBACK}:${SERF_PORT}`);
  }

  const host = args.text('host') ?? LOOPBACK;
  if (!isIPv4(host) || host === '0.0.0.0') {
    throw new UsageError(`--host ${host}: expected the IPv4 address at which other members can reach this machine`);
  }
  if (isLoopback(host) && !isLoopback(seedHost)) {
    throw new UsageError(`to join ${seedHost}, add --host with this machine's address on that network`);
  }

  const name = args.text('name');
  if (name !== undefined && !/^[\w.-]{1,128}$/.test(name)) {
    throw new UsageError(`--name ${JSON.stringify(name)}: expected 1 to 128 ASCII letters, digits, dots or dashes`);
  }
  return { seed: `${seedHost}:${seedPort}`, host, name, port: args.wholeNumber('port', 1, 65_535) ?? 0 };
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || (isIPv4(host) && host.startsWith('127.'));
}

/** Prints a line whenever a member's status or incarnation changes. */
function changeLogger(): SerfOptions['onView'] {
  const shown = new Map<string, `${Status} (incarnation ${number})`>();
  return (members) => {
    if (shown.size === 0) process.stdout.write(`Joined as process ${process.pid}. Press Ctrl-C to leave.\n`);
    for (const member of members) {
      const state = `${member.status} (incarnation ${member.Incarnation})` as const;
      if (shown.get(member.Node) === state) continue;
      shown.set(member.Node, state);
      const time = new Date().toTimeString().slice(0, 8);
      process.stdout.write(`${time}  ${printableName(member.Node)}  ${addressOf(member)}  ${state}\n`);
    }
  };
}
