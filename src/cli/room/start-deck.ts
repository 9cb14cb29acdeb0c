import { startInBackground } from '../../platform/process/background-command.ts';

export interface Deck {
  /** Resolves to undefined if the deck cannot be served. The reason has then been printed. */
  readonly url: Promise<string | undefined>;
  stop(): void;
}

/** Serves the slides from a process of their own, because compiling them would delay the room's acks. */
export function startDeck(): Deck {
  const child = startInBackground(['slides'], 'pipe');
  child.stderr!.pipe(process.stderr);
  const url = new Promise<string | undefined>((resolve) => {
    let printed = '';
    child.stdout!.on('data', (data: Buffer) => {
      const [, found] = /(http:\S+)\s/.exec((printed += data.toString())) ?? [];
      if (found !== undefined) resolve(found);
    });
    child.once('close', () => resolve(undefined));
  });
  return { url, stop: () => void child.kill('SIGKILL') };
}
