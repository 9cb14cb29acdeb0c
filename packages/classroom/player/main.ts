import Reveal from 'reveal.js';
import Markdown from 'reveal.js/plugin/markdown';
import Notes from 'reveal.js/plugin/notes';
import 'reveal.js/reveal.css';
import '../../../slides/theme.css';
import '../../canvas/styles.css';
import { ownSteps, questions, repository, sections, timetables } from 'virtual:course';
import { prefersStillness } from '../../canvas/dom.ts';
import { inCourseOrder, taughtSteps } from '../deck/course-slides.ts';
import { partOf, planClass } from '../deck/timetable.ts';
import { Act, type Part } from '../room/slide-state.ts';
import { GossipBadDay } from './element/gossip-bad-day.ts';
import { GossipDecision } from './element/gossip-decision.ts';
import { GossipPlayground } from './element/gossip-playground.ts';
import { GossipReplicas } from './element/gossip-replicas.ts';
import { GossipSim } from './element/gossip-sim.ts';
import { GossipWalkthrough } from './element/gossip-walkthrough.ts';
import { deckOf, pathIn } from '../../../slides/sections.ts';
import { isExercise, textOf, type Course } from './slide-text.ts';
import { minutesOf, type Slide } from '../deck/slide-format.ts';
import { Clicker } from './stage/clicker.ts';
import { Countdown } from './stage/countdown.ts';
import { DemonstrationSlide } from './stage/demonstration-slide.ts';
import { highlightListings } from './stage/highlights.ts';
import { KEYS, replayKey, type KeyPress } from './stage/keys.ts';
import { showNextPress } from './stage/next-press.ts';
import { layOutOverview } from './stage/overview.ts';
import { offerPaths } from './stage/path-links.ts';
import { playgrounds, runPlaygrounds } from './stage/playgrounds.ts';
import { hideControlsWhileIdle, releaseClickedControls } from './stage/pointer.ts';
import { mendSpeakersPage } from './stage/speaker-page.ts';
import { linkedRunSlide } from './stage/linked-run-slide.ts';
import { RoomSlides } from './stage/room.ts';
import { escapeRoomKey, RoomLink } from './stage/room-link.ts';
import { RoomDisplay } from './stage/room-display.ts';
import { reportPlan } from './stage/speaker-pace.ts';
import { SpeakerRemote } from './stage/speaker-remote.ts';
import { showBoardInSpeakerView } from './stage/speaker-board.ts';
import { Tally } from './stage/vote-tally.ts';
import { Theme } from './stage/theme.ts';
import { Windows } from './stage/windows.ts';
import { readValue } from '../../../src/platform/schema.ts';

const DIGIT_1 = 49;
/** The keys of the answers a, b and c. */
const ANSWERS = [65, 66, 67];
escapeRoomKey();
const query = new URLSearchParams(location.search);
const path = pathIn(query);
const onPaper = query.get('view') === 'print';
/** One of the small copies in the speaker's window. */
const isCopy = query.has('receiver');
/** Of the speaker view's two frames, Reveal gives this parameter only to the current slide. */
const isPreview = isCopy && query.has('postMessageEvents');
const windows = new Windows(isCopy, path);
const countdowns = new Map<Element, Countdown>();
const tallies = new Map<Element, Tally>();
const theme = new Theme();
const clicker = new Clicker(!isCopy);
const remote = isPreview ? new SpeakerRemote((command) => windows.tellProjector(command)) : undefined;
/** Returns whether the room or the projector's window took a key before this deck. */
let intercept: (event: KeyPress) => boolean = () => false;
let timetable: readonly Part[] = [];

customElements.define('gossip-sim', GossipSim);
customElements.define('gossip-decision', GossipDecision);
customElements.define('gossip-bad-day', GossipBadDay);
/** The elements that load recorded results. */
const RESULTS = 'gossip-decision, gossip-bad-day';
customElements.define('gossip-playground', GossipPlayground);
customElements.define('gossip-replicas', GossipReplicas);
customElements.define('gossip-walkthrough', GossipWalkthrough);
const run = linkedRunSlide(query);
if (run === undefined) fill(document.querySelector('.slides')!);
else document.querySelector('.slides')!.append(run);
highlightListings();
releaseClickedControls();
if (run === undefined && !isCopy) hideControlsWhileIdle();

