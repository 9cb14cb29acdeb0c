import type { ActName } from '../room/acts/acts.ts';
import type { Room } from '../room/open-room.ts';
import { ACT_KEYS, HIDE_KEY } from '../room/projector-keys.ts';
import type { View } from '../room/projector-view.ts';
import { displayOf } from '../../../src/terminal/display.ts';
import { printableName } from '../../../src/platform/text/printable.ts';
import { tellLostHost } from '../../../src/wire/own-addresses.ts';
import { keysLine, untilQuit } from './until-quit.ts';

const ACTS = new Map<string, ActName | undefined>([
  ...Object.entries(ACT_KEYS).map(([act, [key]]) => [key, act as ActName] as const),
  ['escape', undefined],
]);
const STEPS: Readonly<Record<string, 1 | -1>> = { right: 1, down: 1, left: -1, up: -1 };
const PRESSES: Readonly<Record<string, 1 | -1>> = { right: 1, pagedown: 1, space: 1, left: -1, pageup: -1 };
const KEYS = 'a other addresses and keys   q quit, and print the summary';
const ACT_LABELS = Object.values(ACT_KEYS).map(([key, label]) => `${key} ${label.toLowerCase()}`);
const DEMONSTRATION_KEYS =
  `${ACT_LABELS.join('   ')} (press once to ask, again to start)   ` +
  `left/right replay   esc stop   up/down select   ${HIDE_KEY} hide`;
const REFRESH_MS = 1_000;

const BUILDING = 'Building the browser edition for learners without Node.js. The slide offers it once it is ready.';
const REBUILDING = 'The workshop has changed since the browser edition was built, so it is being built again.';

export interface ShowOptions {
  /** Says whether the class is new. */
  readonly announcement: string;
  readonly deckUrl: Promise<string | undefined>;
  /** Undefined unless the browser edition is being built. */
  readonly buildFailure: Promise<string | undefined> | undefined;
  /** The address that the instructor has asked for. */
  readonly host: string | undefined;
}

/** Mirrors the projector view as text in the terminal, with the same keys, until the instructor quits. */
export async function showRoom(room: Room, options: ShowOptions): Promise<void> {
  const { announcement, deckUrl, buildFailure, host = '' } = options;
  const { projector, advice } = room;
  const hasKeys = displayOf({ plain: false }).keys;
  let { join } = projector.view();
  let isOpen = true;
  print(announcement);
  // Through a pipe, the key that lists them does not work.
  if (!hasKeys) addressesOf(room, true).forEach(print);
  let printed = new Set(advice());
  printed.forEach(print);
  if (buildFailure !== undefined) print(room.hasEdition() ? REBUILDING : BUILDING);
  void buildFailure?.then((reason) => {
    if (isOpen) describeBuild(reason, room.hasEdition()).forEach(print);
  });
  void deckUrl.then((url) => {
    if (url !== undefined) print(`Open the slides: ${url}  (press S there for your notes)`);
    else if (hasKeys) addressesOf(room).forEach(print);
  });
  const printChanges = (): void => {
    const view = projector.view();
    if (view.join !== join) print(`This machine's address has changed. Join with: ${(join = view.join)}`);
    const now = [...linesOf(view), advice(), tellLostHost(host) ?? []].flat();
    for (const line of now) if (!printed.has(line)) print(line);
    printed = new Set(now);
  };
  const timer = setInterval(printChanges, REFRESH_MS);
  const quit = untilQuit((key) => {
    if (ACTS.has(key)) projector.act(ACTS.get(key));
    if (Object.hasOwn(PRESSES, key) && projector.view().act !== undefined) projector.press(PRESSES[key]!);
    else if (Object.hasOwn(STEPS, key)) projector.moveSelection(STEPS[key]!);
    if (key === 'a') [...addressesOf(room), DEMONSTRATION_KEYS].forEach(print);
    if (key === HIDE_KEY) projector.toggleName();
    printChanges();
  });
  // Only now does a signal end the class, instead of killing the process.
  print(keysLine(KEYS));
  await quit;
  isOpen = false;
  clearInterval(timer);
  const { text, file } = room.summarize();
  if (text === '') return;
  const whereKept = file === undefined ? 'This summary could not be saved, so copy it from here.' : `Saved as ${file}`;
  ['', ...text.split('\n'), '', whereKept].forEach(print);
}

function describeBuild(failure: string | undefined, hasEdition: boolean): string[] {
  if (failure === undefined) return ['The browser edition is ready.'];
  if (hasEdition) return [`Learners get the earlier build of the browser edition: ${failure}`];
  return [
    `There is no browser edition, so learners without Node.js can only vote: ${failure}`,
    'To add it while the room is open, run node rumor web build, or copy a built workshop.html into dist.',
  ];
}

/** A script gets a link to the browser edition that needs no code. */
function addressesOf({ projector, page, boardPage, hasEdition }: Room, isForScript = false): string[] {
  const { join, browser, workshop = new URL('/workshop', page).href } = projector.view();
  const setup = hasEdition() ? '' : ' (not built yet)';
  return [
    `Without the slides, open this on the projector: ${page}`,
    ...(join === undefined ? [] : [`Join with: ${join}`]),
    `Your private progress board: ${boardPage}`,
    `Browser edition${setup}: ${isForScript || browser === undefined ? workshop : `http://${browser}`}`,
  ];
}

/** The current state as text: the caption, the poll, the selected node and membership. */
function linesOf(view: View): string[] {
  const { dots, say: sentence, act, poll, part, chosen, hint, note } = view;
  const named = (matches: (dot: View['dots'][number]) => boolean, prefix: string): string[] => {
    const names = dots.filter(matches).map(({ name }) => name);
    return names.length === 0 ? [] : [prefix + names.join(', ')];
  };
  const beliefs = [
    `${dots.filter(({ belief }) => belief === 'alive').length} alive`,
    ...named(({ belief }) => belief === 'suspect', 'suspected: '),
    ...named(({ belief }) => belief === 'dead', 'declared dead: '),
    ...named(({ help }) => help === true, 'needs help: '),
  ];
  const answers = poll?.answers.map((each, i) => `${each}: ${poll.counts[i]}${i === poll.right ? ' (correct)' : ''}`);
  const hasResult = poll?.right !== undefined || poll?.counts.some((count) => count > 0) === true;
  return [
    ...(note === '' ? [] : [note]),
    ...(hint === undefined ? [] : [hint]),
    ...(act === undefined ? [] : [sentence]),
    ...(act !== undefined && hasResult ? [answers!.join('   ')] : []),
    ...named(({ id }) => id === chosen, 'selected: '),
    beliefs.join('; '),
    ...(part === undefined ? [] : [part]),
  ];
}

/** Sanitizes the line, because participants' names are untrusted. */
function print(line: string): void {
  process.stdout.write(`${printableName(line)}\n`);
}
