import { QUOTABLE, quoted } from '../../cluster/invitation.ts';
import { isHere, isMistyped } from '../../wire/own-addresses.ts';

/** Used for gossip over UDP, and for the TCP relay when UDP is blocked. */
export const PORT = 7946;
/** The web pages are served on the next port. */
export const HTTP_PORT_OFFSET = 1;

const COMMAND = 'node rumor room';
const ADDRESS = /^([\w.-]{1,253})(?::(\d{1,5}))?$/;
const GENERATED_SECRET = /^([a-z\d]{4})[- ]?([a-z\d]{4})[- ]?([a-z\d]{4})$/;

/** What learners type to join. It is the arguments of `room`, so that every release can use it. */
export function joinCode(address: string, secret: string): string {
  const argument = QUOTABLE.test(secret) ? quoted(secret) : `'${secret.replaceAll("'", `'"'"'`)}'`;
  return `${address.replace(new RegExp(`:${PORT}$`), '')} ${argument}`;
}

export function joinCommand(address: string, secret: string): string {
  return `${COMMAND} ${joinCode(address, secret)}`;
}

export function parseAddress(address: string): { host: string; port: number } | undefined {
  const [, host, port = PORT] = ADDRESS.exec(address) ?? [];
  const isValid = host !== undefined && !isMistyped(host) && Number(port) >= 1 && Number(port) <= 65_534;
  return isValid ? { host, port: Number(port) } : undefined;
}

/** Reads a code or a whole command. The secret comes as it was typed, and then with Caps Lock and dashes put right. */
export function parseJoinCode(text: string): { address: string; secrets: string[] } | undefined {
  const [, address = '', argument = ''] = /^(\S+)\s+(.+)$/.exec(text.replace(COMMAND, '').trim()) ?? [];
  if (parseAddress(address) === undefined) return undefined;
  const typed = argument.replace(/^(["'])(.*)\1$/, '$2').replaceAll(`'"'"'`, "'");
  const corrected = GENERATED_SECRET.exec(typed.toLowerCase())?.slice(1).join('-') ?? typed;
  return { address, secrets: [...new Set([typed, corrected])] };
}

/** Warns about anything that may keep learners from joining. The projector shows the first address. */
export function connectionAdvice(addresses: readonly string[], secret: string): string[] {
  const others = addresses.slice(1).map((address) => `--host ${address.replace(/:\d+$/, '')}`);
  const advice: string[] = [];
  if (addresses.every((address) => isHere(address))) {
    advice.push('Other machines cannot reach this address, so only this one can join.');
  }
  if (others.length > 0) advice.push(`If learners cannot connect, restart with ${others.join(' or ')}.`);
  if (!QUOTABLE.test(secret)) advice.push('Some shells may alter this secret. Letters and digits are safer.');
  return advice;
}
