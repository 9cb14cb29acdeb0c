import { GossipSim, MOVED, USED } from '../element/gossip-sim.ts';
import type { Playhead, RunState } from '../../../canvas/runs.ts';
import type { Action, PlaygroundState } from '../../../canvas/playground.ts';
import { playgrounds } from './playgrounds.ts';
import type { RemoteCommand } from './speaker-remote.ts';
import type { Path } from '../../deck/slide-format.ts';
import { addressOf } from './path-links.ts';

/** What the windows of one deck tell each other. */
type Word =
  /** A preview that was reloaded is still the same window, so it has to say that it is new. */
  | { readonly rumor: 'hello'; readonly isNew?: true; readonly path: Path }
  /** The projector shows another timetable. */
  | { readonly rumor: 'path'; readonly path: Path }
  /** What has been done where you are? */
  | { readonly rumor: 'ask' }
  /** A new class has begun. A reloaded projector does not know which runs the previous one has played. */
  | { readonly rumor: 'rewind' }
  | ({ readonly rumor: 'done' } & Done)
  | { readonly rumor: 'run'; readonly picture: number; readonly state: RunState }
  | { readonly rumor: 'head'; readonly picture: number; readonly head: Playhead }
  /** Actions go only to the projector, and states come only from it. */
  | { readonly rumor: 'action'; readonly playground: number; readonly action: Action }
  | { readonly rumor: 'cluster'; readonly playground: number; readonly state: PlaygroundState }
  | { readonly rumor: 'remote'; readonly command: RemoteCommand }
  | { readonly rumor: 'clock'; readonly clock: number; readonly state: unknown };

/** All runs that somebody has used, by their picture, and all clocks. */
interface Done {
  readonly runs: readonly (readonly [picture: number, state: RunState])[];
  readonly clocks: readonly unknown[];
}

/** Something else that the windows have in common, by its number. */
export interface Shared {
  readonly state: unknown;
  adopt(state: never): void;
  /** Is `state`, which another window has kept, what holds? */
  givesWayTo(state: never): boolean;
}

/** A window that was reloaded has forgotten who listened, so the others say hello again and again. */
const HELLO_AGAIN = 2000;

/**
 * One run, two windows, whichever is used: the wall, and what the speaker has before them.
 *
 * The wall keeps the time. A speaker's window, which is a frame in a window that the wall has opened,
 * says what was done in it, and shows what the wall says. They talk by messages and not by a channel,
 * for two pages from the disk have no origin in common.
 */
export class Windows {
  /** Called in the projector's window for what a person did in the speaker view. */
  onRemote: (command: RemoteCommand) => void = () => {};
  /** Where the wall is, seen from a speaker's window. */
  readonly #wall: Window | undefined;
  readonly #listeners = new Set<Window>();
  readonly #clocks: Shared[] = [];
  readonly #path: Path;
  #hasStartedOver = false;

  constructor(speakers: boolean, path: Path) {
    this.#path = path;
    this.#wall = speakers ? ((parent.opener as Window | null) ?? undefined) : undefined;
  }

