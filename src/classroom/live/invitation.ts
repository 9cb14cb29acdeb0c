import { QUOTABLE, quoted } from '../../cluster/invitation.ts';
import { isHere } from '../../wire/own-addresses.ts';

/** Over UDP for nodes, and over TCP for those that UDP does not reach. */
export const PORT = 7946;
/** The pages have a port of their own, the next one. */
export const PAGES = 1;

/** What stands on the wall for others to type. The port is told where it is not the usual one. */
export function joinLine(address: string, secret: string): string {
  const word = QUOTABLE.test(secret) ? quoted(secret) : `'${secret.replaceAll("'", `'"'"'`)}'`;
  return `node rumor room ${address.replace(`:${PORT}`, '')} ${word}`;
}

/** What may keep others from joining. The wall shows the first address. */
export function adviceOn(addresses: readonly string[], secret: string): string[] {
  const others = addresses.slice(1).map((address) => `--host ${address.replace(/:\d+$/, '')}`);
  const advice: string[] = [];
  if (addresses.every((address) => isHere(address))) {
    advice.push('Other machines cannot reach this address, so only this one can join.');
  }
  if (others.length > 0) advice.push(`If learners cannot connect, restart with ${others.join(' or ')}.`);
  if (!QUOTABLE.test(secret)) advice.push('Some shells may alter this secret. Letters and digits are safer.');
  return advice;
}
