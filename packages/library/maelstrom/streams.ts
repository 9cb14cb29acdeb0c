import type { Readable, Writable } from 'node:stream';

// Maelstrom passes messages on the standard streams, as one line of JSON each.

/** What a line holds, whoever wrote it: nothing in it can be trusted. */
export interface Envelope {
  readonly src: string;
  readonly dest: string;
  readonly body: { readonly type: string } & Readonly<Record<string, unknown>>;
}

/** A line without an end must not be kept for ever. Characters. */
const LONGEST_LINE = 1 << 20;

/** Reads lines, and hands over those that hold an envelope. `unread` is called with each other one. */
export function readEnvelopes(input: Readable, take: (envelope: Envelope) => void, unread: (line: string) => void = () => {}): void {
  let rest = '';
  let skipping = false;
  input.setEncoding('utf8');
  input.on('data', (piece: string) => {
    const lines = (rest + piece).split('\n');
    rest = lines.pop()!;
    for (const line of lines) {
      const envelope = skipping ? undefined : envelopeIn(line);
      skipping = false;
      if (envelope !== undefined) take(envelope);
      else if (line.trim() !== '') unread(line);
    }
    if (rest.length > LONGEST_LINE) [rest, skipping] = ['', true];
  });
}

function envelopeIn(line: string): Envelope | undefined {
  try {
    const { src, dest, body } = JSON.parse(line.replace(/^\uFEFF/, '')) as Partial<Envelope>;
    return typeof src === 'string' && typeof dest === 'string' && typeof body?.type === 'string' ? { src, dest, body } : undefined;
  } catch {
    return undefined;
  }
}

export function writeEnvelope(output: Writable, envelope: Envelope): void {
  output.write(`${JSON.stringify(envelope)}\n`);
}