  /** Begins to talk. Pictures and clocks that come later take no part. */
  join(clocks: readonly Shared[]): void {
    this.#clocks.push(...clocks);
    addEventListener('message', ({ data, source, origin }: MessageEvent<Word | undefined>) => {
      if (isOurs(origin) && source !== null && data?.rumor !== undefined) this.#hear(data, source as Window);
    });
    document.addEventListener(USED, ({ target }) => this.#tellRun(target as GossipSim));
    document.addEventListener(MOVED, ({ target }) => {
      const sim = target as GossipSim;
      this.#tell({ rumor: 'head', picture: pictures().indexOf(sim), head: { position: sim.position, playing: sim.playing } });
    });
    for (const [playground, element] of playgrounds().entries()) {
      if (this.#wall === undefined) element.onChange = (state) => this.#tell({ rumor: 'cluster', playground, state });
      else element.forward = (action) => this.#tell({ rumor: 'action', playground, action });
    }
    if (this.#wall === undefined) return;
    for (const sim of pictures()) sim.led = true;
    this.#tell({ rumor: 'hello', isNew: true, path: this.#path });
    setInterval(() => this.#tell({ rumor: 'hello', path: this.#path }), HELLO_AGAIN);
  }

  /** A clock was started or stopped by hand. */
  tellClock(shared: Shared): void {
    this.#tell({ rumor: 'clock', clock: this.#clocks.indexOf(shared), state: shared.state });
  }

  /** From now on, whatever the speaker view has kept across a reload is out of date. */
  startOver(): void {
    this.#hasStartedOver = true;
    this.#tell({ rumor: 'rewind' });
  }

  tellProjector(command: RemoteCommand): void {
    this.#tell({ rumor: 'remote', command });
  }

  #hear(word: Word, from: Window): void {
    switch (word.rumor) {
      case 'hello':
        if (word.path !== this.#path) return post(from, { rumor: 'path', path: this.#path });
        if (word.isNew) this.#listeners.delete(from);
        return this.#welcome(from);
      case 'path':
        return location.replace(addressOf(word.path));
      case 'ask':
        return this.#tell({ rumor: 'done', ...this.#done() });
      case 'done':
        if (this.#hasStartedOver) post(from, { rumor: 'rewind' });
        else this.#takeBack(word);
        return this.#tellAll(from);
      case 'rewind':
        for (const sim of pictures()) sim.restoreBeat(-1);
        return;
      case 'run':
        pictures()[word.picture]?.adopt(word.state);
        return this.#passOn(word);
      case 'head':
        return pictures()[word.picture]?.follow(word.head);
      case 'action':
        return playgrounds()[word.playground]?.act(word.action);
      case 'cluster':
        return playgrounds()[word.playground]?.view.show(word.state);
      case 'remote':
        return this.onRemote(word.command);
      case 'clock':
        this.#clocks[word.clock]?.adopt(word.state as never);
        return this.#passOn(word);
    }
  }

  /** Somebody new is asked first what it knows: a wall that was reloaded has forgotten all. */
  #welcome(window: Window): void {
    if (this.#wall !== undefined || this.#listeners.has(window)) return;
    this.#listeners.add(window);
    post(window, { rumor: 'ask' });
  }

  #done(): Done {
    const runs = pictures().flatMap(({ state }, picture) => (state?.touched === true ? [[picture, state] as const] : []));
    return { runs, clocks: this.#clocks.map(({ state }) => state) };
  }

  /** What nobody has used here since, is again what it was. */
  #takeBack({ runs, clocks }: Done): void {
    const sims = pictures();
    for (const [picture, state] of runs) if (sims[picture]?.state?.touched === false) sims[picture].adopt(state);
    this.#clocks.forEach((clock, i) => {
      if (clock.givesWayTo(clocks[i] as never)) clock.adopt(clocks[i] as never);
    });
  }

  #tellAll(window: Window): void {
    const { runs, clocks } = this.#done();
    for (const [picture, state] of runs) post(window, { rumor: 'run', picture, state });
    playgrounds().forEach(({ state }, playground) => post(window, { rumor: 'cluster', playground, state }));
    clocks.forEach((state, clock) => post(window, { rumor: 'clock', clock, state }));
  }

  #tellRun(sim: GossipSim): void {
    const { state } = sim;
    if (state !== undefined) this.#tell({ rumor: 'run', picture: pictures().indexOf(sim), state });
  }

  /**
   * The wall tells everybody what it was told, and also who has said it: what the wall said meanwhile,
   * that it still plays for example, may have arrived there last.
   */
  #passOn(word: Word): void {
    if (this.#wall === undefined) this.#tell(word);
  }

  #tell(word: Word): void {
    for (const window of this.#wall === undefined ? this.#listeners : [this.#wall]) {
      if (window.closed) this.#listeners.delete(window);
      else post(window, word);
    }
  }
}

function pictures(): GossipSim[] {
  return [...document.querySelectorAll<GossipSim>('gossip-sim')];
}

function post(to: Window, word: Word): void {
  to.postMessage(word, '*');
}

/** A page from the disk has no origin to compare. */
function isOurs(origin: string): boolean {
  return origin === location.origin || location.protocol === 'file:';
}