const deck = new Reveal({
  plugins: [Markdown, ...(onPaper ? [] : [clicker]), ...(remote === undefined ? [] : [remote]), Notes],
  width: 1280,
  height: 720,
  margin: 0,
  center: false,
  // On a narrow screen Reveal would switch to its scroll view, and rebuild the slides from their HTML when the phone turns.
  scrollActivationWidth: 0,
  hash: true,
  // Each slide is a step for the browser's Back. The speaker's copies ask for none in their address.
  history: !onPaper,
  transition: 'none',
  backgroundTransition: 'none',
  controls: false,
  slideNumber: 'c/t',
  pdfSeparateFragments: false,
  keyboardCondition: (event: KeyboardEvent | Pick<KeyboardEvent, 'keyCode'>) => {
    if (event.keyCode === KEYS.space && 'composedPath' in event && isPressable(event.composedPath()[0])) return false;
    // Reveal removes its field on Enter, and would then take the key for one of the slide's.
    if ('target' in event && (event.target as Element).matches?.('.jump-to-slide-input')) return false;
    return !intercept(event);
  },
});

deck.addKeyBinding({ keyCode: KEYS.enter, key: 'Enter', description: 'Play or pause the simulation or countdown' }, () => {
  if (deck.isOverview()) return deck.toggleOverview(false);
  const playground = deck.getCurrentSlide().querySelector<GossipPlayground>('gossip-playground');
  if (currentSims().length > 0) playOrPause();
  else if (playground !== null) playground.act({ type: 'pause', isOn: !playground.state.isPaused });
  else countdowns.get(deck.getCurrentSlide())?.toggle();
});
document.querySelector('.slides')!.addEventListener('click', ({ target }) => {
  if (target instanceof Element && target.matches('.pair gossip-sim')) playOrPause();
});
ANSWERS.forEach((keyCode, answer) => {
  const key = 'abc'[answer]!;
  deck.addKeyBinding({ keyCode, key, description: `On a question: add a vote for ${key}` }, () => {
    const tally = shownTally();
    if (tally !== undefined && !deck.isPaused()) tally.raise(answer);
    else if (key === 'b') deck.togglePause();
  });
});
// A poll numbers its answers, as learners see them.
for (const answer of ANSWERS.keys()) deck.addKeyBinding(DIGIT_1 + answer, () => shownTally()?.raise(answer));
deck.addKeyBinding(
  { keyCode: KEYS.backspace, key: 'Backspace', description: 'On a question: undo the last vote' },
  () => shownTally()?.takeBack(),
);
deck.registerKeyboardShortcut('R', 'Twice, on a poll: discard the votes, and ask again');
deck.addKeyBinding({ keyCode: 77, key: 'M', description: 'Show more simulation controls' }, () => currentSims().forEach((sim) => sim.toggleAttribute('more')));
deck.addKeyBinding({ keyCode: 84, key: 'T', description: 'Switch between the light and dark themes' }, () => theme.toggle());
deck.on('ready', () => {
  // Reveal calls itself an application, which takes a screen reader's own keys away.
  deck.getRevealElement()?.removeAttribute('role');
  nameLandmarks();
  if (!onPaper && !isCopy) offerPaths(path);
  layOutOverview(deck);
  addCountdowns();
  addTallies();
  theme.onUse = (used) => windows.tellClock(used);
  if (!isCopy) mendSpeakersPage();
  const room = connectToRoom();
  for (const tally of tallies.values()) tally.onUse = (used) => windows.tellClock(used);
  windows.join([...countdowns.values(), ...tallies.values(), theme, room]);
  if (!isCopy && !onPaper) runPlaygrounds(deck);
  enter();
  void loadDecisions();
});
deck.on('slidechanged', enter);
deck.on('overviewhidden', updateCountdowns);
// Reveal updates the address only after a delay, so a quick reload would lose the latest presses.
if (!isCopy && !onPaper) for (const event of ['fragmentshown', 'fragmenthidden']) deck.on(event, () => queueMicrotask(notePlace));
if (!isCopy) deck.on('fragmentshown', finishComparison);
deck.on('fragmentshown', (event) => {
  const { fragments } = event as Event & { fragments: Element[] };
  // A jump reveals several rows at once, and the speaker's copies show finished frames.
  if (fragments.length === 1 && !isCopy) fragments[0]!.closest<GossipWalkthrough>('gossip-walkthrough')?.play(fragments[0]!);
});
deck.on('pdf-ready', async () => {
  await loadDecisions();
  await Promise.all([...document.querySelectorAll<GossipWalkthrough>('gossip-walkthrough')].map(({ ready }) => ready));
  await Promise.all([...document.querySelectorAll('gossip-sim')].map((sim) => standStill(sim as GossipSim)));
  for (const playground of playgrounds()) await playground.showPoster();
  requestAnimationFrame(() => {
    document.body.dataset['printable'] = 'yes';
  });
});
void deck.initialize();

