/** The list of steps. Typing a number jumps to one. */
import { ALL_STEPS, dependenciesOf } from '../../course/content/steps.ts';
import { line, type Line } from '../../platform/text/line.ts';
import { standingsOf, type Standing, type Written } from '../../learner/model/standing.ts';
import { textBlock } from '../screen/layout.ts';
import { pageKey, type Page, type Shortcut } from '../session/page.ts';
import type { WatchState } from '../session/state.ts';
import { readStepNumber } from '../actions/step-actions.ts';
import { DIGITS } from '../../terminal/bindings.ts';

export const stepsShortcut: Shortcut = {
  keys: ['l'],
  help: 'list steps, or jump to one',
  run: (session) => session.show(stepsPage()),
};

function stepsPage(): Page {
  return {
    key: 'l',
    content: (state, { compact }) => [textBlock(stepLines(state, compact))],
    bindings: [jumpToStep],
  };
}

export const jumpToStep = pageKey(DIGITS, undefined, (session, key) => {
  readStepNumber(session, key, (step) => {
    if (step !== undefined) session.host.goTo(step);
  });
});

function stepLines({ progress, saved: { files } }: WatchState, compact: boolean): Line[] {
  const fileOf = (number: number): Written['file'] => files[number - 1]?.file ?? 'missing';
  const steps = ALL_STEPS.filter(({ number, optional }) => optional !== true || fileOf(number) !== 'missing');
  const standings = standingsOf(files, progress.tested, steps);
  const labels = steps.map(({ number }, i) => labelOf(standings[i]!, fileOf(number)));
  const rows = steps.map(({ number, title, optional }, i) => {
    const name = optional === true ? `${title} (optional)` : title;
    const text = ` ${String(number).padStart(2)}  ${labels[i]!.padEnd(11)}  ${name}`;
    return number === progress.current ? line(`${text}   <- you are here`, 'bold') : line(text);
  });

  const notes: string[] = [];
  if (labels.includes('caught up')) notes.push('caught up: uses the reference solution');
  if (labels.includes('not tested')) {
    notes.push('not tested: this step or an earlier one has changed. Its tests will rerun automatically.');
  }
  const open = steps[standings.indexOf('open')];
  if (open !== undefined && steps.some((step, i) => labels[i] === 'not done' && dependenciesOf(step).includes(open))) {
    notes.push(
      `not done: its tests fail. Each step builds on the earlier ones, and step ${open.number} is unfinished.`,
    );
  }
  return [
    line('  Press a step number to jump to it. Your files will not change.'),
    ...(compact ? [] : [[]]),
    ...rows,
    ...(notes.length === 0 ? [] : [[], ...notes.map((note) => line(`  ${note}`))]),
  ];
}

/** No step is left blank, which would look as if work had been lost. */
function labelOf(standing: Standing, file: Written['file']): string {
  if (standing === 'unknown') return 'not tested';
  if (standing !== 'open') return standing;
  if (file === 'starter') return 'not started';
  return file === 'missing' ? 'missing' : 'not done';
}
