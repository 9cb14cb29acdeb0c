/** Both ends of the exchange that turns a typed code into the room's exact secret, for a laptop. */
import * as v from 'valibot';
import { Caller, type CallFailure } from './channel/caller.ts';
import { endpoint } from './channel/endpoint.ts';
import { originOf, parseAddress } from './invitation.ts';
import { candidatesIn, looseSpelling } from './join-client.ts';
import type { Route } from './web-server.ts';

export type CodeCheck =
  | { readonly result: 'accepted'; readonly address: string; readonly secret: string }
  | { readonly result: CallFailure; readonly address: string };

export function joinRoute(secret: string): Route {
  return endpoint('join', looseSpelling(secret), v.object({}), () => ({ secret }));
}

/** Asks the first of the addresses at which a room answers. */
export async function checkCode(addresses: readonly string[], typed: string): Promise<CodeCheck> {
  let failure: CodeCheck = { result: 'unreachable', address: addresses[0]! };
  for (const address of addresses) {
    const room = new Caller(originOf(parseAddress(address)!), 'join', ...candidatesIn(typed));
    const answer = await room.call<{ secret: string }>({});
    if (typeof answer === 'object') return { result: 'accepted', address, secret: answer.secret };
    if (answer === 'refused') return { result: answer, address };
    if (answer !== 'unreachable') failure = { result: answer, address };
  }
  return failure;
}

/** Says whom to update. Undefined unless the room has another protocol. */
export function describeMismatch({ result, address }: CodeCheck): string | undefined {
  if (result === 'newer room') {
    return `The room at ${address} has a newer version of the workshop. Update your copy: node rumor update --pull`;
  }
  if (result !== 'older room') return undefined;
  return `The server at ${address} is no room, or has an older version of the workshop. Ask your instructor to update.`;
}
