/** Arranges the panels in the column beside the code, and those below it. A small screen has one pane. */
import { byId, onPress, press } from './dom.ts';
import { emit } from './events.ts';
import { load, save } from './storage.ts';
import { updateHistory } from './route.ts';

const SIDE_PANELS = ['guide', 'lesson', 'hints', 'simulation', 'playground', 'events'] as const;

type SidePanel = (typeof SIDE_PANELS)[number];
type Pane = SidePanel | 'code' | 'result';

/** What is in front. It is kept in the history entry, so that a reload and Back return to it. */
export interface Place {
  readonly pane: Pane;
  readonly panel: string;
  readonly side?: SidePanel;
}

/** Default sizes, as a percentage of the parent. The lab's charts need more height than a test result. */
const SIZES = { lesson: 44, result: 44, picture: 74 };
/** A typical failure needs this height, so a short window starts with a larger result, up to `MAX_DEFAULT_RESULT`. */
const RESULT_PIXELS = 250;
const MAX_DEFAULT_RESULT = 54;
const HEADER_PIXELS = 44;
const MIN_SIZE = 15;
const MAX_SIZE = 85;
const KEY_STEP = 3;

const workshop = byId('workshop');
let side: SidePanel = 'guide';
let resultPanel = 'tests';

export function setUpLayout(): void {
  onPress('pane', (pane) => (isSidePanel(pane) ? revealPanel(pane) : showPane(pane as Pane)));
  onPress('panel', revealPanel);
  for (const [name, id] of Object.entries({ result: 'maximize', run: 'maximize-run' })) {
    byId(id).onclick = () => maximize(workshop.dataset.maximized === name ? undefined : name);
    byId(name).addEventListener('keydown', ({ key }) => {
      if (key === 'Escape') maximize(undefined);
    });
  }
  setUpSplitter(byId('split-lesson'), () => 'lesson');
  setUpSplitter(byId('split-result'), resultSize);
  addEventListener('resize', applySizes);
  applySizes();
}

function isSidePanel(name: string | undefined): name is SidePanel {
  return SIDE_PANELS.includes(name as SidePanel);
}

export function sidePanel(): SidePanel {
  return side;
}

export function showPane(pane: Pane): void {
  if (pane !== workshop.dataset.pane) maximize(undefined);
  workshop.dataset.pane = pane;
  press('pane', pane);
  updateHistory({ pane });
}

/** Brings a panel to the front of its column. On a small screen, that column may be out of view. */
export function selectPanel(name: string): void {
  if (isSidePanel(name)) {
    side = name;
    if (isSidePanel(workshop.dataset.pane)) showPane(name);
  } else {
    resultPanel = name;
  }
  workshop.dataset.side = side;
  press('panel', side, resultPanel);
  updateHistory({ panel: resultPanel, side });
  for (const panel of byId('result').querySelectorAll<HTMLElement>(':scope > section')) {
    panel.hidden = panel.id !== resultPanel;
  }
  applySizes();
  emit('dockChanged');
}

export function revealPanel(name: string): void {
  const focused = document.activeElement as HTMLElement;
  selectPanel(name);
  showPane(isSidePanel(name) ? name : 'result');
  // A button in the lesson or the guide disappears with it, which would leave the keyboard at the top of the page.
  if (name === 'simulation' && byId('reading').contains(focused) && focused.offsetParent === null) byId(name).focus();
  emit('panelShown', name);
}

export function returnTo({ pane, panel, side: saved = 'lesson' }: Place): void {
  // Events are recorded on request, so a reload has none.
  revealPanel(saved === 'events' ? 'guide' : saved);
  revealPanel(panel);
  if (!isSidePanel(panel)) showPane(isSidePanel(pane) ? side : pane);
}

function maximize(name: string | undefined): void {
  if (name === undefined) delete workshop.dataset.maximized;
  else workshop.dataset.maximized = name;
  for (const id of ['maximize', 'maximize-run']) byId(id).textContent = name === undefined ? 'Maximize' : 'Restore';
}

function resultSize(): keyof typeof SIZES {
  return resultPanel === 'lab' && side !== 'events' ? 'picture' : 'result';
}

function defaultSize(name: keyof typeof SIZES): number {
  if (name !== 'result') return SIZES[name];
  const needed = Math.round((100 * RESULT_PIXELS) / (innerHeight - HEADER_PIXELS));
  return Math.max(SIZES.result, Math.min(MAX_DEFAULT_RESULT, needed));
}

function sizeOf(name: keyof typeof SIZES): number {
  return load(`size:${name}`, defaultSize(name));
}

function applySizes(): void {
  workshop.style.setProperty('--lesson', `${sizeOf('lesson')}%`);
  workshop.style.setProperty('--result', `${sizeOf(resultSize())}%`);
  byId('split-lesson').ariaValueNow = String(sizeOf('lesson'));
  byId('split-result').ariaValueNow = String(sizeOf(resultSize()));
}

function setUpSplitter(splitter: HTMLElement, name: () => keyof typeof SIZES): void {
  const isVertical = splitter.ariaOrientation === 'vertical';
  const resize = (size: number): void => {
    save(`size:${name()}`, Math.round(10 * Math.min(MAX_SIZE, Math.max(MIN_SIZE, size))) / 10);
    applySizes();
  };
  splitter.onpointerdown = (event) => {
    event.preventDefault();
    splitter.setPointerCapture(event.pointerId);
  };
  splitter.onpointermove = ({ pointerId, clientX, clientY }) => {
    if (!splitter.hasPointerCapture(pointerId)) return;
    const { left, bottom, width, height } = splitter.parentElement!.getBoundingClientRect();
    resize(100 * (isVertical ? (clientX - left) / width : (bottom - clientY) / height));
  };
  splitter.ondblclick = () => resize(defaultSize(name()));
  splitter.onkeydown = (event) => {
    const direction = (isVertical ? ['ArrowLeft', 'ArrowRight'] : ['ArrowDown', 'ArrowUp']).indexOf(event.key);
    if (direction === -1) return;
    event.preventDefault();
    resize(sizeOf(name()) + (direction === 0 ? -KEY_STEP : KEY_STEP));
  };
}
