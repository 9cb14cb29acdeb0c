/** Shows the screen of the tour that the address names, so that reloads, links and Back all work. */
import { decisions, markdown } from 'generated:tour';
import { button, el, setText } from '../../src/canvas/draw/controls.ts';
import { judgeGuess } from '../../src/canvas/model/tour-clip.ts';
import { findScreen, parseTour, settingsOf, writesOn, type Screen } from '../../src/canvas/model/tour.ts';
import type { Verdict } from '../../src/course/claims/decision.ts';
import { byId } from '../page/dom.ts';
import { currentRoute, linkToTask, linkToTour } from '../page/route.ts';
import { TourFigure } from './figure.ts';
import { runFor, trialsOf } from './runs.ts';

const SCREENS = parseTour(markdown, decisions);
/** A clicker sends Page Up and Page Down, or arrows. */
const KEYS: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  PageDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
  PageUp: -1,
};

/** One showing of a screen. Work that finishes late applies only if `shown` is still the same object. */
interface Showing {
  readonly screen: Screen;
  readonly choice: string | undefined;
  /** The value of the slider, if there is one. */
  readonly value: string | undefined;
  status: 'loading' | 'loaded' | 'failed';
  /** Next has been pressed once, to get to the result. */
  isHurried?: boolean;
  /** The node on which the reader has made the first of two writes. */
  firstWriter?: number;
}

const figures = [new TourFigure(), new TourFigure()];
const menu = byId<HTMLDetailsElement>('tour-menu');
const slider = byId<HTMLInputElement>('tour-slider');
const crashButton = button('Crash a node that has heard', () => figures[0]!.crash());
const choices = new Map<Screen, string | undefined>();
let shown: Showing | undefined;

export function setUpTour(): void {
  byId('tour-back').onclick = () => (currentScreen() === SCREENS[0] ? location.assign('#home') : move(-1));
  byId('tour-next').onclick = () => (isLast(currentScreen()) ? location.assign(linkToTask(1)) : goOn());
  byId('tour-replay').onclick = replay;
  slider.oninput = choose;
  addEventListener('click', ({ target }) => {
    if (!(target as Element).closest('summary')) menu.open = false;
  });
  addEventListener('keydown', (event) => {
    const { key, target, altKey, ctrlKey, metaKey } = event;
    if (shown === undefined || altKey || ctrlKey || metaKey || byId<HTMLDialogElement>('dialog').open) return;
    if (key === 'Escape' && menu.open) {
      menu.open = false;
      menu.querySelector('summary')!.focus();
    }
    if (key === 'Enter' && target === slider) {
      event.preventDefault();
      return goOn();
    }
    if (KEYS[key] === undefined) return;
    event.preventDefault();
    if (target === slider && movesSlider(event)) {
      slider.stepUp(KEYS[key]);
      return choose();
    }
    if (menu.open) return moveInMenu(KEYS[key]);
    byId('tour-next').focus({ preventScroll: true });
    if (KEYS[key] > 0) goOn();
    else move(-1);
  });
}

function choose(): void {
  const { screen } = shown!;
  location.replace(linkTo(screen, screen.options[slider.valueAsNumber]!.value));
}

/** A clicker must get past a slider, so only Left and Right move it, and only until it is at its end. */
function movesSlider({ key, repeat }: KeyboardEvent): boolean {
  const end = KEYS[key]! > 0 ? slider.max : '0';
  return (key === 'ArrowLeft' || key === 'ArrowRight') && (repeat || slider.value !== end);
}

function moveInMenu(by: number): void {
  const items = [...menu.querySelectorAll<HTMLElement>('summary, a')];
  items.at((items.indexOf(document.activeElement as HTMLElement) + by) % items.length)!.focus();
}

/** The first press answers a skipped question or finishes a running picture, so that no reader misses a result. */
function goOn(): void {
  // The address changes at once, but its event comes later.
  showScreen(currentScreen());
  if (figures[0]!.awaitsAttack) return figures[0]!.attack();
  if (shown?.firstWriter !== undefined) return write(shown.firstWriter === 0 ? 1 : 0);
  if (shown !== undefined && awaitsWrites(shown)) return startWrites(shown.screen.options[0]!.value);
  const decision = shown?.screen.decision;
  if (
    decision &&
    shown!.value !== decision.answer &&
    trialsOf(decision).trials.verdict(decision.answer) === undefined
  ) {
    return location.replace(linkTo(shown!.screen, decision.answer));
  }
  const { state } = byId('tour').dataset;
  if (shown === undefined || shown.screen.guesses.length > 0 || state === 'ended' || state === 'failed') return move(1);
  // A slow download or phone must not hold the reader up.
  if (shown.isHurried && !figures[0]!.isPlaying) return move(1);
  shown.isHurried = true;
  for (const figure of figures) figure.finish();
}

