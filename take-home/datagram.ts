/**
 * The datagram format, shared with the workshop's `node rumor cluster`. Sizes are in bytes.
 *
 *     version (1) | nonce (12) | encrypted: header (24) and payload | authentication tag (16)
 *     header: from (6) | to (6) | life (6) | number (4) | part (1) | parts (1)
 */
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from 'node:crypto';
import type { NodeId } from '../src/gossip/types.ts';

export interface Datagram {
  readonly from: NodeId;
  /** `ANYBODY` if the sender knows only the address. */
  readonly to: NodeId;
  /** Identifies one run of the sender, and increases with each restart. It is normally the start time. */
  readonly life: number;
  /** The message's sequence number within that life. */
  readonly number: number;
  /** The index of this fragment, and the number of fragments in the message. */
  readonly part: number;
  readonly parts: number;
  readonly bytes: Buffer;
}

export interface Cipher {
  seal(datagram: Datagram): Buffer;
  /** Returns undefined if the datagram was altered, or uses a different secret or version. */
  open(sealed: Buffer): Datagram | undefined;
}

export const ANYBODY = 2 ** 48 - 1;
/** Every IPv6 path, and nearly every tunnel, carries 1,280 bytes. The IPv6 and UDP headers take 48 of them. */
const MAX_SENT_BYTES = 1_232;
/** Other software sends larger datagrams. */
export const MAX_DATAGRAM_BYTES = 1_400;

const VERSION = 1;
const LABEL = 'rumor has it';
const NONCE_BYTES = 12;
const HEADER_BYTES = 24;
const TAG_BYTES = 16;
const OVERHEAD = 1 + NONCE_BYTES + HEADER_BYTES + TAG_BYTES;

export const MAX_PAYLOAD_BYTES = MAX_SENT_BYTES - OVERHEAD;

/** AES-256-GCM. HKDF turns the secret into a key, but does not make a weak secret harder to guess. */
export function sealWith(secret: string): Cipher {
  const key = Buffer.from(hkdfSync('sha256', secret.normalize('NFC'), LABEL, `datagrams ${VERSION}`, 32));
  const associatedData = Buffer.concat([Buffer.of(VERSION), Buffer.from(LABEL)]);
  // Nonces count up from a random start, because purely random ones are safe for only 2^32 messages.
  const nonce = randomBytes(NONCE_BYTES);
  return {
    seal(datagram) {
      nonce.writeBigUInt64BE(BigInt.asUintN(64, nonce.readBigUInt64BE(4) + 1n), 4);
      const cipher = createCipheriv('aes-256-gcm', key, nonce).setAAD(associatedData);
      const encrypted = [cipher.update(serialize(datagram)), cipher.final()];
      return Buffer.concat([Buffer.of(VERSION), nonce, ...encrypted, cipher.getAuthTag()]);
    },
    open(sealed) {
      if (sealed.length < OVERHEAD || sealed[0] !== VERSION) return undefined;
      const senderNonce = sealed.subarray(1, 1 + NONCE_BYTES);
      const decipher = createDecipheriv('aes-256-gcm', key, senderNonce, { authTagLength: TAG_BYTES });
      decipher.setAAD(associatedData).setAuthTag(sealed.subarray(-TAG_BYTES));
      const plaintext = decipher.update(sealed.subarray(1 + NONCE_BYTES, -TAG_BYTES));
      try {
        decipher.final();
      } catch {
        return undefined;
      }
      return deserialize(plaintext);
    },
  };
}

function serialize({ from, to, life, number, part, parts, bytes }: Datagram): Buffer {
  const header = Buffer.alloc(HEADER_BYTES);
  header.writeUIntBE(from, 0, 6);
  header.writeUIntBE(to, 6, 6);
  header.writeUIntBE(life, 12, 6);
  header.writeUInt32BE(number % 2 ** 32, 18);
  header.writeUInt8(part, 22);
  header.writeUInt8(parts, 23);
  return Buffer.concat([header, bytes]);
}

function deserialize(plaintext: Buffer): Datagram {
  return {
    from: plaintext.readUIntBE(0, 6),
    to: plaintext.readUIntBE(6, 6),
    life: plaintext.readUIntBE(12, 6),
    number: plaintext.readUInt32BE(18),
    part: plaintext.readUInt8(22),
    parts: plaintext.readUInt8(23),
    bytes: plaintext.subarray(HEADER_BYTES),
  };
}
