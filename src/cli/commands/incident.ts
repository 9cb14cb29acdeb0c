import { join } from 'node:path';
import { isFullyWritten } from '../../course/content/gap-state.ts';
import { readIncidents, type Incident } from '../../course/content/incidents.ts';
import { OFFERS, stepsRunBy, STORE_STEP } from '../../course/content/course-steps.ts';
import { fileOf } from '../../course/content/step.ts';
import {
  investigate,
  NOT_PUBLISHED,
  queryFor,
  type Investigation,
  type Observe,
  type RemedyResult,
} from '../../course/incidents/investigation.ts';
import { evidencePage, HEADINGS, hintPage, VIEWS, type IncidentPage } from '../../course/incidents/pages.ts';
import {
  checkSizing,
  isEstimate,
  SIZING_QUESTIONS,
  sizingPage,
  sizingQuestions,
} from '../../course/incidents/sizing.ts';
import { BY_NODE, COUNTER_NAMES, type Order } from '../../course/incidents/tables.ts';
import { MAX_VARIANT, swapFor, withSwap } from '../../course/incidents/variants.ts';
import { codeFlag } from '../../course/source/code-folder.ts';
import type { NodeId } from '../../gossip/types.ts';
import { IncidentFault, observerOf, sharingRuns } from '../../learner/incidents/observe.ts';
import { pageLines } from '../../learner/incidents/pages.ts';
import { pictureOf } from '../../learner/incidents/picture.ts';
import { incidentStorage } from '../../learner/model/record/incident-activity.ts';
import { activityIn } from '../../learner/progress/folder-activity.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { recordAndShow } from '../../runner/recording/show-run.ts';
import { knowsUnicode } from '../../terminal/colour.ts';
import { displayOf } from '../../terminal/display.ts';
import { line, type Line } from '../../platform/text/line.ts';
import type { Command } from '../command.ts';
import type { Arguments } from '../../platform/arguments.ts';
import { UsageError } from '../../platform/refusal.ts';

/** With one of these, the command prints its answer instead of opening the viewer. */
const PRINTING_FLAGS = ['show', 'sort', 'node', 'answer', 'why', 'hint', 'remedy', 'play', 'explain', 'question'];

export const incident: Command = {
  name: 'incident',
  summary: 'Diagnose a production failure, played on your step 07.',
  usage: '[number] [flags]',
  flags: {
    show: { type: 'string', value: 'WHAT', help: 'print the dashboard, the counters, the logs or the keys' },
    sort: { type: 'string', value: 'COUNTER', help: 'print the counters, highest first' },
    node: {
      type: 'string',
      value: 'N',
      help: 'the node to show, to blame or to apply a remedy to; none blames no node',
    },
    answer: { type: 'string', value: 'N', help: 'your diagnosis, with --node; or your estimate, with --question' },
    why: { type: 'string', value: 'N', help: 'incident 6: your answer to the question that follows the diagnosis' },
    hint: { type: 'string', value: 'N', help: 'show the first N hints' },
    remedy: {
      type: 'string',
      value: 'LETTER',
      help: "draw this remedy's run over the incident's; add --play to watch it",
    },
    play: { type: 'boolean', help: 'watch the incident happen, including what no operator could see' },
    explain: { type: 'boolean', help: 'read what happened in the real system' },
    question: { type: 'string', value: 'N', help: `incident 6: size a cluster, in questions 1 to ${SIZING_QUESTIONS}` },
    variant: { type: 'string', value: 'N', help: `another culprit, from 1 to ${MAX_VARIANT}; the same for everyone` },
    code: { ...codeFlag, help: 'code to run: steps (the default once step 07 is written), solutions, or a folder' },
    plain: { type: 'boolean', help: 'print one line per round of a run; in a pipe, the briefing has all the evidence' },
  },
  examples: [
    'node rumor incident',
    'node rumor incident 2 --sort suspicions',
    'node rumor incident 2 --node 4 --answer 1',
    'node rumor incident 1 --remedy b',
  ],
  async run(args) {
    if (!OFFERS.incidents)
      throw new UsageError(`the incidents run on step ${STORE_STEP.number}, which is not part of this course`);
    const hasAction = checkActions(args);
    const incidents = readIncidents(ROOT);
    const display = displayOf({ plain: args.on('plain') });
    const isViewer = display.animated && display.keys && PRINTING_FLAGS.every((flag) => !isGiven(args, flag));
    if (args.positionals.length === 0 && !hasAction) {
      if (isViewer) return openViewer(incidents, codeOf(args));
      const list = { title: HEADINGS.list, choices: incidents.map(({ title }) => title) };
      display.print([...layOut(list, args), [], line('  Start with: node rumor incident 1')]);
      return 0;
    }
    const chosen = incidents.find(({ number }) => number === Number(args.positionals.join(' ')));
    if (chosen === undefined) throw new UsageError(`expected an incident number from 1 to ${incidents.length}`);
    try {
      const given = args.wholeNumber('variant', 1, MAX_VARIANT);
      const variant = given ?? incidentStorage(activityIn(ROOT)).load(chosen.id)?.variant ?? 1;
      if (isViewer) {
        const code = codeOf(args);
        return await openViewer(
          incidents,
          code,
          await investigate(chosen, variant, code !== 'solutions', observerOf(code)),
        );
      }
      display.print(await new Inquiry(chosen, args).respond());
      if (given === undefined && swapFor(chosen, variant) !== undefined) {
        process.stderr.write(`This is variant 1. For the one that you opened last, add --variant ${variant}.\n`);
      }
      return 0;
    } catch (error) {
      if (!(error instanceof IncidentFault)) throw error;
      process.stderr.write(error.message && `${error.message}\n`);
      return 1;
    }
  },
};

