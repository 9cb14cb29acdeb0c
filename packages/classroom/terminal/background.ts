/** Work that has a process of its own, because compiling would delay the room's acks. */
import { startInBackground } from '../../../src/platform/process/background-command.ts';

export interface Deck {
  /** Resolves to undefined if the deck cannot be served. The reason has then been printed. */
  readonly url: Promise<string | undefined>;
  stop(): void;
}

export interface EditionBuild {
  /** Resolves to the reason, or to undefined once the browser edition is built. */
  readonly failure: Promise<string | undefined>;
  stop(): void;
}

export function startEditionBuild(): EditionBuild {
  const child = startInBackground(['web', 'build'], 'pipe');
  let errors = '';
  child.stdout!.resume();
  child.stderr!.on('data', (data: Buffer) => (errors += data.toString()));
  const failure = new Promise<string | undefined>((resolve) => {
    child.once('close', (code) => resolve(code === 0 ? undefined : errors.trim().split('\n')[0] || 'its build failed'));
  });
  return { failure, stop: () => void child.kill('SIGKILL') };
}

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
