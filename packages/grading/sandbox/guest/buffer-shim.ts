import { NOT_AVAILABLE } from './node-shims.ts';
import { TextDecoder, TextEncoder } from './text.ts';

/** The subset of `Buffer` that learners use in step 08: converting between strings and UTF-8 bytes. */
class Bytes extends Uint8Array {
  override toString(encoding?: string): string {
    expectUtf8(encoding);
    return new TextDecoder('utf-8', { ignoreBOM: true }).decode(this);
  }

  equals(other: Uint8Array): boolean {
    return this.length === other.length && this.every((byte, i) => byte === other[i]);
  }
}

function expectUtf8(encoding: unknown = 'utf8'): void {
  if (!/^utf-?8$/i.test(String(encoding))) throw new Error(`the encoding ${String(encoding)} ${NOT_AVAILABLE}`);
}

function from(source: string | ArrayBuffer, encodingOrOffset?: string | number, length?: number): Bytes {
  if (typeof source !== 'string') return new Bytes(source, Number(encodingOrOffset ?? 0), length);
  expectUtf8(encodingOrOffset);
  return new Bytes(new TextEncoder().encode(source));
}

export const Buffer = {
  // Exposed so that the sandbox finds the class and freezes it with the other built-ins.
  prototype: Bytes.prototype,
  from,
  byteLength: (source: string): number => from(source).length,
  isBuffer: (value: unknown): boolean => value instanceof Bytes,
};

export function isUtf8(bytes: Uint8Array): boolean {
  return from(new Bytes(bytes).toString()).equals(bytes);
}
