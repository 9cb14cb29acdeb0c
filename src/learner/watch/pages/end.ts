/** After the last step: what the learner built, and what to try next. */
import { resolve } from 'node:path';
import { gapsIn } from '../../../course/content/gaps.ts';
import { ALL_STEPS, fileOf } from '../../../course/content/steps.ts';
import { readIfThere } from '../../../platform/fs/files.ts';
import { ROOT } from '../../../platform/fs/root.ts';
import { line, type Line } from '../../../terminal/line.ts';
import { standingsOf, type Standing } from '../../model/standing.ts';
import { textBlock } from '../screen/layout.ts';
import type { Page, Shortcut } from '../session/page.ts';
import { isLastStep, isPassing, stepOf, type WatchState } from '../session/state.ts';
import { jumpToStep } from './steps.ts';

export const finishShortcut: Shortcut = {
  keys: ['n'],
  help: 'see what you built',
  isAvailable: (state) => isLastStep(state) && isPassing(state),
  label: () => 'finish',
  run: (session) => session.show(endPage(linesWritten(session.state))),
};

function endPage(written: number): Page {
  return {
    key: 'n',
    content: (state) => [textBlock(endLines(state, written))],
    bindings: [jumpToStep],
  };
}

/** The lines in the gaps of the learner's own files. */
function linesWritten({ code, saved }: WatchState): number {
  const own = ALL_STEPS.filter(({ number }) => saved.files[number - 1]?.file === 'own');
  const gaps = own.flatMap((step) => gapsIn(readIfThere(resolve(ROOT, code, fileOf(step))) ?? ''));
  return gaps.flatMap(({ lines }) => lines).filter((text) => text.trim() !== '').length;
}

function endLines(state: WatchState, written: number): Line[] {
  const { progress, saved } = state;
  const standings = standingsOf(saved.files, progress.tested, ALL_STEPS);
  const titlesOf = (wanted: Standing): string =>
    ALL_STEPS.filter((_, i) => standings[i] === wanted)
      .map(({ title }) => title.toLowerCase())
      .join(', ');
  const tests = Object.values(progress.tested).reduce((sum, tested) => sum + (tested.tests ?? 0), 0);
  const { reward } = stepOf(state);

  const sentences: string[] = [];
  if (standings.includes('done')) sentences.push(`You built: ${titlesOf('done')}.`);
  if (standings.includes('caught up')) sentences.push(`From the reference solutions: ${titlesOf('caught up')}.`);
  const challenges = ALL_STEPS.filter(({ number, optional }) => optional === true && number !== progress.current);
  if (reward === 'scorecard') sentences.push('Your own protocol passes every level. Press g for its scorecard.');
  for (const { number, title } of challenges)
    sentences.push(`Press ${number} for an optional challenge: ${title.toLowerCase()}.`);
  sentences.push('Export your code as a library: node rumor take-home ../my-gossip');
  sentences.push('Consul and Cassandra gossip like this. docs/next-steps.md has more to try.');
  sentences.push(`${written} lines written, ${tests} tests passed, ${progress.rounds} rounds simulated.`);
  return [line('  You finished the last step.', 'good'), ...sentences.map((text) => line(`  ${text}`))];
}
