import { randomBytes } from 'node:crypto';
import { UsageError } from '../platform/refusal.ts';

/** Letters and digits that nobody takes for another one when they stand on a wall; 32 of them, 5 bits each. */
const LETTERS = 'abcdefghijkmnpqrstuvwxyz23456789';
const LENGTH = 12;

/** A secret of 60 bits, to be read aloud and typed: `k7f3-9qmx-2wtb`. */
export function makeSecret(bytes: Uint8Array = randomBytes(LENGTH)): string {
  const letters = Array.from(bytes.subarray(0, LENGTH), (byte) => LETTERS[byte % LETTERS.length]!).join('');
  return letters.match(/.{4}/g)!.join('-');
}

/** What somebody on another machine types to join. Which of the addresses they can reach, only they can find out. */
export function invitation(
  addresses: readonly string[],
  secret: string,
  label: string | undefined,
  round?: number,
): string {
  const hex = ![secret, label ?? ''].every((text) => QUOTABLE.test(text));
  const word = (text: string): string => quoted(hex ? Buffer.from(text).toString('hex') : text);
  return [
    'node rumor cluster',
    ...addresses.map((address) => `--join ${quoted(address)}`),
    ...(hex ? ['--hex'] : []),
    `--secret ${word(secret)}`,
    ...(label === undefined ? [] : [`--label ${word(label)}`]),
    ...(round === undefined ? [] : [`--round ${round}`]),
  ].join(' ');
}

/** What is left of 80 columns after " join: ". */
const FITS_A_LINE = 73;

/** The same for a screen that breaks long lines: a command that was broken cannot be pasted. */
export const invitationInLines: typeof invitation = (addresses, ...rest) => {
  const others = addresses.slice(1).map((address) => `--join ${quoted(address)}`);
  const first = invitation(addresses.slice(0, 1), ...rest);
  const lines = [first.length > FITS_A_LINE ? `${first}\ntype all of this as one line` : first];
  return [...lines, ...(others.length === 0 ? [] : [`if there is no response, add: ${others.join(' ')}`])].join('\n');
};

/** What bash, zsh, PowerShell and cmd.exe all leave alone between double quotes. For the rest they share no quotes. */
export const QUOTABLE = /^(?![-/])[\p{L}\p{N} _.,:;@/'&#?*+=()-]*$/u;

/** So that a shell reads one word. */
export function quoted(text: string): string {
  return /^[\w.:/-]+$/.test(text) ? text : `"${text}"`;
}

/** The secret or label of an invitation with `--hex`. */
export function fromHex(text: string): string {
  if (/^([\da-f]{2})*$/i.test(text)) return Buffer.from(text, 'hex').toString();
  throw new UsageError(`with --hex, ${JSON.stringify(text)} must be pairs of 0-9 and a-f, as in the invitation`);
}

/** Where members listen without `--host`. A socket for IPv4 cannot follow an invitation to IPv6. */
export function usualHost(isOpen: boolean, seeds: readonly string[]): string {
  if (seeds.length === 0) return isOpen ? '0.0.0.0' : '127.0.0.1';
  return seeds.every((seed) => seed.startsWith('[')) ? '::' : '0.0.0.0';
}