function isGiven(args: Arguments, flag: string): boolean {
  return incident.flags[flag]!.type === 'boolean' ? args.on(flag) : args.text(flag) !== undefined;
}

function codeOf(args: Arguments): string {
  return args.text('code') ?? (isStepWritten() ? 'steps' : 'solutions');
}

async function openViewer(all: readonly Incident[], code: string, first?: Investigation): Promise<never> {
  const { runIncidentViewer } = await import('../../watch/incident-viewer.ts');
  return runIncidentViewer(all, code, first);
}

/** Returns whether the flags ask for anything about one incident. */
function checkActions(args: Arguments): boolean {
  const has = (flag: string): boolean => args.text(flag) !== undefined;
  const actions = [args.on('play') || has('remedy'), args.on('explain')].filter(Boolean).length;
  if (actions > 1) throw new UsageError('use --explain without --play and --remedy');
  if (has('hint') && actions > 0) throw new UsageError('use --hint without --play, --remedy and --explain');
  const all =
    actions +
    [has('hint'), has('show') || has('sort'), has('answer') || has('question') || has('why')].filter(Boolean).length;
  if (all > 1) throw new UsageError('look at the evidence, answer, and try a remedy in separate commands');
  return all > 0 || has('node') || has('variant');
}

/** One command about one incident. */
class Inquiry {
  readonly #written: Incident;
  readonly #args: Arguments;
  readonly #variant: number;
  readonly #code: string;
  readonly #observe: Observe;

  constructor(written: Incident, args: Arguments) {
    this.#written = written;
    this.#args = args;
    this.#variant = args.wholeNumber('variant', 1, MAX_VARIANT) ?? 1;
    this.#code = codeOf(args);
    this.#observe = sharingRuns(observerOf(this.#code));
  }

