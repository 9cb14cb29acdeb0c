/** Reads the tour: chapters of screens, each of which plays a part of a `<gossip-sim>`. Its file has the format. */
import { SEEDS, type Decision, type Option } from '../../course/claims/decision.ts';
import { ALL_STEPS } from '../../course/content/steps.ts';
import { demoFile } from '../../course/source/recorded-nodes.ts';
import type { CreateNode, NodeId } from '../../gossip/types.ts';
import { createBroadcastNode, createDemoNode } from '../../sim/demo-node.ts';
import { readSettings, scenarioOf, type Settings } from './settings.ts';
import { trialSettings } from './trial.ts';

export const TOUR_FILE = 'web/tour/tour.md';
/** Tells the tour's recordings from those of the lessons. */
export const TOUR_DEMO_SUFFIX = '.tour.json.gz';

/** What a figure's `code` can name. These solve no step, so they also run in a student edition. */
export const TOUR_NODES: Readonly<Record<string, CreateNode>> = {
  broadcast: createBroadcastNode,
  gossip: (setup) => createDemoNode(setup, Infinity),
};

type Decisions = Readonly<Record<number, Decision>>;

export type Attributes = Readonly<Record<string, string | undefined>>;

export interface Chapter {
  readonly id: string;
  /** Another name that links may use. */
  readonly alias: string | undefined;
  readonly title: string;
  readonly step: number;
}

/** One message of the run, and what it says. */
export interface FeaturedMessage {
  readonly type: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly label: string;
}

export interface Screen {
  readonly chapter: Chapter;
  /** Its name in links. */
  readonly name: string;
  readonly attributes: Attributes;
  /** The attributes of its `<gossip-sim>`, or of the two that it compares. */
  readonly figures: readonly Attributes[];
  /** The attributes of the run that its chart draws faintly. */
  readonly baseline: Attributes | undefined;
  /** It plays from the end of one round to the end of another, or until all nodes have heard. */
  readonly from: number;
  readonly to: number | 'all';
  readonly messages: readonly FeaturedMessage[];
  /** The lesson's decision, which supplies the run, the values of the slider, and the goals. */
  readonly decision: Decision | undefined;
  readonly options: readonly Option[];
  readonly text: string;
  /** Shown once the run has played, with the run's figures in place of its placeholders. */
  readonly results: readonly string[];
  /** The next screen judges the reader's choice. */
  readonly guesses: readonly { readonly text: string; readonly isRight: boolean }[];
}