function awaitsWrites({ screen, choice, firstWriter }: Showing): boolean {
  return screen.attributes.tap === 'write' && (choice === undefined || firstWriter !== undefined);
}

function write(node: number): void {
  const { firstWriter } = shown!;
  if (firstWriter !== undefined) {
    if (node !== firstWriter) startWrites(writesOn(firstWriter, node));
    return;
  }
  shown!.firstWriter = node;
  figures[0]!.showFirstWrite(node);
  labelWriters();
}

/** The reader may choose the same writes twice, which does not change the address. */
function startWrites(value: string): void {
  const { screen } = shown!;
  choices.set(screen, value);
  location.replace(linkTo(screen, value));
  void play({ screen, choice: value, value, status: 'loading' });
}

function labelWriters(): void {
  const { screen, firstWriter } = shown!;
  if (screen.attributes.tap !== 'write') return;
  for (const [node, control] of [...byId('tour-guesses').children].entries()) {
    control.textContent = `${firstWriter === undefined || node === firstWriter ? 'Pizza' : 'Sushi'} on ${node}`;
    control.ariaPressed = node === firstWriter ? 'true' : null;
  }
}

function replay(): void {
  const { screen, choice, value } = shown!;
  if (screen.attributes.tap === 'crash' || awaitsWrites(shown!))
    void play({ screen, choice, value, status: 'loading' });
  else figures[0]!.replay();
}

export function currentScreen(): Screen | undefined {
  const { page, screen } = currentRoute();
  return screen === undefined ? undefined : findScreen(SCREENS, Number(page), screen);
}

export function isLast(screen: Screen | undefined): boolean {
  return screen === SCREENS.at(-1);
}

export function linkTo({ chapter, name }: Screen, choice?: string): string {
  return linkToTour(chapter.step, name) + (choice === undefined ? '' : `&choice=${encodeURIComponent(choice)}`);
}

function move(by: number, choice?: string): void {
  const screen = currentScreen();
  const next = screen && SCREENS[SCREENS.indexOf(screen) + by];
  if (next !== undefined) location.assign(linkTo(next, choice ?? choices.get(next)));
}

/** Without a screen, the tour closes. */
export function showScreen(screen: Screen | undefined): void {
  const { choice } = currentRoute();
  if (screen === shown?.screen && choice === shown?.choice) return;
  const previous = shown?.screen;
  if (shown?.screen.decision) trialsOf(shown.screen.decision).stop();
  shown = undefined;
  for (const figure of figures) figure.clear();
  if (screen === undefined) return;
  choices.set(screen, choice);
  showPlace(screen, choice);
  if (screen !== previous) showText(screen, previous);
  void play({ screen, choice, value: showSlider(screen, choice), status: 'loading' });
}

function showPlace(screen: Screen, choice: string | undefined): void {
  const { chapter } = screen;
  const index = SCREENS.indexOf(screen);
  document.title = `${chapter.title} · Rumor Has It`;
  menu.open = false;
  byId('tour-title').textContent = chapter.title;
  byId('tour-count').textContent = `${index + 1} of ${SCREENS.length}`;
  byId<HTMLProgressElement>('tour-progress').value = (index + 1) / SCREENS.length;
  const chapters = SCREENS.filter((each) => each.name === each.chapter.id).map((first) =>
    el(
      'li',
      {},
      el('a', { href: linkTo(first), 'aria-current': String(first.chapter === chapter) }, first.chapter.title),
    ),
  );
  byId('tour-chapters').replaceChildren(...chapters);
  byId<HTMLAnchorElement>('tour-walkthrough').href = `${linkTo(screen, choice)}&walkthrough`;
  byId<HTMLAnchorElement>('tour-write').href = linkToTask(chapter.step);
  byId('tour-more').hidden = isLast(screen) || SCREENS[index + 1]!.chapter === chapter;
}

