import { createHash } from 'node:crypto';

/** Git may convert line endings, which is not an edit. */
export function checksum(bytes: Buffer): string {
  return createHash('sha256').update(bytes.toString('latin1').replaceAll('\r\n', '\n')).digest('hex').slice(0, 16);
}
