import { bytesToHex, randomBytes, utf8ToBytes } from '@noble/ciphers/utils.js';
import type { GenericSchema } from 'valibot';
import type { Reply, Route } from '../web-server.ts';
import { decrypt, encrypt, keyFor, nonceOf, pathOf, REFUSED, STALE, type Service } from './messages.ts';
import { readValue } from '../../../../src/platform/schema.ts';

const EPOCH_BYTES = 16;
/** After this many requests, a new epoch begins, and their nonces can be forgotten. */
const REQUESTS_PER_EPOCH = 20_000;
const DECLINED = 429;

/** Returns the reply, or undefined to decline a request that is too frequent. */
export type Handler<Request> = (request: Request) => object | undefined;

/**
 * The server's end of a service. It accepts each request once: it remembers the nonces of the current epoch, and a
 * request from an earlier epoch, or from before a restart, does not authenticate in this one.
 */
export function endpoint<Request>(
  service: Service,
  credential: string,
  schema: GenericSchema<unknown, Request>,
  handle: Handler<Request>,
  requestsPerEpoch = REQUESTS_PER_EPOCH,
): Route {
  const key = keyFor(service, credential);
  const seen = new Set<string>();
  let epoch = bytesToHex(randomBytes(EPOCH_BYTES));

  function post(body: string): Reply {
    if (seen.size >= requestsPerEpoch) {
      epoch = bytesToHex(randomBytes(EPOCH_BYTES));
      seen.clear();
    }
    const [claimedEpoch, ...attempts] = body.split('\n');
    if (claimedEpoch !== epoch) return { status: STALE, body: epoch };
    for (const attempt of attempts) {
      const encrypted = Buffer.from(attempt, 'hex');
      const request = decrypt(key, utf8ToBytes(epoch), encrypted);
      if (request !== undefined) return answer(nonceOf(encrypted), request);
    }
    return { status: REFUSED };
  }

  function answer(nonce: Uint8Array, message: object): Reply {
    if (seen.has(bytesToHex(nonce))) return { status: STALE, body: epoch };
    seen.add(bytesToHex(nonce));
    const request = readValue(schema, message);
    const reply = request === undefined ? undefined : handle(request);
    return reply === undefined ? { status: DECLINED } : { status: 200, body: encrypt(key, nonce, reply) };
  }
  return { path: pathOf(service), post };
}
