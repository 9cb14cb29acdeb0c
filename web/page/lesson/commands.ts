/** Turns the terminal commands that lessons and test results mention into figures and buttons. */
import { button, el } from '../../../src/canvas/draw/controls.ts';
import {
  flagValue,
  SCENARIO_FILE,
  withFlag,
  withScenario,
  type PlayCommand,
} from '../../../src/canvas/model/play-command.ts';
import { simulatedScript } from '../../../src/cluster/simulated-script.ts';
import { CLUSTER_STEP, standardScenario } from '../../../src/course/content/steps.ts';
import type { Files, Lesson } from '../../protocol.ts';
import { byId } from '../dom.ts';
import { explore } from '../lab/lab.ts';
import { revealPanel } from '../layout.ts';
import { controlNode, play } from '../simulation/simulation.ts';
import { renderFigure } from './figure.ts';

const PREFIX = 'node rumor ';
const CLUSTER = { nodes: 8, rounds: 30, script: 'kill 3@5' };
const SIMULATED_CLUSTER =
  'Real processes need the terminal, so this is the same cluster in the simulator. ' +
  'Click a node to crash, resume or restart it.';

/** The page's controls for the keys of watch mode and `cluster`. */
const KEYS: Readonly<Record<string, readonly [label: string, action: (lesson: Lesson) => void]>> = {
  h: ['Hints', () => revealPanel('hints')],
  g: ['Lab', () => revealPanel('lab')],
  v: ['▶ play', replayFailure],
  w: ['Sequence diagram', () => revealPanel('simulation')],
  k: ['Crash', openCluster],
  s: ['Crash or Resume', openCluster],
  b: ['Restart', openCluster],
};

/** A button for the command in `text`, if the page can run it. `replays` holds scenario files that it may name. */
export function commandButton(text: string, replays: Files = {}): HTMLElement | undefined {
  const command = commandIn(text);
  const run = runOf(command);
  if (run !== undefined) {
    const file = replays[flagValue(run, 'scenario') ?? ''];
    const portable = file === undefined ? run : withFlag({ ...run, file }, 'scenario', SCENARIO_FILE);
    return button(`▶ ${command}`, () => play(portable), 'play');
  }
  if (/^(lab|hunt|scorecard)\b/.test(command)) return button(`▶ ${command}`, () => explore(command), 'play');
  if (/^start\b/.test(command)) return button('the tests', () => revealPanel('tests'), 'link');
  return undefined;
}

/** Replaces a `<code>` element of a lesson or an article with something that can be run, where that is possible. */
export function adaptCode(code: HTMLElement, lesson: Lesson): void {
  const block = code.closest('pre');
  const text = code.textContent;
  if (block !== null) {
    // A `text` block quotes a known mistake, so its output is not the reference solution's.
    if (code.classList.contains('language-text')) return;
    if (/^(\$ )?node rumor /.test(text)) block.replaceWith(...text.split(/^(?=(?:\$ )?node rumor )/m).map(renderQuote));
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

/** One command, followed by the output that the lesson quotes for it. */
function renderQuote(quote: string): HTMLElement {
  const [first = '', ...lines] = quote.trimEnd().split('\n');
  const command = commandIn(first);
  const run = runOf(command);
  const runnable = commandButton(first);
  if (runnable === undefined) return el('div', {}, needsTerminal(), el('pre', { tabindex: '0' }, quote.trimEnd()));
  const footer: HTMLElement[] = [];
  if (command === 'cluster') footer.push(el('p', { class: 'dim' }, SIMULATED_CLUSTER));
  else if (command.startsWith('cluster')) footer.push(el('p', { class: 'dim' }, `Simulates ${command}`));
  if (lines.length > 0) {
    const label = el('p', { class: 'dim' }, 'What the terminal prints for the reference solution:');
    footer.push(label, el('pre', { tabindex: '0' }, lines.join('\n')));
  }
  return run ? renderFigure(run, ...footer) : el('div', { class: 'quote' }, runnable, ...footer);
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

function replayFailure({ number }: Lesson): void {
  const replay = byId('tests').querySelector<HTMLElement>('.line .play');
  if (replay) replay.click();
  else play({ args: String(number) });
}