/** One section a slide. The Markdown plugin turns them into pages when the deck starts. */
function fill(into: Element): void {
  try {
    const slides = inCourseOrder(deckOf(path, sections), path);
    const taught = taughtSteps(slides, Object.keys(sections)).map(({ number }) => number);
    const own = ownSteps.filter(({ number }) => taught.includes(number));
    const course = { questions, repository, stepCount: taught.length, ownSteps: own };
    into.append(...slides.map((slide) => sectionOf(slide, course)));
    timetable = planClass(slides, timetables[path], path);
  } catch (error) {
    // Whoever has just saved a section would look at an empty page.
    document.body.replaceChildren((error as Error).message);
    throw error;
  }
}

function sectionOf(slide: Slide, course: Course): HTMLElement {
  const section = document.createElement('section');
  const minutes = minutesOf(slide, path);
  section.setAttribute('data-markdown', '');
  // The slides are cut already. Reveal would cut again, at three hyphens in a block of code.
  section.setAttribute('data-separator', '(?!)');
  section.setAttribute('data-timing', String(minutes * 60));
  section.dataset['section'] = slide.section;
  section.dataset['slide'] = `${slide.section}/${slide.index + 1}`;
  section.dataset['part'] = partOf(slide);
  section.className = slide.classes === 'exercise' && !isExercise(slide, path) ? 'idea' : slide.classes;
  const template = document.createElement('script');
  template.type = 'text/template';
  template.textContent = textOf(slide, path, course);
  section.append(template);
  return section;
}

/** The slides are what the page is about; what Reveal says aloud about them stands beside. */
function nameLandmarks(): void {
  document.querySelector('.slides')!.setAttribute('role', 'main');
  document.querySelector('.aria-status')?.setAttribute('role', 'status');
  const number = document.querySelector('.slide-number')!;
  number.setAttribute('role', 'navigation');
  number.setAttribute('aria-label', 'Slide number');
}

function connectToRoom(): RoomDisplay {
  const link = new RoomLink();
  const send = (command: object): void => void link.findRoom().then(() => link.send(command));
  const demonstrations = new Map<Element, DemonstrationSlide>();
  for (const slide of deck.getSlides()) {
    const act = readValue(Act, slide.querySelector<HTMLElement>('[data-room]')?.dataset['room']);
    if (act === undefined) continue;
    // The room's own keys share the poll of a demonstration's first slide.
    const isRepeat = [...demonstrations.values()].some((each) => each.act === act);
    demonstrations.set(slide, new DemonstrationSlide(slide, act, isRepeat ? slide.dataset['slide']! : act, send));
  }
  for (const [slide, { tally }] of demonstrations) tallies.set(slide, tally);
  const display = new RoomDisplay(deck, { tallies, demonstrations }, send);
  // Once it knows of a room, a frame of the speaker view no longer reloads when that room restarts.
  if (isCopy) void link.findRoom();
  if (remote !== undefined) {
    intercept = (event) => {
      const endsDemonstration = display.isDemonstrating && event.keyCode === KEYS.escape;
      return remote.press(event, display.takesWords || endsDemonstration);
    };
    showNextPress(deck, display);
    showBoardInSpeakerView();
    reportPlan(deck);
  } else if (!isCopy && !onPaper) {
    const slides = new RoomSlides(deck, link, display, { tallies, demonstrations }, timetable);
    slides.onNewClass = startOver;
    slides.onChange = () => windows.tellClock(display);
    intercept = (event) => slides.press(event);
    windows.onRemote = (command) => {
      if ('slide' in command) deck.slide(command.slide, 0, command.fragment);
      else replayKey(command.press);
    };
    void link.connect(slides);
  }
  return display;
}

