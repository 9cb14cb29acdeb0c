import { join } from 'node:path';
import { isFullyWritten } from '../../course/content/gap-state.ts';
import { readIncidents, type Incident, type Remedy } from '../../course/content/incidents.ts';
import { ALL_STEPS, dependenciesOf, fileOf } from '../../course/content/steps.ts';
import { runForArguments } from '../../course/scenario/wanted-run.ts';
import { codeFlag } from '../../course/source/code-folder.ts';
import { chooseIncidentCode } from '../../learner/incidents/choose-code.ts';
import { briefingPage, explanationPage, hintPage, listPage, remedyPage } from '../../learner/incidents/pages.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { recordAndShow } from '../../runner/playback/show-run.ts';
import { displayOf } from '../../terminal/display.ts';
import { line, type Line } from '../../terminal/line.ts';
import { UsageError, type Arguments, type Command } from '../../terminal/usage.ts';
import type { Recording } from '../../recording/recording.ts';

export const incident: Command = {
  name: 'incident',
  summary: 'Diagnose a production failure, played on your step 07.',
  usage: '[number] [flags]',
  flags: {
    play: { type: 'boolean', help: 'watch the incident happen' },
    hint: { type: 'string', value: 'N', help: 'show the first N hints' },
    remedy: { type: 'string', value: 'LETTER', help: 'watch what this remedy does' },
    explain: { type: 'boolean', help: 'read what happened in the real system' },
    code: { ...codeFlag, help: 'code to run: steps (the default once step 07 is written), solutions, or a folder' },
    plain: { type: 'boolean', help: 'print one line per round instead of redrawing the screen' },
  },
  examples: ['node rumor incident', 'node rumor incident 1 --play', 'node rumor incident 1 --remedy b'],
  async run(args) {
    const actions = [args.on('play'), args.text('remedy') !== undefined, args.on('explain')].filter(Boolean);
    if (actions.length > 1) throw new UsageError('use only one of --play, --remedy and --explain');
    const wantsHint = args.text('hint') !== undefined;
    if (wantsHint && actions.length > 0) throw new UsageError('use --hint without --play, --remedy and --explain');
    const incidents = readIncidents(ROOT);
    const display = displayOf({ plain: args.on('plain') });
    const columns = process.stdout.columns || Infinity;
    if (args.positionals.length === 0 && actions.length === 0 && !wantsHint) {
      display.print([...listPage(incidents, columns), [], line('  Start with: node rumor incident 1')]);
      return 0;
    }

    const chosen = incidents.find(({ number }) => number === Number(args.positionals.join(' ')));
    if (chosen === undefined) throw new UsageError(`expected an incident number from 1 to ${incidents.length}`);
    const page = await investigate(chosen, args, columns);
    if (page === undefined) return 1;
    display.print(args.on('explain') ? page : [...page, [], ...nextCommands(chosen, args.text('code'))]);
    return 0;
  },
};

/** Plays the run that the flags ask for, if any, and returns the page to print. Undefined if the step's code failed. */
async function investigate(chosen: Incident, args: Arguments, columns: number): Promise<Line[] | undefined> {
  if (args.on('explain')) return explanationPage(chosen, columns);
  const hints = args.wholeNumber('hint', 1, Math.max(1, chosen.hints.length));
  if (hints !== undefined) return hintPage(chosen, hints, columns);
  const letter = args.text('remedy');
  if (letter === undefined) {
    if (args.on('play') && (await play(chosen, undefined, args)) === undefined) return undefined;
    return briefingPage(chosen, columns);
  }
  const remedy = chosen.remedies.find((each) => each.letter === letter.toLowerCase());
  if (remedy === undefined) {
    const letters = chosen.remedies.map((each) => each.letter).join(', ');
    throw new UsageError(`--remedy ${letter}: expected one of ${letters}`);
  }
  const film = await play(chosen, remedy, args);
  return film && remedyPage(chosen, remedy, film, columns);
}

async function play(chosen: Incident, remedy: Remedy | undefined, args: Arguments): Promise<Recording | undefined> {
  const wanted = args.text('code') ?? (isStepWritten() ? 'steps' : 'solutions');
  const { code, note } = await chooseIncidentCode(chosen, remedy, wanted);
  const { request, spot } = runForArguments((remedy ?? chosen).run, code);
  const title = code === 'solutions' ? 'Reference solution' : 'Your code';
  const { film, fault } = await recordAndShow(request, {
    plain: args.on('plain'),
    keys: true,
    ...spot,
    title,
    needsResult: remedy !== undefined,
  });
  if (args.on('plain') || !process.stdout.isTTY) {
    const command = `node rumor play ${(remedy ?? chosen).run.join(' ')} --code ${code} --plain --node 4`;
    process.stdout.write(`To select a node, such as node 4: ${command}\n`);
  }
  if (note !== undefined) process.stdout.write(`${note}\n`);
  return fault === undefined ? film : undefined;
}

function isStepWritten(): boolean {
  const step = ALL_STEPS.find(({ reward }) => reward === 'incidents')!;
  const sources = [...dependenciesOf(step), step].map((each) => readIfThere(join(ROOT, 'steps', fileOf(each))));
  return sources.every((source) => source !== undefined && isFullyWritten(source));
}

function nextCommands({ number }: Incident, code: string | undefined): Line[] {
  const command = `node rumor incident ${number}${code === 'solutions' ? ' --code solutions' : ''}`;
  return [
    line(`  Watch the incident:    ${command} --play`),
    line(`  Get a hint:            ${command} --hint 1`),
    line(`  Try a remedy:          ${command} --remedy a`),
    line(`  What really happened:  ${command} --explain`),
  ];
}
