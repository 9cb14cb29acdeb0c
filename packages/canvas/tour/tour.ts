/** Reads the tour: chapters of screens, each of which plays a part of a `<gossip-sim>`. Its file has the format. */
import type { Decision, Option } from '../../../src/course/claims/decision.ts';
import { stepAt } from '../../../src/course/content/course-steps.ts';
import { demoFile } from '../../../src/course/source/recorded-nodes.ts';
import type { CreateNode, NodeId } from '../../../src/gossip/types.ts';
import { createBroadcastNode, createDemoNode } from '../../../src/sim/demo-node.ts';
import { readSettings, scenarioOf, type Settings } from '../run/settings.ts';
import { trialSettings } from './trial.ts';

export const TOUR_FILE = 'packages/canvas/tour/tour.md';
/** Tells the tour's recordings from those of the lessons. */
export const TOUR_DEMO_SUFFIX = '.tour.json.gz';

/** What a figure's `code` can name. These solve no step, so they also run in a student edition. */
export const TOUR_NODES: Readonly<Record<string, CreateNode>> = {
  broadcast: createBroadcastNode,
  gossip: (setup) => createDemoNode(setup, Infinity),
};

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
  /** Its place in the chapter. Where screens have been cut, the later ones keep their numbers. */
  readonly number: number;
  readonly attributes: Attributes;
  /** The attributes of its `<gossip-sim>`, or of the two that it compares. */
  readonly figures: readonly Attributes[];
  /** The attributes of its `<gossip-playground>`, in which case it has no figures. */
  readonly playground: Attributes | undefined;
  /** The decision that it shows in place of a figure. */
  readonly decision: Decision | undefined;
  /** The attributes of the run that its chart draws faintly. */
  readonly baseline: Attributes | undefined;
  /** It plays from the end of one round to the end of another, or until all nodes have heard. */
  readonly from: number;
  readonly to: number | 'all';
  readonly messages: readonly FeaturedMessage[];
  readonly options: readonly Omit<Option, 'phrase'>[];
  readonly text: string;
  /** Shown once the run has played, with the run's figures in place of its placeholders. */
  readonly results: readonly string[];
  /** The next screen judges the reader's choice. */
  readonly guesses: readonly { readonly text: string; readonly isRight: boolean }[];
}

/** `decisions` are those of the lessons, by step number. */
export function parseTour(markdown: string, decisions: Readonly<Record<number, Decision>> = {}): Screen[] {
  const chapters = markdown.split(/^## /m).slice(1);
  return chapters.flatMap((chapter) => parseChapter(chapter, decisions));
}

function parseChapter(markdown: string, decisions: Readonly<Record<number, Decision>>): Screen[] {
  const [heading = [], ...blocks] = markdown
    .trim()
    .split(/\n{2,}/)
    .map((block) => block.split('\n'));
  const { id = '', alias, step } = attributesIn(heading[1] ?? '');
  const chapter = { id, alias, title: heading[0]!, step: Number(step) };
  const figures: Attributes[] = [];
  const screens: Screen[] = [];
  let playground: Attributes | undefined;
  for (const [tag = '', ...lines] of blocks) {
    const attributes = attributesIn(tag);
    if (/^<gossip-(sim|playground) /.test(tag)) {
      playground = tag.startsWith('<gossip-sim ') ? undefined : attributes;
      figures.push(attributes);
      continue;
    }
    if (!tag.startsWith('<!-- screen ') || figures.length === 0) {
      throw new Error(`${TOUR_FILE}: expected a <gossip-sim>, or a <!-- screen --> below one, but found: ${tag}`);
    }
    const previous = screens.at(-1);
    const continues = previous?.figures.at(-1) === figures.at(-1) && Number.isFinite(previous?.to);
    const number = Number(attributes.number ?? (previous?.number ?? 0) + 1);
    const decision = 'decision' in attributes ? decisions[chapter.step] : undefined;
    const hasFigure = playground === undefined && !('decision' in attributes);
    screens.push({
      chapter,
      name: previous === undefined ? id : `${id}-${number}`,
      number,
      attributes,
      figures: hasFigure ? figures.slice('compare' in attributes ? -2 : -1) : [],
      playground,
      decision,
      baseline:
        'versus' in attributes ? { ...figures.at(-1), ...Object.fromEntries(pairsIn(attributes.versus)) } : undefined,
      from: Number(attributes.from ?? (continues ? previous?.to : 0)),
      to: attributes.to === 'all' ? 'all' : Number(attributes.to ?? Infinity),
      messages: pairsIn(attributes.messages).map(parseMessage),
      options: decision?.options ?? pairsIn(attributes.values).map(([value, label]) => ({ value, label })),
      text: lines.filter((line) => !/^[->] /.test(line)).join(' '),
      results: lines.filter((line) => line.startsWith('> ')).map((line) => line.slice(2)),
      guesses: lines.filter((line) => line.startsWith('- [')).map(parseGuess),
    });
  }
  return screens;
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

/**
 * A screen that was cut leads to the one before it, and an unknown name to the step's first. Undefined if the tour does
 * not visit the step.
 */
export function findScreen(screens: readonly Screen[], step: number, name: string): Screen | undefined {
  const [, id, wanted = 1] = /^(.*?)(?:-(\d+))?$/s.exec(name)!;
  const inStep = screens.filter(({ chapter }) => chapter.step === step);
  const numbered = inStep.findLast(({ chapter, number }) => chapter.id === id && number <= Number(wanted));
  return numbered ?? inStep.find(({ chapter }) => chapter.alias === name) ?? inStep[0];
}

/** `value` is that of the screen's slider, if it has one. */
export function settingsOf({ attributes, options }: Screen, figure: Attributes, value = options[0]?.value): Settings {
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
  return demoFile(stepAt(settings.step), scenarioOf(settings)).replace('.json.gz', TOUR_DEMO_SUFFIX);
}

/** Where a student edition keeps the figures of a value's runs, in the order of their seeds. */
export function trialsFile(decision: Decision, value: string): string {
  const settings = trialSettings(decision, value, 0);
  return demoFile(stepAt(settings.step), scenarioOf(settings)).replace('.json.gz', '.trials.json.gz');
}