function showText(screen: Screen, previous: Screen | undefined): void {
  const { text, guesses, attributes, decision, options } = screen;
  byId('tour-figures').replaceChildren(...screen.figures.map((_, index) => figures[index]!.element));
  byId('tour-text').replaceChildren(
    ...text.split('**').map((part, index) => (index % 2 === 0 ? part : el('strong', {}, part))),
  );
  const writers = attributes.tap === 'write' ? Number(screen.figures[0]!.nodes) : 0;
  byId('tour-guesses').replaceChildren(
    ...Array.from({ length: writers }, (_, node) => button('', () => write(node))),
    ...guesses.map((guess, index) => button(guess.text, () => move(1, String(index)))),
    ...(attributes.tap === 'crash' ? [crashButton] : []),
  );
  byId('tour-decision').hidden = options.length === 0 || writers > 0;
  byId('tour-trials').replaceChildren(...(decision ? [trialsOf(decision).goals] : []));
  byId('tour-history').replaceChildren(...(decision ? [trialsOf(decision).history] : []));
  byId('tour-replay').hidden = screen.figures.length > 1 || guesses.length > 0;
  const onward = guesses.length > 0 ? 'Just show me' : 'Next';
  byId('tour-next').textContent = isLast(screen) ? 'Write it yourself' : onward;
  // In a frame, focusing would take the keyboard from the page around it.
  const ownsKeyboard = window === window.top || document.hasFocus();
  // On the way back, another press of Left must not change the reader's value.
  const isGoingBack = previous !== undefined && previous === SCREENS[SCREENS.indexOf(screen) + 1];
  const control = decision && !isGoingBack ? slider : byId('tour-next');
  if (ownsKeyboard && document.activeElement !== byId('tour-back')) control.focus({ preventScroll: true });
}

/** Returns the slider's value, or undefined on a screen without one. */
function showSlider({ options, attributes }: Screen, choice: string | undefined): string | undefined {
  const index = Math.max(
    0,
    options.findIndex(({ value }) => value === (choice ?? attributes.start)),
  );
  const { value, label = '' } = options[index] ?? {};
  slider.max = String(options.length - 1);
  slider.value = String(index);
  slider.setAttribute('aria-valuetext', label);
  byId('tour-value').textContent = label;
  return value;
}

async function play(showing: Showing): Promise<void> {
  const { screen, value } = showing;
  shown = showing;
  for (const figure of figures) figure.clear();
  labelWriters();
  showOutcome();
  const view = screen.decision && trialsOf(screen.decision);
  try {
    const [isJudged] = await Promise.all([view?.run(value!), showFigures(showing)]);
    // Which run is typical of a value is known only after all its runs.
    if (isJudged === true) await showFigures(showing, view!.trials.examples(value!)[0]);
  } catch {
    showing.status = 'failed';
  }
  if (showing === shown) showOutcome();
}

async function showFigures(showing: Showing, seed?: number): Promise<void> {
  const { screen, value } = showing;
  const [baseline, ...runs] = await Promise.all([
    screen.baseline && runFor(settingsOf(screen, screen.baseline), undefined),
    ...screen.figures.map((figure) => runFor(settingsOf(screen, figure, value, seed), figure.code)),
  ]);
  if (showing !== shown) return;
  showing.status = 'loaded';
  const trials = seed === undefined ? undefined : trialsOf(screen.decision!).trials;
  const caption = trials && { title: trials.describeRun(value!, seed!) };
  const cost = trials && { label: trials.decision.goals.at(-1)!.label, share: trials.costOf(value!, seed!) };
  const isHeld = screen.decision ? seed === undefined : screen.attributes.tap === 'crash' || awaitsWrites(showing);
  for (const [index, run] of runs.entries()) {
    const figure = { ...screen.figures[index], ...caption };
    figures[index]!.show({ screen, figure, run, baseline, cost, isHeld, onChange: showOutcome, onWrite: write });
    if (showing.isHurried) figures[index]!.finish();
  }
}

function showOutcome(): void {
  const { screen, status } = shown!;
  const { result, isPlaying, isAttackOver } = figures[0]!;
  // Unlike `disabled`, this keeps the keyboard's focus.
  crashButton.ariaDisabled = String(isAttackOver);
  const isCounting = screen.decision !== undefined && result === undefined;
  const verdict = verdictOn(shown!, result !== undefined);
  const activity = isPlaying || isCounting ? 'playing' : 'ended';
  byId('tour').dataset.state = status === 'loaded' ? activity : status;
  setText(
    byId('tour-result'),
    status === 'failed' ? 'This picture did not load. Reload the page to try again.' : (result ?? ''),
  );
  setText(byId('tour-verdict'), verdict?.text ?? '');
  byId('tour-verdict').className = verdict?.isRight === true ? 'good' : 'bad';
}

/** Undefined until the reader has guessed, or moved the slider. */
function verdictOn({ screen, choice, value }: Showing, hasResult: boolean): Verdict | undefined {
  if (choice === undefined) return undefined;
  if (screen.decision !== undefined) return trialsOf(screen.decision).trials.verdict(value!);
  const question = SCREENS[SCREENS.indexOf(screen) - 1];
  return hasResult && question !== undefined ? judgeGuess(question, Number(choice)) : undefined;
}
