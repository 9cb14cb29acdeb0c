/**
 * The format of the room's requests and replies. They travel over plain HTTP, so each is encrypted and authenticated
 * with XChaCha20-Poly1305, under a key that HKDF derives from a credential. Browsers withhold Web Crypto from such
 * pages, hence the JavaScript implementation.
 *
 * A request's body is lines of text: the server's current epoch, and then the request in hexadecimal, once for each
 * credential that the caller wants to try. The epoch is the request's associated data. The reply's is the request's
 * nonce, so that it answers no other request.
 */
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js';
import { bytesToUtf8, concatBytes, randomBytes, utf8ToBytes } from '@noble/ciphers/utils.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';

/** Raised whenever a room and a client of different releases would misunderstand each other. */
export const PROTOCOL = 3;
const KEY_BYTES = 32;
const NONCE_BYTES = 24;
/** Messages are padded to a multiple of this, so that their length does not reveal a name or a help request. */
const BLOCK_BYTES = 256;
const SPACE = 0x20;

/** The status of a reply whose body is the current epoch: the request had another, or was a repeat. */
export const STALE = 409;
export const REFUSED = 403;
/** The status of a reply whose body is the room's protocol number: the request's path had another. */
export const OTHER_PROTOCOL = 404;

/**
 * Each service has its own credential: the code as it is typed (`join`), the exact secret (`progress`), the ticket
 * (`seat` and `edition`), or one of the instructor's keys.
 */
export type Service = 'join' | 'progress' | 'seat' | 'edition' | 'projector' | 'board';

export function pathOf(service: Service): string {
  return `/v${PROTOCOL}/${service}`;
}

/** Undefined for a path without a protocol number. */
export function protocolIn(path: string): number | undefined {
  const number = /^\/v(\d+)\//.exec(path)?.[1];
  return number === undefined ? undefined : Number(number);
}

export function keyFor(service: Service, credential: string): Uint8Array {
  const secret = utf8ToBytes(credential.normalize('NFC'));
  return hkdf(sha256, secret, utf8ToBytes('rumor has it'), utf8ToBytes(pathOf(service)), KEY_BYTES);
}

export function encrypt(key: Uint8Array, associatedData: Uint8Array, message: object): Uint8Array {
  const json = utf8ToBytes(JSON.stringify(message));
  const padded = new Uint8Array(Math.ceil(json.length / BLOCK_BYTES) * BLOCK_BYTES).fill(SPACE);
  padded.set(json);
  const nonce = randomBytes(NONCE_BYTES);
  return concatBytes(nonce, xchacha20poly1305(key, nonce, associatedData).encrypt(padded));
}

/** Undefined unless the message was encrypted with this key and this associated data. */
export function decrypt(key: Uint8Array, associatedData: Uint8Array, encrypted: Uint8Array): object | undefined {
  try {
    const cipher = xchacha20poly1305(key, nonceOf(encrypted), associatedData);
    return Object(JSON.parse(bytesToUtf8(cipher.decrypt(encrypted.subarray(NONCE_BYTES))))) as object;
  } catch {
    return undefined;
  }
}

export function nonceOf(encrypted: Uint8Array): Uint8Array {
  return encrypted.subarray(0, NONCE_BYTES);
}
