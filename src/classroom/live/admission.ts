/** Both ends of the exchange that turns a typed code into the room's secret or ticket. */
import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import { sealWith } from '../../wire/encryption.ts';
import { parseFields } from './badge.ts';
import { HTTP_PORT_OFFSET, parseAddress } from './invitation.ts';
import { candidatesIn, JOIN_PATH, joinRequest, looseSpelling, proofOf, type Admission } from './join-client.ts';
import { ticketFor } from './session.ts';
import { INSTANCE_HEADER, type Route } from './web-server.ts';

const LABEL = 'admission';
const TIMEOUT_MS = 5_000;

export type CodeCheck =
  | { readonly result: 'accepted'; readonly address: string; readonly secret: string }
  /** `unchecked`: the room is of an earlier release, which cannot check a code without a name. */
  | { readonly result: 'refused' | 'unchecked' | 'unreachable'; readonly address: string };

export function joinRoute(secret: string, hasEdition: () => boolean): Route {
  const spelling = looseSpelling(secret);
  const seal = sealWith(spelling, LABEL);
  return {
    post(_query, body) {
      const { proofs } = parseFields(body);
      const index = Array.isArray(proofs) ? proofs.indexOf(proofOf(spelling)) : -1;
      if (index < 0) return false;
      const encrypted = Buffer.from(seal.seal(Buffer.from(secret))).toString('base64');
      const admission: Admission = { ticket: ticketFor(secret), secret: encrypted, index, hasEdition: hasEdition() };
      return { status: 200, json: admission };
    },
  };
}

/** Asks the first of the addresses at which a room answers. */
export async function checkCode(addresses: readonly string[], typed: string): Promise<CodeCheck> {
  const candidates = candidatesIn(typed);
  for (const address of addresses) {
    const { status, body } = (await post(address, joinRequest(candidates))) ?? {};
    if (status === undefined) continue;
    if (status === 404) return { result: 'unchecked', address };
    const { index, secret } = parseFields(body ?? '');
    const opened = sealWith(candidates[Number(index)] ?? '', LABEL).open(Buffer.from(String(secret), 'base64'));
    if (typeof opened === 'string') return { result: 'refused', address };
    return { result: 'accepted', address, secret: Buffer.from(opened).toString() };
  }
  return { result: 'unreachable', address: addresses[0]! };
}

/** Resolves to undefined if no room answers. */
function post(address: string, body: string): Promise<{ status?: number | undefined; body: string } | undefined> {
  const { host, port } = parseAddress(address)!;
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const options = { host, port: port + HTTP_PORT_OFFSET, family: 4, path: JOIN_PATH, method: 'POST', signal };
  return new Promise((resolve) => {
    request({ ...options, agent: false }, (response) => {
      const isRoom = INSTANCE_HEADER in response.headers;
      text(response).then(
        (answer) => resolve(isRoom ? { status: response.statusCode, body: answer } : undefined),
        () => resolve(undefined),
      );
    })
      .on('error', () => resolve(undefined))
      .end(body);
  });
}
