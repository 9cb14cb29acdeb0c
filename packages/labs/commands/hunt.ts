import { resolve } from 'node:path';
import { codeFlag, codeFolder } from '../../../src/course/source/code-folder.ts';
import { onlyStep } from '../../../src/course/content/pick-step.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { huntInChild } from '../hunt/run-in-child.ts';
import { MAX_STATES } from '../hunt/find-counterexample.ts';
import { coverageLines, failureLines } from '../hunt/render.ts';
import { isHuntable } from '../hunt/scenarios.ts';
import { tellAbout } from '../../../src/runner/recording/show-run.ts';
import { tellBusy } from '../../../src/terminal/progress.ts';
import { displayOf } from '../../../src/terminal/display.ts';
import { line, textOf, type Line } from '../../../src/platform/text/line.ts';
import { toSvg } from '../../../src/terminal/svg.ts';
import { processIo } from '../../../src/terminal/io.ts';
import { openFailure } from '../../../src/playback/events/navigation.ts';
import { showEvents } from '../../../src/terminal-viewer/events/show.ts';
import type { Command } from '../../../src/cli/command.ts';
import type { Arguments } from '../../../src/platform/arguments.ts';
import { UsageError } from '../../../src/platform/refusal.ts';

const COLUMNS = 80;

export const hunt: Command = {
  name: 'hunt',
  summary: "Search for a minimal counterexample to a step's invariants and draw its sequence diagram.",
  usage: '<step> [flags]',
  flags: {
    code: codeFlag,
    states: { type: 'string', value: 'N', help: `maximum number of states to explore (default ${MAX_STATES})` },
    events: { type: 'boolean', help: "also step through the counterexample's events" },
    svg: { type: 'string', value: 'FILE', help: 'also save the diagram as an SVG image' },
  },
  examples: ['node rumor hunt 5', 'node rumor hunt 4 --states 100000'],
  async run(args) {
    const step = onlyStep(args.positionals);
    if (!isHuntable(step)) throw new UsageError(`hunt ${step.number}: only steps 2 to 7 can be searched`);
    const file = fileOf(args);
    const request = {
      step: step.number,
      code: codeFolder(args.text('code') ?? 'steps', step),
      states: args.wholeNumber('states', 1, 10_000_000) ?? MAX_STATES,
    };
    const result = await huntInChild(request, { onBusy: tellBusy });
    tellAbout({ printed: result.printed, ...('fault' in result && { fault: result.fault }) }, false);
    if ('fault' in result) return 1;
    if (args.on('events') && result.found)
      await showEvents(openFailure(result.found.histories, result.found.expected), processIo());
    const lines = result.found === undefined ? coverageLines(step, result) : failureLines(result.found, COLUMNS);
    displayOf({ plain: true }).print([...lines, ...(result.found === undefined ? [] : [rerunHint(step, args)])]);
    if (file !== undefined) write(file, lines, `${step.title}: ${lines.map(textOf).join(' ').replaceAll(/\s+/g, ' ')}`);
    return result.found === undefined ? 0 : 1;
  },
};

/** The search is deterministic, so it finds the same counterexample until the code is fixed. */
function rerunHint({ number }: Step, args: Arguments): Line {
  const code = args.text('code') === undefined ? '' : ` --code ${args.text('code')}`;
  return line(`Fix the code, then search again: node rumor hunt ${number}${code}`);
}

function fileOf(args: Arguments): string | undefined {
  const file = args.text('svg');
  if (file !== undefined && !file.endsWith('.svg'))
    throw new UsageError(`--svg ${file}: the file name must end in .svg`);
  return file;
}

function write(file: string, lines: readonly Line[], title: string): void {
  replaceFile(resolve(file), toSvg(lines, COLUMNS, title));
  process.stdout.write(`Wrote ${file}.\n`);
}
