/**
 * Step 04 replies to each update in a push with a message of its own, which is most of the traffic when many members
 * join at once. This sends those replies together, as lines of JSON.
 *
 * A sender asks for that by ending its push with a newline. Members that don't batch read it as whitespace, and since
 * they never ask, they are never sent a batch.
 */
import type { NodeId } from '../gossip/types.ts';
import { MAX_LOCAL_PAYLOAD_BYTES } from '../datagram/codec.ts';
import { type WiredWorld } from './world.ts';

const NEWLINE = 0x0a;
/** The ASCII record separator, which cannot start a JSON text. */
const BATCH_MARKER = 0x1e;

export function withBatchedReplies(world: WiredWorld): WiredWorld {
  let open: { readonly to: NodeId; readonly replies: Uint8Array[] } | undefined;

  const collectReplies = (to: NodeId, handle: () => void): void => {
    const replies: Uint8Array[] = [];
    open = { to, replies };
    try {
      handle();
    } finally {
      open = undefined;
    }
    for (const batch of joinLines(replies)) world.send(to, batch);
  };

  return {
    ...world,
    send(to, bytes) {
      if (open?.to === to && bytes.length < MAX_LOCAL_PAYLOAD_BYTES && !bytes.includes(NEWLINE))
        open.replies.push(bytes);
      else if (Buffer.from(bytes).includes('"type":"push"')) world.send(to, Buffer.concat([bytes, Buffer.of(NEWLINE)]));
      else world.send(to, bytes);
    },
    listen(listener) {
      world.listen((from, bytes) => {
        if (bytes[0] === BATCH_MARKER && bytes.length <= MAX_LOCAL_PAYLOAD_BYTES) {
          for (const line of splitLines(bytes.subarray(1))) listener(from, line);
        } else if (bytes.at(-1) === NEWLINE) {
          collectReplies(from, () => listener(from, bytes));
        } else {
          listener(from, bytes);
        }
      });
    },
  };
}

/** Each batch fits one datagram. */
function joinLines(lines: readonly Uint8Array[]): Uint8Array[] {
  const batches: Uint8Array[][] = [];
  let free = 0;
  for (const line of lines) {
    if (line.length < free) {
      batches.at(-1)!.push(Buffer.of(NEWLINE), line);
    } else {
      batches.push([Buffer.of(BATCH_MARKER), line]);
      free = MAX_LOCAL_PAYLOAD_BYTES;
    }
    free -= line.length + 1;
  }
  return batches.map((parts) => Buffer.concat(parts));
}

function splitLines(bytes: Uint8Array): Uint8Array[] {
  const lines = Buffer.from(bytes).toString('latin1').split('\n');
  return lines.map((line) => new Uint8Array(Buffer.from(line, 'latin1')));
}
