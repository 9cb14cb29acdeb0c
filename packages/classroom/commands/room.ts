import { join } from 'node:path';
import { hasSolutions } from '../../../src/course/content/material.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { CLUSTER_STEP } from '../../../src/course/content/course-steps.ts';
import { BLOCKED_PORTS } from './browser-ports.ts';
import { chooseClass } from '../terminal/choose-class.ts';
import { joinRoom } from '../terminal/join-room.ts';
import { showRoom } from '../terminal/show-room.ts';
import { startDeck, startEditionBuild } from '../terminal/background.ts';
import { isEditionCurrent } from '../../publishing/handouts.ts';
import { PORT } from '../room/invitation.ts';
import { MAX_RUMOR_LENGTH } from '../room/notice.ts';
import { openRoom } from '../room/open-room.ts';
import type { Command } from '../../../src/cli/command.ts';
import type { Arguments } from '../../../src/platform/arguments.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { isForMany, isMistyped, loopbackOr } from '../../../src/wire/own-addresses.ts';
import { SocketError } from '../../../src/wire/udp.ts';
import { firstUnreadable } from '../../../src/course/source/diagnose.ts';

const MAX_SIMULATED = 200;

/** Hosts a classroom session, or joins one if an address is given. */
export const room: Command = {
  name: 'room',
  summary: "Teach a class: serve the slides, with a room that joins everyone's laptops and phones into one cluster.",
  usage: '[ADDRESS SECRET] [flags]',
  flags: {
    name: { type: 'string', value: 'NAME', help: 'when joining: the name shown next to your node (default: prompt)' },
    code: {
      type: 'string',
      value: 'FOLDER',
      help: 'when joining: code to run; the solutions fill in the rest (default steps)',
    },
    alone: { type: 'string', value: 'N', help: 'simulate a class of N on this machine, for a rehearsal or demo' },
    class: {
      type: 'string',
      value: 'WHICH',
      help: 'same continues the last class, and new starts another (default: ask after a quit, resume after a crash)',
    },
    rumor: { type: 'string', value: 'TEXT', help: `the words of the rumor, up to ${MAX_RUMOR_LENGTH} characters` },
    host: {
      type: 'string',
      value: 'ADDRESS',
      help: 'address to listen on (default 0.0.0.0, all interfaces; 127.0.0.1 with --alone)',
    },
    port: {
      type: 'string',
      value: 'N',
      help: `port that learners join on (default ${PORT}); web pages use the next port`,
    },
    secret: {
      type: 'string',
      value: 'SECRET',
      help: 'shared secret needed to join (default: random, or that of a room opened in the last 12 hours)',
    },
  },
  examples: [
    'node rumor room                               opens the room and its slides',
    'node rumor room 192.168.1.5 k7f3-9qmx-2wtb    joins it, as j does in watch mode',
    'node rumor room --alone 30                    simulates a class of 30',
  ],
  async run(args, { commands }) {
    return args.positionals.length === 0 ? hostRoom(args, 'web' in commands) : joinRoom(args);
  },
};

async function hostRoom(args: Arguments, canBuildPage: boolean): Promise<number> {
  const alone = args.wholeNumber('alone', 1, MAX_SIMULATED) ?? 0;
  const words = args.text('rumor') ?? '';
  if (words.length > MAX_RUMOR_LENGTH) throw new UsageError(`--rumor: the limit is ${MAX_RUMOR_LENGTH} characters`);
  const given = args.text('host');
  if (given !== undefined && (/:|^$/.test(given) || isMistyped(given) || isForMany(given))) {
    throw new UsageError(`--host ${given || '""'}: expected an IPv4 address of this machine, without a port`);
  }
  const secret = args.text('secret');
  const port = args.wholeNumber('port', 1, 65_534);
  if (port !== undefined && BLOCKED_PORTS.includes(port + 1)) {
    throw new UsageError(`--port ${port}: browsers block port ${port + 1}, used for the pages; choose another`);
  }
  if (secret !== undefined && /^(-|$)/.test(secret))
    throw new UsageError('--secret must not be empty or start with a dash');
  const unreadable = firstUnreadable(join(ROOT, 'solutions'), CLUSTER_STEP);
  if (unreadable !== undefined) throw new UsageError(`solutions/${unreadable}`);
  if (!hasSolutions(ROOT))
    throw new UsageError("hosting a room needs all the solutions: use the instructor's copy, or restore solutions/");
  const host = await loopbackOr(given ?? (alone > 0 ? '127.0.0.1' : '0.0.0.0'));
  const chosen = await chooseClass({
    secret,
    port,
    kind: alone > 0 ? 'rehearsal' : 'class',
    answer: args.text('class'),
  });
  if (chosen === undefined) return 0;
  const { session, summary, announcement } = chosen;
  const open = given !== undefined || alone === 0;
  const needsBuild = open && canBuildPage && !isEditionCurrent();
  const opened = await withUsageErrors(openRoom({ host, session, summary, alone, open }));
  opened.projector.setRumor(words);
  const deck = startDeck();
  const build = needsBuild ? startEditionBuild() : undefined;
  await showRoom(opened, { announcement, deckUrl: deck.url, buildFailure: build?.failure, host: given && host });
  deck.stop();
  build?.stop();
  await opened.close();
  return 0;
}

/** Reports a socket error, such as a port in use, as a usage error instead of a crash. */
async function withUsageErrors<T>(opening: Promise<T>): Promise<T> {
  try {
    return await opening;
  } catch (error) {
    throw error instanceof SocketError ? new UsageError(error.message) : error;
  }
}
