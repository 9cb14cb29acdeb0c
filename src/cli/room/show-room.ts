import { builtEdition } from '../../classroom/browser/edition.ts';
import type { ActName } from '../../classroom/live/acts/acts.ts';
import type { Room } from '../../classroom/live/open-room.ts';
import type { View } from '../../classroom/live/projector-view.ts';
import { printableName } from '../../terminal/printable.ts';
import { tellLostHost } from '../../wire/own-addresses.ts';
import { keysLine, untilQuit } from './until-quit.ts';

const ACTS: Readonly<Record<string, ActName | undefined>> = {
  r: 'rumor',
  l: 'lid',
  c: 'cut',
  x: 'loss',
  escape: undefined,
};
const STEPS: Readonly<Record<string, 1 | -1>> = { right: 1, down: 1, left: -1, up: -1 };
const KEYS =
  'r rumor   l close a lid   c partition   x loss (press once to ask, again to start)   ' +
  'esc stop   arrows select   h hide   q quit';
const EVERY = 1_000;

/** Tells in lines what the wall shows, each when it changes, and takes the same keys. Ends when somebody quits. */
export async function showRoom({ projector, page, boardPage, advice }: Room, host = ''): Promise<void> {
  let { join } = projector.view();
  say(`Open this on the projector: ${page}`);
  if (join !== undefined) say(`Join with: ${join}`);
  say(`Your private progress board: ${boardPage}`);
  const setup = builtEdition() === undefined ? ' (run node rumor web build first)' : '';
  say(`Browser edition${setup}: ${projector.view().workshop ?? new URL('/workshop', page).href}`);
  let told = new Set(advice());
  told.forEach(say);
  say(keysLine(KEYS));
  const tell = (): void => {
    const view = projector.view();
    if (view.join !== join) say(`This machine's address has changed. Join with: ${(join = view.join)}`);
    const now = [...linesOf(view), advice(), tellLostHost(host) ?? []].flat();
    for (const line of now) if (!told.has(line)) say(line);
    told = new Set(now);
  };
  const timer = setInterval(tell, EVERY);
  await untilQuit((key) => {
    if (Object.hasOwn(ACTS, key)) projector.act(ACTS[key]);
    if (Object.hasOwn(STEPS, key)) projector.moveSelection(STEPS[key]!);
    if (key === 'h') projector.toggleName();
    tell();
  });
  clearInterval(timer);
}

/** What is so: a line each for what is asked, who is chosen, who is believed what, and how far a rumor is. */
function linesOf(view: View): string[] {
  const { dots, say: sentence, act, asked = [], guesses = [], right, curve, chosen, hint, note } = view;
  const named = (isMeant: (dot: View['dots'][number]) => boolean, before: string): string[] => {
    const names = dots.filter(isMeant).map(({ name }) => name);
    return names.length === 0 ? [] : [before + names.join(', ')];
  };
  const beliefs = [
    `${dots.filter(({ belief }) => belief === 'alive').length} alive`,
    ...named(({ belief }) => belief === 'suspect', 'suspected: '),
    ...named(({ belief }) => belief === 'dead', 'declared dead: '),
    ...named(({ help }) => help === true, 'needs help: '),
  ];
  const answers = guesses.map(([answer, count], i) => `${answer}: ${count}${i === right ? ' (correct)' : ''}`);
  const last = curve?.times.at(-1);
  return [
    ...(note === '' ? [] : [note]),
    ...(hint === undefined ? [] : [hint]),
    ...(act === undefined ? [] : [sentence]),
    ...(right === undefined && guesses.every(([, count]) => count === 0) ? [] : [[asked, answers].flat().join('   ')]),
    ...named(({ id }) => id === chosen, 'selected: '),
    beliefs.join('; '),
    ...(curve === undefined || last === undefined
      ? []
      : [`${curve.times.length} of ${curve.of} have heard the rumor, the last after ${last.toFixed(1)} s`]),
  ];
}

/** Names are those of strangers. */
function say(line: string): void {
  process.stdout.write(`${printableName(line)}\n`);
}
