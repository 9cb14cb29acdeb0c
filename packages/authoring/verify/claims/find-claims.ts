/** Finds the claims in lessons, incidents and slides, and the run that each is about. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readSettings, scenarioOf, TOUR_FILE } from '../../../canvas/runs.ts';
import { parseClaim } from '../../../../src/course/claims/claims.ts';
import { incidentPages } from '../../../../src/course/content/incident-pages.ts';
import { filesIn, readText } from '../../../../src/course/content/material.ts';
import { ALL_STEPS, findStep, stepAt } from '../../../../src/course/content/course-steps.ts';
import { mistakesOf } from '../../../../src/course/content/variants.ts';
import { runForArguments } from '../../../../src/course/scenario/command-line.ts';
import type { ClaimedRun } from '../../../../src/runner/claims/measure.ts';
import type { Finding } from '../finding.ts';
import { isApplication } from '../../../../src/sim/clients/workloads.ts';
import { isOfAbsentStep } from '../../../classroom/talk.ts';

export interface PageClaim extends ClaimedRun {
  readonly where: string;
  /** The source of the known mistake that runs in place of the step's own file. */
  readonly mistake: string | undefined;
}

type Run = Omit<ClaimedRun, 'conditions'> & { readonly mistakeTitle?: string | undefined };

const PLAY = /node rumor play (\d[^`]*)/;
const MISTAKE = /^<!-- mistake: (.+) -->/;
const SIMULATION = '<gossip-sim ';

export function pagesWithClaims(root: string): string[] {
  const lessons = ALL_STEPS.map(({ folder }) => `steps/${folder}/README.md`);
  const slides = filesIn(root, 'slides/content')
    .map((name) => `slides/content/${name}`)
    .filter((name) => !isOfAbsentStep(root, name));
  const pages = [...lessons, ...incidentPages(root), ...slides, TOUR_FILE, 'docs/next-steps.md'];
  return pages.filter((page) => page.endsWith('.md') && existsSync(join(root, page)));
}

/** A claim that cannot be read becomes a finding. */
export function claimsIn(root: string, page: string): (PageClaim | Finding)[] {
  const lines = readText(root, page).split('\n');
  return lines.flatMap((line, index): (PageClaim | Finding)[] => {
    const where = `${page}:${index + 1}`;
    try {
      const claim = parseClaim(line);
      if (claim === undefined) return [];
      const run = claim.play === undefined ? lastRunIn(lines.slice(0, index)) : playRun(claim.play);
      return [{ ...run, where, conditions: claim.conditions, mistake: mistakeSource(root, run) }];
    } catch (error) {
      return [{ where, problem: `has a claim that cannot be checked: ${(error as Error).message}` }];
    }
  });
}

function lastRunIn(lines: readonly string[]): Run {
  const index = lines.findLastIndex((line) => PLAY.test(line) || line.includes(SIMULATION));
  const line = lines[index];
  if (line === undefined) throw new Error('there is no play command or simulation above it');
  if (line.includes(SIMULATION)) return slideRun(line);
  // A mistake is named above the code block that the command starts.
  return { ...playRun(PLAY.exec(line)![1]!), mistakeTitle: MISTAKE.exec(lines[index - 2] ?? '')?.[1] };
}

function playRun(command: string): Run {
  const words = command.replace(/ --plain| --code \S+/g, '').trim();
  const { step, scenario, app, isObvious } = runForArguments(words.split(/\s+/), 'solutions').request;
  return { step: stepAt(step), scenario, app, isObvious };
}

function slideRun(tag: string): Run {
  const settings = readSettings({ getAttribute: (name) => new RegExp(` ${name}="([^"]*)"`).exec(tag)?.[1] ?? null });
  const step = findStep(settings.step);
  if (step === undefined) throw new Error(`there is no step ${settings.step}`);
  const app = isApplication(settings.view) ? settings.view : undefined;
  return { step, app, scenario: scenarioOf(settings), mistakeTitle: settings.mistake };
}

function mistakeSource(root: string, { step, mistakeTitle }: Run): string | undefined {
  if (mistakeTitle === undefined) return undefined;
  const source = mistakesOf(root, step).find(({ names }) => names.includes(mistakeTitle))?.source;
  if (source === undefined) throw new Error(`step ${step.number} has no known mistake "${mistakeTitle}"`);
  return source;
}
