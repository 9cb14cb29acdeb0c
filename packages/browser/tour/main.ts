/**
 * The page's first script. It runs the first screen and the tour while the workshop's much larger script is still
 * loading. A saved page contains whatever it has drawn, so it always replaces content and never appends.
 */
import { byId } from '../page/dom.ts';
import { isPageWhole } from '../page/late-parts.ts';
import { currentRoute, linkToTour, WELCOME } from '../page/route.ts';
import { playgroundFor } from './playgrounds.ts';
import { recall, remember } from './storage.ts';
import { currentScreen, isLast, linkTo, setUpTour, showScreen } from './tour.ts';

const PLACE_KEY = 'tour';
const STALLED_SECONDS = 10;

function openRoute(): void {
  const screen = currentScreen();
  const { page, showsWalkthrough } = currentRoute();
  document.body.classList.toggle('touring', screen !== undefined);
  // The workshop's script opens every other address, as soon as it has arrived.
  document.body.classList.toggle(
    'awaiting',
    screen === undefined ? page !== '' && page !== WELCOME : showsWalkthrough === true,
  );
  showScreen(screen);
  // The tour's last screen borrows it.
  const { element } = playgroundFor({ id: 'home' });
  if (screen === undefined && element.parentElement !== byId('demo')) byId('demo').replaceChildren(element);
  if (screen !== undefined) remember(PLACE_KEY, isLast(screen) ? '' : linkTo(screen));
  const place = String(recall(PLACE_KEY));
  const canContinue = place.startsWith('#');
  byId<HTMLAnchorElement>('watch').href = canContinue ? place : linkToTour(1);
  byId('watch').textContent = canContinue ? 'Continue watching' : 'Watch without coding';
}

/** Offers a reload if the page's file has ended early, or has stopped growing. */
function watchDownload(lastLength = 0, idleSeconds = 0): void {
  const length = [...document.scripts].reduce((sum, { text }) => sum + text.length, 0);
  const idle = length === lastLength ? idleSeconds + 1 : 0;
  const isLoading = document.readyState === 'loading';
  document.body.classList.toggle('stalled', !isPageWhole() && (!isLoading || idle >= STALLED_SECONDS));
  if (isLoading) setTimeout(watchDownload, 1000, length, idle);
}

document.documentElement.classList.toggle(
  'dark',
  Boolean(recall('dark') ?? matchMedia('(prefers-color-scheme: dark)').matches),
);
addEventListener('hashchange', openRoute);
byId('reload').onclick = () => location.reload();
watchDownload();
setUpTour();
openRoute();