  async respond(): Promise<Line[]> {
    const args = this.#args;
    const has = (flag: string): boolean => args.text(flag) !== undefined;
    const told = withSwap(this.#written, swapFor(this.#written, this.#variant));
    if (args.on('explain')) return this.#page({ title: HEADINGS.explanation, paragraphs: told.explanation });
    const hints = args.wholeNumber('hint', 1, Math.max(1, told.hints.length));
    if (hints !== undefined) return this.#page(hintPage(told.hints, hints));
    if (has('remedy')) return this.#remedy(args.text('remedy')!);
    if (has('question')) return this.#size();
    if (has('why')) return this.#followUp();
    if (has('show') || has('sort')) return this.#evidence(args.text('show') ?? 'counters');
    if (has('node') || has('answer')) return this.#diagnose();
    return this.#briefing();
  }

  async #open(): Promise<Investigation> {
    const investigation = await investigate(this.#written, this.#variant, this.#code !== 'solutions', this.#observe);
    for (const note of investigation.attempt.notes) process.stdout.write(`${note}\n`);
    return investigation;
  }

  async #briefing(): Promise<Line[]> {
    const investigation = await this.#open();
    if (this.#args.on('play')) await this.#play(investigation);
    const isPiped = this.#args.on('plain') && !process.stdout.isTTY && !this.#args.on('play');
    const views = isPiped ? VIEWS.toReversed() : VIEWS.slice(0, 1);
    const evidence = views.map((view) => evidencePage(investigation.evidence, view, { isWholeLog: true }));
    const onward =
      investigation.stage === 'remedies'
        ? this.#remedies(investigation)
        : this.#commands({ 'Name the faulty node, or none': '--node N', 'Get a hint': '--hint 1' });
    return [
      ...[investigation.briefing, ...evidence].flatMap((page) => [...this.#page(page), []]),
      ...this.#commands({ 'Read the counters, logs or keys': '--show counters' }),
      ...onward,
    ];
  }

  async #evidence(name: string): Promise<Line[]> {
    const view = VIEWS.find((each) => each === name);
    if (view === undefined) throw new UsageError(`--show ${name}: expected dashboard, counters, logs or keys`);
    const order = this.#order();
    const investigation = await this.#open();
    // A pipe gets every line and no title, for tools such as grep and sort.
    const isPiped = process.stdout.isTTY !== true;
    const selection = { node: this.#node(investigation), order, isWholeLog: isPiped };
    return this.#page(evidencePage(investigation.evidence, view, selection)).slice(isPiped ? 2 : 0);
  }

  #order(): Order {
    const name = this.#args.text('sort');
    const by = COUNTER_NAMES.find((each) => each === name);
    if (name !== undefined && by === undefined) {
      throw new UsageError(`--sort ${name}: expected one of ${COUNTER_NAMES.join(', ')}`);
    }
    return by === undefined ? BY_NODE : { by, isAscending: false };
  }

  #node({ evidence }: Investigation): NodeId | undefined {
    if (this.#args.text('node') === 'none') return undefined;
    return this.#args.wholeNumber('node', 0, evidence.counters.length - 1);
  }

  async #diagnose(): Promise<Line[]> {
    const { diagnosis } = this.#written;
    const blamed = this.#args.text('node');
    if (diagnosis === undefined) throw new UsageError('this incident has no diagnosis; try a remedy instead');
    if (blamed === undefined) throw new UsageError('--answer needs --node: the faulty node, or none');
    const answer = this.#args.wholeNumber('answer', 1, diagnosis.causes.length);
    const investigation = await this.#open();
    const node = this.#node(investigation);
    if (answer === undefined) {
      const commands = this.#commands({ 'Commit to a diagnosis': `--node ${blamed} --answer N` });
      return [...this.#page(investigation.causeQuestion), [], ...commands];
    }
    const verdict = await investigation.diagnose(node, answer - 1);
    if (!verdict.isRight) return this.#page(verdict);
    if (investigation.stage === 'remedies') return [...this.#page(verdict), [], ...this.#remedies(investigation)];
    const commands = this.#commands({ 'Look again': '--show dashboard', Answer: '--why N' });
    return [...this.#page(verdict), [], ...this.#page(investigation.followUpQuestion), [], ...commands];
  }

  async #followUp(): Promise<Line[]> {
    const { followUp } = this.#written;
    if (followUp === undefined) throw new UsageError('--why: this incident has no question after its diagnosis');
    const answer = this.#args.wholeNumber('why', 1, followUp.choices.length)!;
    const investigation = await this.#open();
    const verdict = investigation.answerFollowUp(answer - 1);
    return [...this.#page(verdict), ...(verdict.isRight ? [[], ...this.#remedies(investigation)] : [])];
  }

  #remedies(investigation: Investigation): Line[] {
    const sizing: Record<string, string> = this.#written.hasSizing ? { [HEADINGS.sizing]: '--question 1' } : {};
    const commands = { 'Try a remedy': '--remedy a', 'Watch it': '--play', [HEADINGS.explanation]: '--explain' };
    return [...this.#page(investigation.remedies), [], ...this.#commands({ ...commands, ...sizing })];
  }

  async #remedy(letter: string): Promise<Line[]> {
    const letters = this.#written.remedies.map((each) => each.letter);
    const index = letters.indexOf(letter.toLowerCase());
    if (index === -1) throw new UsageError(`--remedy ${letter}: expected one of ${letters.join(', ')}`);
    if (this.#args.text('node') === undefined) this.#startRemedy(index);
    const investigation = await this.#open();
    const remedy = investigation.attempt.incident.remedies[index]!;
    const tried = await investigation.tryRemedy(remedy, this.#node(investigation));
    if (tried === undefined) throw new UsageError(NOT_PUBLISHED);
    const display = displayOf({ plain: this.#args.on('plain') });
    if (display.animated) {
      if (this.#args.on('play')) await this.#play(investigation, tried);
      return this.#page(tried.page);
    }
    // Scripts read the run's `end:` line. Recording the run takes a while, so the charts come first.
    display.print([...this.#page(tried.page), []]);
    await this.#play(investigation, tried);
    return [];
  }

  /** Runs it beside the incident, on another core. Any failure is reported when its result is needed. */
  #startRemedy(index: number): void {
    const swap = swapFor(this.#written, this.#variant);
    const told = withSwap(this.#written, swap);
    this.#observe({ ...queryFor(told, told.remedies[index]!), swap }, this.#code === 'solutions').catch(
      () => undefined,
    );
  }

  async #size(): Promise<Line[]> {
    if (!this.#written.hasSizing) throw new UsageError('--question applies only to incident 6');
    const number = this.#args.wholeNumber('question', 1, SIZING_QUESTIONS)!;
    const questions = await sizingQuestions(await this.#open());
    const question = questions[number - 1]!;
    const page = sizingPage(questions, number - 1);
    const answer = this.#args.decimal('answer', question.quantity, isEstimate);
    if (answer === undefined) {
      return [...this.#page(page), [], ...this.#commands({ Answer: `--question ${number} --answer N` })];
    }
    const { paragraphs = [], table } = await checkSizing(question, answer);
    const next = number < SIZING_QUESTIONS ? [[], ...this.#commands({ Next: `--question ${number + 1}` })] : [];
    return [...this.#page({ title: page.title, paragraphs: [question.text, ...paragraphs], table }), ...next];
  }

  async #play(investigation: Investigation, tried?: RemedyResult): Promise<void> {
    const picture = pictureOf(investigation, this.#code, tried);
    if (picture === undefined) return void process.stdout.write('The picture of this run needs your own step 07.\n');
    const title = investigation.attempt.isReference ? 'Reference solution' : 'Your code';
    const options = { plain: this.#args.on('plain'), keys: true, ...picture.spot, title };
    // The viewer has already reported the fault.
    if ((await recordAndShow(picture.request, options)).fault !== undefined) throw new IncidentFault('');
  }

  #page(page: IncidentPage): Line[] {
    return layOut(page, this.#args);
  }

  #commands(flagsByPurpose: Readonly<Record<string, string>>): Line[] {
    const kept = ['variant', 'code'].flatMap((flag) => {
      const value = this.#args.text(flag);
      return value === undefined ? [] : [`--${flag} ${value}`];
    });
    const command = ['node rumor incident', this.#written.number, ...kept].join(' ');
    return Object.entries(flagsByPurpose).map(([purpose, flags]) => line(`  ${purpose}: ${command} ${flags}`));
  }
}

function layOut(page: IncidentPage, args: Arguments): Line[] {
  const unicode = process.stdout.isTTY === true && !args.on('plain') && knowsUnicode(process.env, process.platform);
  const lines = pageLines(page, { columns: process.stdout.columns || Infinity, unicode });
  return [line(`  ${page.title}`, page.tone ?? 'bold'), [], ...lines];
}

function isStepWritten(): boolean {
  const sources = stepsRunBy(STORE_STEP).map((each) => readIfThere(join(ROOT, 'steps', fileOf(each))));
  return sources.every((source) => source !== undefined && isFullyWritten(source));
}
