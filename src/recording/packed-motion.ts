/**
 * Motion as typed arrays, for the trip from the recording process to the terminal. Copying tens of thousands of small
 * objects between processes would delay the first frame.
 */
import type { Flight, Frame, Motion, Recording } from './recording.ts';

const OUTCOMES = ['under way', 'news', 'known', 'taken', 'lost'] as const;
const LOSSES = [undefined, 'loss', 'cut', 'crash', 'queue', 'rejected'] as const;
const REPLIES = [undefined, false, true] as const;
const NONE = -1;

interface PackedMotion extends Omit<Motion, 'flights'> {
  readonly types: readonly string[];
  readonly flights: Int32Array;
}

export type Packed<R extends Recording> = Omit<R, 'frames'> & {
  readonly frames: readonly (Omit<Frame, 'motion'> & { readonly packed?: PackedMotion | undefined })[];
};

/** Keeps only the type of each message, and leaves out the frames that have been sent already. */
export function packRecording<R extends Recording>(recording: R, sentFrames = 0): Packed<R> {
  const frames = recording.frames
    .slice(sentFrames)
    .map(({ motion, ...frame }) => ({ ...frame, packed: motion && pack(motion) }));
  return { ...recording, frames };
}

/** A round's motion is unpacked when it is first read. */
export function unpackRecording<R extends Recording>(recording: Packed<R>, earlier: readonly Frame[] = []): R {
  const frames = recording.frames.map(({ packed, ...frame }): Frame => {
    if (packed === undefined) return frame;
    let motion: Motion | undefined;
    return {
      ...frame,
      get motion() {
        return (motion ??= unpack(packed));
      },
    };
  });
  return { ...recording, frames: [...earlier, ...frames] } as unknown as R;
}

function pack(motion: Motion): PackedMotion {
  const types = new Map<string, number>();
  const numbers: number[] = [];
  for (const { from, to, message, value, probe, depart, arrive, outcome, loss, news, saysNews } of motion.flights) {
    if (!types.has(message.type)) types.set(message.type, types.size);
    numbers.push(from, to, types.get(message.type)!, value, depart, arrive);
    numbers.push(OUTCOMES.indexOf(outcome), LOSSES.indexOf(loss), REPLIES.indexOf(saysNews), probe?.origin ?? NONE);
    if (probe !== undefined) numbers.push(probe.seq, probe.target ?? NONE);
    numbers.push(news.length);
    for (const { about, belief } of news) numbers.push(about, belief);
  }
  return { ...motion, types: [...types.keys()], flights: Int32Array.from(numbers) };
}

function unpack({ types, flights: numbers, ...motion }: PackedMotion): Motion {
  const messages = types.map((type) => ({ type }));
  const flights: Flight[] = [];
  let index = 0;
  const next = (): number => numbers[index++]!;
  const nextProbe = (): Flight['probe'] => {
    const origin = next();
    if (origin === NONE) return undefined;
    const [seq, target] = [next(), next()];
    return { origin, seq, target: target === NONE ? undefined : target };
  };
  const nextNews = (): Flight['news'] => {
    const news: Flight['news'] = [];
    for (let left = next(); left > 0; left--) news.push({ about: next(), belief: next() });
    return news;
  };
  while (index < numbers.length) {
    flights.push({
      from: next(),
      to: next(),
      message: messages[next()]!,
      value: next(),
      depart: next(),
      arrive: next(),
      outcome: OUTCOMES[next()]!,
      loss: LOSSES[next()],
      saysNews: REPLIES[next()],
      probe: nextProbe(),
      news: nextNews(),
    });
  }
  return { ...motion, flights };
}
