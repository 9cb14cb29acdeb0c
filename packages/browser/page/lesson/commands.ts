/** Turns the terminal commands that lessons and test results mention into figures and buttons. */
import { button, el } from '../../../canvas/dom.ts';
import { flagValue, SCENARIO_FILE, withFlag, withScenario, type PlayCommand } from '../simulation/play-command.ts';
import { simulatedScript } from './simulated-script.ts';
import { CLUSTER_STEP } from '../../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../../src/course/content/step-runs.ts';
import type { Files, Lesson } from '../../shared/protocol.ts';
import { byId } from '../dom.ts';
import { explore } from '../lab/lab.ts';
import { revealPanel } from '../layout.ts';
import { controlNode, play, playFailure } from '../simulation/simulation.ts';
import { renderFigure } from './figure.ts';
import { keepColumns } from './markdown.ts';

const PREFIX = 'node rumor ';
const CLUSTER = { nodes: 8, rounds: 30, script: 'kill 3@5' };
const DEFAULT_CAPTION = 'Watch the run round by round, or select a node to see its state.';

/** The page's controls for the keys of watch mode and `cluster`. */
const KEYS: Readonly<Record<string, readonly [label: string, action: (lesson: Lesson) => void]>> = {
  h: ['Hints', () => revealPanel('hints')],
  v: ['▶ play', replayFailure],
  y: ['Why?', () => revealPanel('simulation')],
  e: ['Show events', showEvents],
  k: ['Crash', openCluster],
  r: ['Restart', openCluster],
};

/** A button for the command in `text`, if the page can run it. `replays` holds scenario files that it may name. */
export function commandButton(text: string, replays: Files = {}): HTMLElement | undefined {
  const command = commandIn(text);
  const run = runOf(command);
  if (run !== undefined) return button(`▶ ${command}`, () => play(withReplayFile(run, replays)), 'play');
  if (/^(lab|hunt|scorecard)\b/.test(command)) return button(`▶ ${command}`, () => explore(command), 'play');
  if (/^start\b/.test(command)) return button('the tests', () => revealPanel('tests'), 'link');
  return undefined;
}

/** Opens the events of a failure's `replay` command. */
export function openReplayEvents(replay: string, replays: Files, expected: string | undefined): void {
  playFailure(replayRun(replay, replays), expected);
}

export function replayRun(replay: string, replays: Files): PlayCommand {
  return withReplayFile(runOf(commandIn(replay))!, replays);
}

function withReplayFile(run: PlayCommand, replays: Files): PlayCommand {
  const file = replays[flagValue(run, 'scenario') ?? ''];
  return file === undefined ? run : withFlag({ ...run, file }, 'scenario', SCENARIO_FILE);
}

/** Replaces a `<code>` element of a lesson or an article with something that can be run, where that is possible. */
export function adaptCode(code: HTMLElement, lesson: Lesson): void {
  const block = code.closest('pre');
  const text = code.textContent;
  if (block !== null) {
    // A `text` block quotes a known mistake, so its output is not the reference solution's.
    if (code.classList.contains('language-text')) return;
    if (!/^(\$ )?node rumor /.test(text)) return;
    const captions = captionsAfter(block);
    const quotes = text.split(/^(?=(?:\$ )?node rumor )/m);
    block.replaceWith(...quotes.map((quote, index) => renderQuote(quote, captions[index])));
  } else if (text.startsWith(PREFIX)) {
    const runnable = commandButton(text);
    if (runnable) code.replaceWith(runnable);
    else code.after(' ', needsTerminal());
  } else if (/^--[\w-]+ [^\sA-Z]+( |$)/.test(text)) {
    code.replaceWith(button(`▶ ${text}`, () => play({ args: `${lesson.number} ${text}` }), 'play'));
  } else if (Object.hasOwn(KEYS, text) && /(press|it with) $/i.test(code.previousSibling?.textContent ?? '')) {
    const [label, action] = KEYS[text]!;
    code.replaceWith(button(label, () => action(lesson), 'link'));
  }
}

/** The caption comments below a block, one for each of its commands. */
function captionsAfter(block: Element): string[] {
  const captions: string[] = [];
  for (let node = block.nextSibling; node !== null && !(node instanceof Element); node = node.nextSibling) {
    const caption = /^\s*caption: (.+)/.exec(node.textContent ?? '')?.[1];
    if (caption !== undefined) captions.push(caption.trim());
  }
  return captions;
}

/** One command, followed by the output that the lesson quotes for it. */
function renderQuote(quote: string, caption = DEFAULT_CAPTION): HTMLElement {
  const [first = '', ...lines] = quote.trimEnd().split('\n');
  const run = runOf(commandIn(first));
  if (run !== undefined) return renderFigure(run, caption);
  const runnable = commandButton(first);
  if (runnable === undefined) return el('div', {}, needsTerminal(), el('pre', {}, quote.trimEnd()));
  const output = lines.map((line) => line.replace(/^… ?| …$/g, '')).filter((line) => line !== '');
  if (output.length === 0) return el('p', {}, runnable);
  const label = el('p', { class: 'dim' }, 'With the reference solution:');
  return el('div', { class: 'quote' }, runnable, label, keepColumns(el('pre', { tabindex: '0' }, output.join('\n'))));
}

function commandIn(text: string): string {
  const [, command = ''] = text.split(PREFIX);
  return command.replace(/ --plain|\s+#.*/g, '').trim();
}

function runOf(command: string): PlayCommand | undefined {
  if (/^play \d/.test(command)) return { args: command.slice('play '.length) };
  const cluster = /^cluster(?: --script "(.*)")?(?: --rounds (\d+))?$/.exec(command);
  if (cluster === null) return undefined;
  const [, script = CLUSTER.script, rounds = CLUSTER.rounds] = cluster;
  const standard = standardScenario(CLUSTER_STEP);
  const size = { nodes: CLUSTER.nodes, rounds: Number(rounds) };
  const scenario = { ...standard, ...size, ...simulatedScript(script, size.rounds, size.nodes) };
  return withScenario({ args: String(CLUSTER_STEP.number) }, CLUSTER_STEP, standard, scenario);
}

function needsTerminal(): HTMLElement {
  return el('span', { class: 'badge' }, 'needs the terminal edition');
}

function openCluster(): void {
  controlNode(runOf('cluster')!);
}

function showEvents(): void {
  const events = byId('tests').querySelector<HTMLElement>('.show-events');
  revealPanel(events ? 'tests' : 'simulation');
  events?.click();
}

function replayFailure({ number }: Lesson): void {
  const replay = byId('tests').querySelector<HTMLElement>('.explanation .play');
  if (replay) replay.click();
  else play({ args: String(number) });
}
