import { QUOTABLE, quoted } from '../../cluster/invitation.ts';
import { isHere } from '../../wire/own-addresses.ts';

/** Used for gossip over UDP, and for the TCP relay when UDP is blocked. */
export const PORT = 7946;
/** The web pages are served on the next port. */
export const HTTP_PORT_OFFSET = 1;

/** The command that the projector shows for learners to type. It omits the default port. */
export function joinCommand(address: string, secret: string): string {
  const argument = QUOTABLE.test(secret) ? quoted(secret) : `'${secret.replaceAll("'", `'"'"'`)}'`;
  return `node rumor room ${address.replace(`:${PORT}`, '')} ${argument}`;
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
