/** Shows the screen of the tour that the address names, so that reloads, links and Back all work. */
import { markdown } from 'generated:tour';
import { button, el } from '../../src/canvas/draw/controls.ts';
import { judgeGuess, judgeRun, resultOf, type Verdict } from '../../src/canvas/model/tour-clip.ts';
import { findScreen, pairsIn, parseTour, settingsOf, type Screen } from '../../src/canvas/model/tour.ts';
import { byId } from '../page/dom.ts';
import { currentRoute, linkToTask, linkToTour } from '../page/route.ts';
import { TourFigure } from './figure.ts';
import { runFor } from './runs.ts';

const SCREENS = parseTour(markdown);
/** A clicker sends Page Up and Page Down, or arrows. */
const KEYS: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  PageDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
  PageUp: -1,
};

const figures = [new TourFigure(), new TourFigure()];
const menu = byId<HTMLDetailsElement>('tour-menu');
const slider = byId<HTMLInputElement>('tour-slider');
const choices = new Map<Screen, string | undefined>();
/** The screen and the reader's choice on it. A run that loads late plays only if this is still the same object. */
let shown: { readonly screen: Screen; readonly choice: string | undefined } | undefined;

export function setUpTour(): void {
  byId('tour-back').onclick = () => (currentScreen() === SCREENS[0] ? location.assign('#home') : move(-1));
  byId('tour-next').onclick = () => (isLast(currentScreen()) ? location.assign(linkToTask(1)) : move(1));
  byId('tour-replay').onclick = () => figures[0]!.replay();
  slider.oninput = () => {
    const { screen } = shown!;
    location.replace(linkTo(screen, pairsIn(screen.attributes.values)[slider.valueAsNumber]![0]));
  };
  // A focused slider would take the arrow keys, which only someone who tabbed to it expects.
  slider.onpointerup = () => byId('tour-next').focus({ preventScroll: true });
  addEventListener('click', ({ target }) => {
    if (!(target as Element).closest('summary')) menu.open = false;
  });
  addEventListener('keydown', (event) => {
    const { key, target, altKey, ctrlKey, metaKey } = event;
    if (shown === undefined || altKey || ctrlKey || metaKey || byId<HTMLDialogElement>('dialog').open) return;
    if (key === 'Escape') menu.open = false;
    if (KEYS[key] === undefined || (target === slider && key.startsWith('Arrow'))) return;
    event.preventDefault();
    byId('tour-next').focus({ preventScroll: true });
    move(KEYS[key]);
  });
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
  const isNew = screen !== shown?.screen;
  shown = screen && { screen, choice };
  for (const figure of figures) figure.clear();
  if (screen === undefined) return;
  choices.set(screen, choice);
  showPlace(screen, choice);
  if (isNew) showText(screen);
  void play(screen, choice);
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

function showText(screen: Screen): void {
  const { text, guesses, attributes } = screen;
  byId('tour-figures').replaceChildren(...screen.figures.map((_, index) => figures[index]!.element));
  byId('tour-text').replaceChildren(
    ...text.split('**').map((part, index) => (index % 2 === 0 ? part : el('strong', {}, part))),
  );
  byId('tour-guesses').replaceChildren(
    ...guesses.map((guess, index) => button(guess.text, () => move(1, String(index)))),
  );
  byId('tour-decision').hidden = attributes.slider === undefined;
  byId('tour-replay').hidden = screen.figures.length > 1 || guesses.length > 0;
  const onward = guesses.length > 0 ? 'Just show me' : 'Next';
  byId('tour-next').textContent = isLast(screen) ? 'Write it yourself' : onward;
  if (document.activeElement !== byId('tour-back')) byId('tour-next').focus({ preventScroll: true });
}

/** Returns the slider's value, or undefined on a screen without one. */
function showSlider({ attributes }: Screen, choice: string | undefined): string | undefined {
  const values = pairsIn(attributes.values);
  const index = Math.max(
    0,
    values.findIndex(([value]) => value === choice),
  );
  const [value, label = ''] = values[index] ?? [];
  slider.max = String(values.length - 1);
  slider.value = String(index);
  slider.setAttribute('aria-valuetext', label);
  byId('tour-value').textContent = label;
  return value;
}

async function play(screen: Screen, choice: string | undefined): Promise<void> {
  const request = shown;
  const value = showSlider(screen, choice);
  const question = SCREENS[SCREENS.indexOf(screen) - 1];
  showResult('');
  byId('tour').dataset.state = 'loading';
  const runs = await Promise.all(screen.figures.map((figure) => runFor(settingsOf(screen, figure, value)))).catch(
    () => undefined,
  );
  if (request !== shown) return;
  byId('tour').dataset.state = runs === undefined ? 'failed' : 'playing';
  if (runs === undefined) return showResult('This picture did not load. Reload the page to try again.');
  for (const [index, run] of runs.entries()) {
    figures[index]!.show(screen, screen.figures[index]!, run, () => {
      showResult(resultOf(screen, run), judgeRun(screen, run) ?? (question && judgeGuess(question, Number(choice))));
      byId('tour').dataset.state = 'ended';
    });
  }
}

function showResult(result: string, verdict?: Verdict): void {
  byId('tour-result').textContent = result;
  byId('tour-verdict').textContent = verdict?.text ?? '';
  byId('tour-verdict').className = verdict?.isRight === true ? 'good' : 'bad';
}
