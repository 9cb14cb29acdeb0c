/**
 * The datagram format of the workshop's clusters and of the library. Sizes are in bytes.
 *
 *     version (1) | nonce (12) | encrypted: header (24) and payload | authentication tag (16)
 *     header: from (6) | to (6) | life (6) | number (4) | part (1) | parts (1)
 */
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from 'node:crypto';
import type { NodeId } from '../gossip/types.ts';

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
  readonly bytes: Uint8Array;
}

/** `key` means another secret or label, or a datagram that was altered. */
export type Rejection = 'large' | 'short' | 'version' | 'key';

export interface Cipher {
  seal(datagram: Datagram): Buffer;
  open(sealed: Uint8Array): Datagram | Rejection;
}

/** Node IDs are below this. */
export const ANYBODY = 2 ** 48 - 1;
/** The largest datagram that is accepted. Ethernet carries 1,500 bytes, and this leaves room for a tunnel. */
export const MAX_DATAGRAM_BYTES = 1_400;
/** Every IPv6 path, and nearly every tunnel, carries 1,280 bytes. The IPv6 and UDP headers take 48 of them. */
const INTERNET_DATAGRAM_BYTES = 1_232;

const VERSION = 1;
const SALT = 'rumor has it';
const NONCE_BYTES = 12;
const HEADER_BYTES = 24;
const TAG_BYTES = 16;
const OVERHEAD = 1 + NONCE_BYTES + HEADER_BYTES + TAG_BYTES;

/** What one datagram can carry over the Internet, and on a local network. */
export const MAX_PAYLOAD_BYTES = INTERNET_DATAGRAM_BYTES - OVERHEAD;
export const MAX_LOCAL_PAYLOAD_BYTES = MAX_DATAGRAM_BYTES - OVERHEAD;

/**
 * AES-256-GCM. HKDF turns the secret into a key, but does not make a weak secret harder to guess. The label is
 * authenticated but not sent, so clusters that share a secret can still ignore each other.
 */
export function sealWith(secret: string, label = 'rumor has it'): Cipher {
  const key = Buffer.from(hkdfSync('sha256', secret.normalize('NFC'), SALT, `datagrams ${VERSION}`, 32));
  const associatedData = Buffer.concat([Buffer.of(VERSION), Buffer.from(label.normalize('NFC'))]);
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
      if (sealed.length > MAX_DATAGRAM_BYTES) return 'large';
      if (sealed.length < OVERHEAD) return 'short';
      if (sealed[0] !== VERSION) return 'version';
      const senderNonce = sealed.subarray(1, 1 + NONCE_BYTES);
      const decipher = createDecipheriv('aes-256-gcm', key, senderNonce, { authTagLength: TAG_BYTES });
      decipher.setAAD(associatedData).setAuthTag(sealed.subarray(-TAG_BYTES));
      const plaintext = decipher.update(sealed.subarray(1 + NONCE_BYTES, -TAG_BYTES));
      try {
        decipher.final();
      } catch {
        return 'key';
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
