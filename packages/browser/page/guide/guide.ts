/** Keeps the Guide panel up to date, without changing it under a learner who is typing or using it. */
import { hasFailureCard } from '../../../../src/course/content/step.ts';
import { failingEventIn } from '../../../../src/recording/events/failing-event.ts';
import { afterFailure } from '../../../../src/learner/model/flow.ts';
import type { NodeHistory } from '../../../../src/recording/events/history.ts';
import { replayOfFailure } from '../../../../src/runner/tests/failed-input.ts';
import type { Lesson, TestReport } from '../../shared/protocol.ts';
import { byId, isShown, showChildren } from '../dom.ts';
import { on } from '../events.ts';
import { selectPanel, sidePanel } from '../layout.ts';
import { partsOf, type Material } from './parts.ts';
import { currentPhase, currentVisit, noteInVisit } from './visit.ts';
import { isStarter, workOn } from '../store.ts';

/** The tests run after a much shorter pause, which often falls in the middle of a line. */
const SETTLED_MS = 1200;

const panel = byId('guide');
let material: Material | undefined;
let shown = new Map<string, HTMLElement>();
let editedAt = -Infinity;
let timer: number | undefined;
/** The learner has used the guide since last using anything else. */
let isInUse = false;
/** A result arrived while the guide was in use. */
let isPending = false;
/** The learner has done nothing but type since the last edit, so a first pass may bring the guide to the front. */
let isCoding = false;

export function setUpGuide(): void {
  for (const type of ['pointerdown', 'focusin', 'wheel']) {
    addEventListener(type, ({ target }) => noteUse(target as Node), { passive: true });
  }
  on('edited', () => {
    clearTimeout(timer);
    editedAt = performance.now();
    isInUse = false;
    isPending = false;
    isCoding = true;
    leaveOpening();
  });
  on('workReplaced', () => {
    isInUse = false;
    if (material !== undefined && !isStarter(material.lesson, workOn(material.lesson).source)) leaveOpening();
  });
  on('movedOn', () => {
    const hadFocus = panel.contains(document.activeElement);
    render();
    if (hadFocus && !panel.contains(document.activeElement)) (primaryButton() ?? panel).focus({ preventScroll: true });
  });
  on('runEnded', () => markTab(render()));
  on('panelShown', () => markTab(false));
}

export function closeGuide(): void {
  clearTimeout(timer);
  isPending = false;
  isCoding = false;
}

export function openGuide(lesson: Lesson): void {
  material = { lesson };
  shown = new Map();
  editedAt = -Infinity;
  isInUse = false;
  render();
  markTab(false);
  primaryButton()?.focus({ preventScroll: true });
}

function primaryButton(): HTMLElement | null {
  return panel.querySelector(':is(.opening, .waiting) .primary');
}

/** Call this with each test result. `inspect` repeats a failing test, and records its events. */
export async function followResult(
  report: TestReport,
  inspect: (input: string) => Promise<readonly NodeHistory[]>,
  isCurrent: () => boolean,
): Promise<void> {
  const phase = currentPhase({ isOpening: false });
  const hasCard = hasFailureCard(material!.lesson);
  const isRecorded = phase.kind === 'failing' && phase.evidence === 'event' && hasCard && !replayOfFailure(phase.test);
  // The failure's text stands without the picture, and "Show events" reports what went wrong.
  const histories = isRecorded ? await inspect(phase.test.input!.inspect!).catch(() => []) : [];
  if (!isCurrent()) return;
  const isFirst = material!.report === undefined;
  material = { ...material!, report, event: histories.length === 0 ? undefined : failingEventIn(histories.at(-1)!) };
  clearTimeout(timer);
  if (isFirst) update(true);
  else timer = window.setTimeout(() => update(), editedAt + SETTLED_MS - performance.now());
}

function leaveOpening(): void {
  if (currentPhase().kind !== 'opening') return;
  noteInVisit({ isOpening: false });
  render();
}

function noteUse(target: Node): void {
  isInUse = panel.contains(target);
  isCoding &&= byId('workspace').contains(target);
  if (isPending && !isInUse) update();
}

function update(isFirst = false): void {
  isPending = isInUse && !isFirst;
  const { kind } = currentPhase();
  // Keep the last picture while the code cannot run, which is usual in the middle of a line.
  const isHeld = isPending || (kind === 'broken' && !isFirst);
  panel.querySelector('.failed')?.classList.toggle('outdated', isHeld);
  if (isHeld) return;
  if (kind === 'failing' || kind === 'writing') noteInVisit({ flow: afterFailure(currentVisit().flow) });
  const isFirstPass = kind === 'passed' && material!.hasSeenRun !== true;
  const hasChanged = render();
  const isReplaceable = sidePanel() === 'hints' || (sidePanel() === 'lesson' && !byId('lesson').matches(':hover'));
  if (isFirstPass && isCoding && isReplaceable) selectPanel('guide');
  markTab(hasChanged && !isFirst);
}

/** Parts that stay the same keep their elements. Returns whether anything changed. */
function render(): boolean {
  const phase = currentPhase();
  const parts = partsOf(phase, material!);
  // The guide's button is then the one to press, and not that of the test result.
  document.body.classList.toggle('guided', phase.kind === 'opening' || phase.kind === 'waiting');
  if (phase.kind === 'passed') material = { ...material!, hasSeenRun: true };
  if (parts.map(({ key }) => key).join() === [...shown.keys()].join()) return false;
  if (!shown.has(parts[0]!.key)) panel.scrollTop = 0;
  const hadTakeaway = panel.querySelector('.takeaway') !== null;
  shown = new Map(parts.map((part) => [part.key, shown.get(part.key) ?? part.render()]));
  showChildren(panel, [...shown.values()]);
  if (!hadTakeaway && panel.querySelector('.run ~ .takeaway') !== null) panel.scrollTop = panel.scrollHeight;
  return true;
}

/** A dot on the guide's tab says that it has changed behind another panel. */
function markTab(hasChanged: boolean): void {
  const { classList } = document.body;
  if (isShown(panel)) classList.remove('guide-changed');
  else if (hasChanged) classList.add('guide-changed');
}
