import type { NodeId } from '../../gossip/types.ts';
import { machineClock } from '../../wire/transport.ts';
import type { Cast, Now, Scene } from './acts/act.ts';
import { ACTS, type ActName } from './acts/acts.ts';
import { closeLid, type Played } from './simulated-class.ts';
import { badgeOf, WALL_NAME } from './badge.ts';
import { Dots } from './dots.ts';
import type { Heard } from './guest.ts';
import { FAULT_BEGINS, FAULT_LASTS, NOTICE, parts, RUMOR, type Notice } from './notice.ts';
import { openGuest, type OpenGuest, type OpenGuestSetup } from './open-guest.ts';
import type { View } from './view.ts';
import type { Hop } from './view-parts.ts';

const IDLE = 'Each dot is one of you. The projector is a node too, so it shows only what it learns through gossip.';
const CHOOSE_FIRST = 'Select a node first: click it or use the arrow keys.';
const BUSY = 'This machine is overloaded, so live nodes may appear dead.';
/** In milliseconds. */
const HINT_LASTS = 4_000;
const LETTERS = ['a', 'b', 'c'] as const;

export interface Wall {
  readonly guest: OpenGuest;
  view(): View;
  /** Asks what everybody guesses; the second time the act begins. Without a name, it is over. */
  act(name: ActName | undefined): void;
  /** Chooses a dot for the keys, or none; with a step, the one beside it. */
  choose(id: NodeId | undefined): void;
  step(by: 1 | -1): void;
  /** Shows no name at the chosen dot, or its name again. */
  hide(): void;
  /** Says that this machine is too busy for what is believed here. */
  tellBusy(): void;
}

export interface WallSetup extends Omit<OpenGuestSetup, 'badge' | 'onNotice' | 'onHeard'> {
  /** Those who are only played. They may still come. */
  readonly played: readonly Played[];
  /** Asked anew each time: this machine may move to another network. */
  readonly places: () => Pick<View, 'join' | 'phone' | 'workshop'>;
  readonly totals?: () => View['totals'];
}

/** An act from its question on. */
interface Playing {
  readonly act: ActName;
  readonly question: number;
  readonly begun?: {
    readonly at: number;
    readonly guesses: View['guesses'];
    readonly look: (scene: Scene) => Now;
  };
}

/** The instructor's member: it sees what every member sees, and what it writes concerns all. */
export function openWall({ played, places, totals = () => [], clock = machineClock, ...setup }: WallSetup): Wall {
  const born = Date.now();
  let written = born;
  // Badges may still hold a guess from before this program was started again.
  let asked = Math.floor(born / 1_000) % 100_000;
  let on: Playing | undefined;
  let rumor = { version: 0, at: 0, heard: new Map<NodeId, number>() };
  let hops: Hop[] = [];
  let cut: { readonly cut: NodeId } | undefined;
  let hinted = -Infinity;
  let isBusy = false;

  const onHeard = (from: NodeId, { version, ago, via }: Heard): void => {
    if (rumor.version !== version || rumor.heard.has(from)) return;
    rumor.heard.set(from, Math.max(0, clock.now() - rumor.at - ago) / 1_000);
    if (via !== undefined) hops.push({ from: via === setup.id ? 'projector' : via, to: from });
  };
  const guest = openGuest({ ...setup, clock, badge: { name: WALL_NAME }, onHeard });
  const { node, id: self } = guest;
  const dots = new Dots(node);
  const tell = (notice: Notice): void =>
    node.write({ key: NOTICE, value: JSON.stringify(notice), version: ++written, writer: self });

  const guessesOn = ({ act, question }: Playing): View['guesses'] => {
    const given = dots.at(clock.now()).map(({ id }) => badgeOf(id, (key) => node.read(key))?.guess);
    return ACTS[act].answers.map((answer, i) => [
      answer,
      given.filter((each) => each === `${question}${LETTERS[i]}`).length,
    ]);
  };
  /** The line of a cut is there for as long as the cut lasts, whichever act is on. */
  const drawCut = (next: typeof cut): void => {
    clock.after(FAULT_BEGINS, () => (cut = next));
    clock.after(FAULT_BEGINS + FAULT_LASTS, () => void (cut === next && (cut = undefined)));
  };
  /** Otherwise a node that restarts after an edit would find the old notice and replay the fault. */
  const withdrawAfterFault = (version: number): void => {
    clock.after(FAULT_BEGINS + FAULT_LASTS, () => {
      if (written === version) tell({});
    });
  };

  const anyOf = (here: View['dots']): NodeId | undefined => {
    const living = here.filter(({ id, belief }) => belief === 'alive' && played.some((each) => each.id === id));
    return living[guest.world.random.int(Math.max(1, living.length))]?.id;
  };
  const begin = (playing: Playing): Playing => {
    const { act } = playing;
    const at = clock.now();
    const here = dots.at(at);
    const ids = here.map(({ id }) => id);
    const fault = ACTS[act].fault?.(ids);
    if (fault !== undefined && 'cut' in fault) drawCut(fault);
    const cast: Cast = {
      dots: here,
      beyond: ids.filter((id) => parts(fault, id, self)),
      closed: act === 'lid' ? closeLid(played, dots.chosen ?? anyOf(here)) : undefined,
    };
    tell(fault === undefined ? {} : { fault });
    if (fault !== undefined) withdrawAfterFault(written);
    if (act === 'rumor') {
      rumor = { version: ++written, at, heard: new Map() };
      hops = [];
      node.write({ key: RUMOR, value: 'psst', version: rumor.version, writer: self });
    }
    return { ...playing, begun: { at, guesses: guessesOn(playing), look: ACTS[act].begin(cast) } };
  };
  const now = (at: number, here: View['dots']): Now => {
    if (on === undefined) return { say: IDLE };
    if (on.begun === undefined) return { say: ACTS[on.act].question };
    return on.begun.look({ at: at - on.begun.at, dots: here, heard: rumor.heard });
  };
  return {
    guest,
    view() {
      const at = clock.now();
      const here = dots.at(at, on?.begun?.at);
      return {
        ...{ ...places(), ...now(at, here), dots: here, cut: cut?.cut, chosen: dots.chosen, act: on?.act },
        hops: on?.act === 'rumor' && on.begun !== undefined ? [...hops] : undefined,
        totals: totals(),
        asked: on?.begun && ACTS[on.act].question.split('. ').at(-1),
        guesses: on && (on.begun?.guesses ?? guessesOn(on)),
        hint: at < hinted + HINT_LASTS ? CHOOSE_FIRST : undefined,
        note: `${played.length > 0 ? `Rehearsal: ${played.length} simulated nodes. ` : ''}${isBusy ? BUSY : ''}`.trim(),
      };
    },
    act(name) {
      if (name === undefined) {
        on = undefined;
        return tell({});
      }
      if (on?.act === name && on.begun === undefined) return void (on = begin(on));
      on = { act: name, question: ++asked };
      tell({ question: { number: asked, text: ACTS[name].question, answers: ACTS[name].answers } });
    },
    choose(id) {
      dots.choose(id);
      hinted = -Infinity;
    },
    step(by) {
      dots.step(by, dots.at(clock.now(), on?.begun?.at));
      hinted = -Infinity;
    },
    tellBusy: () => void (isBusy = true),
    hide: () => void (hinted = dots.hide() ? -Infinity : clock.now()),
  };
}
