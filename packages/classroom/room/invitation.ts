import { QUOTABLE, quoted } from '../../../src/cluster/invitation.ts';
import { isHere, isMistyped } from '../../../src/wire/own-addresses.ts';

/** Used for gossip over UDP, and for the TCP relay when UDP is blocked. */
export const PORT = 7946;
/** The web pages are served on the next port. */
export const HTTP_PORT_OFFSET = 1;

const COMMAND = 'node rumor room';
const ADDRESS = /^([\w.-]{1,253})(?::(\d{1,5}))?$/;
const IPV4_ADDRESS = /(?<![\w.])(\d+(?:\.\d+){3}(?::\d+)?)(?!\.?\d)/;
/** A host name follows our command, a label or a scheme, or else comes first. */
const NAMED_ADDRESS = /^(?:.*node rumor room|.*:\s)?\s*(?:https?:\/\/)?([\w.-]+(?::\d+)?)(?=[\s/])/i;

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

/** Where the pages and services of the room at this address are. */
export function originOf({ host, port }: { readonly host: string; readonly port: number }): string {
  return `http://${host}:${port + HTTP_PORT_OFFSET}`;
}

export interface JoinCode {
  /** Where the room may be, the likeliest first. A typed port may be that of the room, or of its pages. */
  readonly addresses: readonly string[];
}

/** Reads a code, also within a command, a URL or a sentence. Returns undefined without an address and further text. */
export function parseJoinCode(text: string): JoinCode | undefined {
  const found = IPV4_ADDRESS.exec(text) ?? NAMED_ADDRESS.exec(text);
  const address = parseAddress(found?.[1] ?? '');
  if (found === null || address === undefined) return undefined;
  const after = text.slice(found.index + found[0].length).replace(/^\/?\s*/, '');
  const argument =
    after.trim() ||
    text
      .slice(0, found.index)
      .replace(COMMAND, '')
      .replace(/https?:\/\/$/i, '')
      .trim();
  if (argument === '') return undefined;
  const { host, port } = address;
  const ports = port === PORT || port === 1 ? [port] : [port, port - HTTP_PORT_OFFSET];
  if (port === PORT + HTTP_PORT_OFFSET) ports.reverse();
  const addresses = ports.map((each) => (each === PORT ? host : `${host}:${each}`));
  return { addresses };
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