/** Nothing of the previous class stays on the slides: no vote, no answer and no countdown. */
function startOver(): void {
  windows.startOver();
  clicker.rewind();
  for (const each of [...tallies.values(), ...countdowns.values()]) each.reset();
}

function addCountdowns(): void {
  for (const section of deck.getSlides()) {
    if (!section.matches('.exercise, .break')) continue;
    const countdown = new Countdown(Number(section.dataset['timing']) / 60);
    countdown.onUse = (used) => windows.tellClock(used);
    countdowns.set(section, countdown);
    section.append(countdown.element);
  }
}

function addTallies(): void {
  for (const answers of document.querySelectorAll('.answers')) {
    const slide = answers.closest<HTMLElement>('.slides section')!;
    tallies.set(slide, new Tally(answers, slide.dataset['slide']!));
  }
}

/** A demonstration's slide shows its question only while a class is asked. */
function shownTally(): Tally | undefined {
  const slide = deck.getCurrentSlide();
  return slide.querySelector('.answers') === null ? undefined : tallies.get(slide);
}

/** Two pictures beside each other go together. */
function playOrPause(): void {
  const sims = currentSims();
  const playing = sims.some((sim) => sim.playing);
  for (const sim of sims) if (sim.playing === playing) sim.toggle();
}

/** A comparison's captions describe its last stop, so revealing them also moves both runs there. */
function finishComparison(): void {
  for (const sim of deck.getCurrentSlide()?.querySelectorAll<GossipSim>('.pair.current-fragment gossip-sim') ?? []) {
    const last = sim.stops.at(-1);
    if (last !== undefined) sim.seek(last.round);
  }
}

function currentSims(): GossipSim[] {
  return [...deck.getCurrentSlide().querySelectorAll('gossip-sim')] as GossipSim[];
}

/** What goes by itself does so on the wall only: the speaker's copies are told, and paper waits for nobody. */
function enter(): void {
  void deck.getCurrentSlide()?.querySelector<GossipDecision | GossipBadDay>(RESULTS)?.load();
  if (isCopy || onPaper || deck.isOverview()) return;
  updateCountdowns();
  const still = prefersStillness();
  for (const sim of currentSims()) {
    if (sim.hasAttribute('autoplay')) void (still ? standStill(sim) : sim.ready.then(() => sim.autoplay()));
  }
}

/** Loads the decisions one at a time, so that the server uses only one core during a presentation. */
async function loadDecisions(): Promise<void> {
  for (const decision of document.querySelectorAll<GossipDecision | GossipBadDay>(RESULTS)) await decision.load();
}

function notePlace(): void {
  const { h, v, f = -1 } = deck.getIndices();
  if (f >= 0 || /^#\/\d+\//.test(location.hash)) history.replaceState(history.state, '', f < 0 ? `#/${h}` : `#/${h}/${v}/${f}`);
}

function updateCountdowns(): void {
  if (isCopy) return;
  for (const [slide, countdown] of countdowns) {
    if (slide === deck.getCurrentSlide()) countdown.begin();
    else countdown.leave();
  }
}

async function standStill(sim: GossipSim): Promise<void> {
  await sim.ready;
  sim.showPoster();
}

/** Space presses what has the focus, and only otherwise turns the page. */
function isPressable(target: EventTarget | undefined): boolean {
  return target instanceof Element && target.matches(':is(a, button, input, select, summary):focus');
}
