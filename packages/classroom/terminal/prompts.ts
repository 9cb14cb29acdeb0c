/** The questions that an instructor answers to open a room, and a learner to join one. */
import { createInterface } from 'node:readline/promises';
import { checkCode, describeMismatch } from '../room/admission.ts';
import { sanitizeName, validateName } from '../room/badge.ts';
import { SHARING_NOTICE } from '../room/board/sharing-notice.ts';
import { parseJoinCode } from '../room/invitation.ts';
import { ticketIn } from '../room/join-client.ts';
import type { ClassChoice } from '../room/summary.ts';
import type { Membership } from '../watch/membership.ts';
import { printableName } from '../../../src/platform/text/printable.ts';
import { wrap } from '../../../src/platform/text/wrap.ts';
import { userName } from '../../../src/cli/arguments/user-name.ts';

const EXAMPLE = 'A code looks like this: 192.168.1.5 k7f3-9qmx-2wtb';
const WRONG_CODE = 'The second part of the code is wrong. The up arrow brings it back to edit.';
const FOR_BROWSERS = 'That link is for a browser. Here, type the code on the slide.';
const STILL_UNREACHABLE =
  'Still no answer. If the address is right, this laptop cannot reach it, and node rumor doctor --network may say ' +
  'why. You can do every step without the room.';

/** Enter alone asks again, because neither answer is a safe default. Undefined if the instructor cancels. */
export async function askWhichClass(kind: string, ended: string): Promise<ClassChoice | undefined> {
  say(`The last ${kind} stopped on ${ended}. A new one gets its own polls, summary and generated code.`);
  for (;;) {
    const typed = await ask(`Is this the same ${kind}, or a new one? (same/new) `);
    if (typed === undefined) return undefined;
    if (/^s(ame)?$/i.test(typed)) return 'same';
    if (/^n(ew)?$/i.test(typed)) return 'new';
  }
}

export function defaultName(): string {
  return validateName(userName()) === undefined ? userName() : 'anonymous';
}

/** Undefined if the learner cancels. */
export async function askName(): Promise<string | undefined> {
  for (;;) {
    const typed = await ask(`Your name on the projector (default: ${printableName(defaultName())}): `);
    if (typed === undefined) return undefined;
    const why = typed === '' ? undefined : validateName(typed);
    if (why === undefined) return typed === '' ? defaultName() : sanitizeName(typed);
    say(`${why}.`);
  }
}

/** Asks until a room accepts the code, or the learner cancels. */
export async function askToJoin(): Promise<Membership | undefined> {
  say(`\n${SHARING_NOTICE.join(' ')}`);
  const history: string[] = [];
  let typed: string | undefined;
  let unreachable: string | undefined;
  while ((typed = await ask('Code on the slide (esc cancels): ', history))) {
    const code = parseJoinCode(typed);
    if (code === undefined) {
      say(EXAMPLE);
      continue;
    }
    say('Connecting …');
    const check = await checkCode(code.addresses, typed);
    const { result, address } = check;
    if (result === 'unreachable') {
      const isRetry = address === unreachable;
      say(isRetry ? STILL_UNREACHABLE : `No room answers at ${address}. Compare that address with the slide.`);
      unreachable = address;
      continue;
    }
    if (check.result === 'accepted') {
      const name = await askName();
      return name === undefined ? undefined : { address, secret: check.secret, name };
    }
    say(describeMismatch(check) ?? (ticketIn(typed) === undefined ? WRONG_CODE : FOR_BROWSERS));
  }
  return undefined;
}

/** Undefined after Escape, Ctrl-C or Ctrl-D. Readline adds the answer to `history`. */
async function ask(prompt: string, history: string[] = []): Promise<string | undefined> {
  const reader = createInterface({ input: process.stdin, output: process.stdout, history });
  const closed = new Promise<undefined>((resolve) => reader.once('close', () => resolve(undefined)));
  const onKey = (_: unknown, key?: { readonly name?: string }): void => {
    if (key?.name === 'escape') reader.close();
  };
  process.stdin.on('keypress', onKey);
  try {
    const answer = reader.question(prompt).catch(() => undefined);
    return (await Promise.race([answer, closed]))?.trim();
  } finally {
    process.stdin.off('keypress', onKey);
    reader.close();
  }
}

function say(text: string): void {
  const rows = text.split('\n').flatMap((each) => wrap(each, (process.stdout.columns || 80) - 1));
  process.stdout.write(`${rows.join('\n')}\n`);
}
