/** Shows the screen of the tour that the address names, so that reloads, links and Back all work. */
import { decisions, markdown } from 'generated:tour';
import { button, el, setText } from '../../canvas/dom.ts';
import { judgeGuess, findScreen, parseTour, settingsOf, type Screen } from '../../canvas/runs.ts';
import { parseScript, perform } from '../../canvas/playground.ts';
import { ruleOf } from '../../../src/course/claims/decision.ts';
import { byId } from '../page/dom.ts';
import { currentRoute, linkToTask, linkToTour } from '../page/route.ts';
import { TourFigure } from '../../canvas/views.ts';
import { playgroundFor } from './playgrounds.ts';
import { tourRuns } from './runs.ts';
import { onSwipe } from './swipe.ts';
import { FIRST_STEP, isInCourse } from '../../../src/course/content/course-steps.ts';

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
}

const figures = [new TourFigure(), new TourFigure()];
const menu = byId<HTMLDetailsElement>('tour-menu');
const slider = byId<HTMLInputElement>('tour-slider');
const crashButton = button('Crash a node that has heard', () => figures[0]!.crash());
const choices = new Map<Screen, string | undefined>();
const scriptsPlayed = new Set<Screen>();
let shown: Showing | undefined;

export function setUpTour(): void {
  byId('tour-back').onclick = () => (currentScreen() === SCREENS[0] ? location.assign('#home') : move(-1));
  byId('tour-next').onclick = () => (isLast(currentScreen()) ? location.assign(linkToTask(FIRST_STEP.number)) : goOn());
  byId('tour-replay').onclick = replay;
  slider.oninput = choose;
  onSwipe(byId('tour'), (direction) => (direction > 0 ? goOn() : move(-1)));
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
  if (playScript() || showAnswer()) return;
  const { state } = byId('tour').dataset;
  if (shown === undefined || shown.screen.guesses.length > 0 || state === 'ended' || state === 'failed') return move(1);
  // A slow download or phone must not hold the reader up.
  if (shown.isHurried && !figures[0]!.isPlaying) return move(1);
  shown.isHurried = true;
  for (const figure of figures) figure.finish();
}

/** Tries the right value for a reader who has not. Returns false if there is nothing to show. */
function showAnswer(): boolean {
  const { screen, value } = shown ?? {};
  const decision = screen?.decision;
  if (decision === undefined || value === decision.answer) return false;
  if (tourRuns.trialsOf(decision).trials.verdict(decision.answer) !== undefined) return false;
  location.replace(linkTo(screen!, decision.answer));
  return true;
}

/** Shows how a playground's dare is met, to a reader who has not met it. Returns false if there is nothing to show. */
function playScript(): boolean {
  const attributes = shown?.screen.playground;
  if (attributes?.script === undefined) return false;
  const { playground } = playgroundFor(attributes);
  if (playground.state.met.length > 0 || scriptsPlayed.has(shown!.screen)) return false;
  scriptsPlayed.add(shown!.screen);
  playground.act({ type: 'pause', isOn: false });
  void perform(playground, parseScript(attributes.script));
  return true;
}

function replay(): void {
  const { screen, choice, value } = shown!;
  if (screen.attributes.tap === 'crash') void play({ screen, choice, value, status: 'loading' });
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
  shown = undefined;
  if (previous?.decision !== undefined) tourRuns.trialsOf(previous.decision).stop();
  for (const figure of figures) figure.clear();
  if (screen === undefined) return;
  choices.set(screen, choice);
  showPlace(screen, choice);
  if (screen !== previous) showText(screen);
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
  byId('tour-write').hidden = !isInCourse(chapter.step);
  byId('tour-more').hidden = isLast(screen) || SCREENS[index + 1]!.chapter === chapter;
}

function showText(screen: Screen): void {
  const { text, guesses, attributes, options, playground, decision } = screen;
  const pictures = playground ? [playgroundFor(playground)] : figures.slice(0, screen.figures.length);
  const table =
    decision &&
    el(
      'div',
      { class: 'decision' },
      el('p', { class: 'dim' }, `${decision.terms} ${ruleOf(decision)}`),
      tourRuns.trialsOf(decision).history,
    );
  byId('tour-figures').replaceChildren(...pictures.map(({ element }) => element), table ?? '');
  byId('tour').classList.toggle('live', playground !== undefined);
  byId('tour-text').replaceChildren(
    ...text.split('**').map((part, index) => (index % 2 === 0 ? part : el('strong', {}, part))),
  );
  byId('tour-guesses').replaceChildren(
    ...guesses.map((guess, index) => button(guess.text, () => move(1, String(index)))),
    ...(attributes.tap === 'crash' ? [crashButton] : []),
  );
  byId('tour-setting').hidden = options.length === 0;
  byId('tour-replay').hidden = screen.figures.length !== 1 || guesses.length > 0;
  const onward = guesses.length > 0 ? 'Just show me' : 'Next';
  byId('tour-next').textContent = isLast(screen) ? 'Write it yourself' : onward;
  // In a frame, focusing would take the keyboard from the page around it.
  const ownsKeyboard = window === window.top || document.hasFocus();
  if (ownsKeyboard && document.activeElement !== byId('tour-back')) byId('tour-next').focus({ preventScroll: true });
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
  shown = showing;
  for (const figure of figures) figure.clear();
  showOutcome();
  try {
    await showFigures(showing);
  } catch {
    showing.status = 'failed';
  }
  if (showing === shown) showOutcome();
}

async function showFigures(showing: Showing): Promise<void> {
  const { screen, value } = showing;
  if (screen.decision !== undefined) {
    if (await tourRuns.trialsOf(screen.decision).run(value!)) showing.status = 'loaded';
    return;
  }
  const [baseline, ...runs] = await Promise.all([
    screen.baseline && tourRuns.runFor(settingsOf(screen, screen.baseline), undefined),
    ...screen.figures.map((figure) => tourRuns.runFor(settingsOf(screen, figure, value), figure.code)),
  ]);
  if (showing !== shown) return;
  showing.status = 'loaded';
  const isHeld = screen.attributes.tap === 'crash';
  for (const [index, run] of runs.entries()) {
    figures[index]!.show({ screen, figure: screen.figures[index]!, run, baseline, isHeld, onChange: showOutcome });
    if (showing.isHurried) figures[index]!.finish();
  }
}

function showOutcome(): void {
  const { screen, status, choice, value } = shown!;
  const { result, isPlaying, isAttackOver } = figures[0]!;
  // Unlike `disabled`, this keeps the keyboard's focus.
  crashButton.ariaDisabled = String(isAttackOver);
  const question = SCREENS[SCREENS.indexOf(screen) - 1];
  const guessed = result !== undefined && question !== undefined ? judgeGuess(question, Number(choice)) : undefined;
  const verdict = screen.decision === undefined ? guessed : tourRuns.trialsOf(screen.decision).trials.verdict(value!);
  const activity = isPlaying ? 'playing' : 'ended';
  byId('tour').dataset.state = status === 'loaded' ? activity : status;
  setText(
    byId('tour-result'),
    status === 'failed' ? 'This picture did not load. Reload the page to try again.' : (result ?? ''),
  );
  setText(byId('tour-verdict'), verdict?.text ?? '');
  byId('tour-verdict').className = verdict?.isRight === true ? 'good' : 'bad';
}