export function parseTour(markdown: string, decisions: Decisions = {}): Screen[] {
  return markdown
    .split(/^## /m)
    .slice(1)
    .flatMap((chapter) => parseChapter(chapter, decisions));
}

function parseChapter(markdown: string, decisions: Decisions): Screen[] {
  const [heading = [], ...blocks] = markdown
    .trim()
    .split(/\n{2,}/)
    .map((block) => block.split('\n'));
  const { id = '', alias, step } = attributesIn(heading[1] ?? '');
  const chapter = { id, alias, title: heading[0]!, step: Number(step) };
  const figures: Attributes[] = [];
  const screens: Screen[] = [];
  for (const [tag = '', ...lines] of blocks) {
    const attributes = attributesIn(tag);
    if (tag.startsWith('<gossip-sim ')) {
      figures.push(attributes);
      continue;
    }
    if (!tag.startsWith('<!-- screen ') || figures.length === 0) {
      throw new Error(`${TOUR_FILE}: expected a <gossip-sim>, or a <!-- screen --> below one, but found: ${tag}`);
    }
    const decision = 'decision' in attributes ? decisions[chapter.step] : undefined;
    // An instructor may have removed it from the lesson.
    if ('decision' in attributes && decision === undefined) continue;
    const previous = screens.at(-1);
    const continues = previous?.figures.at(-1) === figures.at(-1) && Number.isFinite(previous?.to);
    screens.push({
      chapter,
      name: previous === undefined ? id : `${id}-${screens.length + 1}`,
      attributes,
      figures: figures.slice('compare' in attributes ? -2 : -1),
      baseline:
        'versus' in attributes ? { ...figures.at(-1), ...Object.fromEntries(pairsIn(attributes.versus)) } : undefined,
      from: Number(attributes.from ?? (continues ? previous?.to : 0)),
      to: attributes.to === 'all' ? 'all' : Number(attributes.to ?? Infinity),
      messages: pairsIn(attributes.messages).map(parseMessage),
      decision,
      options: decision?.options ?? optionsIn(attributes, figures.at(-1)!),
      text: lines.filter((line) => !/^[->] /.test(line)).join(' '),
      results: lines.filter((line) => line.startsWith('> ')).map((line) => line.slice(2)),
      guesses: lines.filter((line) => line.startsWith('- [')).map(parseGuess),
    });
  }
  return screens;
}

/** Every pair of writers is an option, so that a student edition can publish each run. */
function optionsIn({ tap, values }: Attributes, figure: Attributes): Option[] {
  if (tap !== 'write') return pairsIn(values).map(([value, label]) => ({ value, label }));
  const nodes = [...Array(Number(figure.nodes)).keys()];
  return nodes.flatMap((first) =>
    nodes.filter((second) => second !== first).map((second) => ({ value: writesOn(first, second), label: '' })),
  );
}

/** The `writes` of a figure in which two nodes write at once. */
export function writesOn(first: NodeId, second: NodeId): string {
  return `1:${first}:a 1:${second}:b`;
}

function parseMessage([path, label]: readonly [string, string]): FeaturedMessage {
  const [type = '', from, to] = path.split(/[ >]/);
  return { type, from: Number(from), to: Number(to), label };
}

function parseGuess(line: string): Screen['guesses'][number] {
  return { text: line.slice('- [x] '.length), isRight: line.startsWith('- [x]') };
}

function attributesIn(tag: string): Attributes {
  return Object.fromEntries(
    [...tag.matchAll(/ (\w[\w-]*)(?:="([^"]*)")?/g)].map(([, name, value = '']) => [name, value]),
  );
}

/** Reads an attribute such as `empty: has not heard | hot: has heard`. */
export function pairsIn(attribute: string | undefined): [key: string, text: string][] {
  return (attribute?.split(' | ') ?? []).map((pair) => {
    const [key = '', ...text] = pair.split(': ');
    return [key, text.join(': ')];
  });
}

/** An unknown name leads to the step's first screen. Undefined if the tour does not visit the step. */
export function findScreen(screens: readonly Screen[], step: number, name: string): Screen | undefined {
  const inStep = screens.filter(({ chapter }) => chapter.step === step);
  return inStep.find((screen) => screen.name === name || screen.chapter.alias === name) ?? inStep[0];
}

/** `value` is that of the screen's slider, if it has one. */
export function settingsOf(
  screen: Screen,
  figure: Attributes,
  value = screen.options[0]?.value,
  seed = SEEDS[0]!,
): Settings {
  const { attributes, decision } = screen;
  if (decision !== undefined) return trialSettings(decision, value!, seed);
  return readSettings({
    getAttribute: (name) => (name === attributes.slider ? value : undefined) ?? figure[name] ?? null,
  });
}

/** Every run of a step's code that a screen opens with, in order. */
export function runsIn(screens: readonly Screen[]): Settings[] {
  return screens.flatMap((screen) => {
    const values = [undefined, ...screen.options.map(({ value }) => value)];
    return [...screen.figures, ...(screen.baseline ? [screen.baseline] : [])]
      .filter(({ code }) => code === undefined)
      .flatMap((figure) => values.map((value) => settingsOf(screen, figure, value)));
  });
}

/** Where a student edition keeps the recording of a run. */
export function tourDemoFile(settings: Settings): string {
  return demoFile(ALL_STEPS[settings.step - 1]!, scenarioOf(settings)).replace('.json.gz', TOUR_DEMO_SUFFIX);
}

/** Where a student edition keeps the figures of a value's runs, in the order of their seeds. */
export function trialsFile(decision: Decision, value: string): string {
  const settings = trialSettings(decision, value, 0);
  return demoFile(ALL_STEPS[settings.step - 1]!, scenarioOf(settings)).replace('.json.gz', '.trials.json.gz');
}
