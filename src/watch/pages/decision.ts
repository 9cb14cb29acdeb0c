/** Draws a decision: one row for each value, with a mark for each run of the learner's code. */
import { conditionsOf, describeRow, SEEDS, trialArguments, type GoalRow } from '../../course/claims/decision.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import { runForArguments } from '../../course/scenario/command-line.ts';
import { join, line, type Line, type Style } from '../../platform/text/line.ts';
import { wrapLine } from '../../platform/text/wrap.ts';
import type { DecisionPage, TrialRunner } from '../../learner/model/decision.ts';
import { withFinished } from '../../learner/model/flow.ts';
import { detourShortcut, experimentPage } from '../actions/next.ts';
import { viewRun } from '../actions/view-run.ts';
import { textBlock, type Block } from '../screen/layout.ts';
import { pageKey, type Page, type Session, type Shortcut, type Viewport } from '../session/page.ts';

const MARKS = { unicode: { met: '◉', failed: '✘' }, ascii: { met: 'o', failed: 'x' } };
const AVERAGE_COLUMNS = 9;
/** The marks of one goal, their average, and a gap. */
const GOAL_COLUMNS = SEEDS.length + AVERAGE_COLUMNS + 2;
const QUESTION_ROWS = 2;
const BACKWARD = ['up', 'left', '-'];

/** Each value gets a new page, which cancels the runs of the one before. */
export function showDecision(session: Session): void {
  session.host.readActivity();
  const model = session.state.flow.decision!;
  const page = pageOf(model, session);
  const redraw = (): void => {
    session.show(page);
    const change = model.takeChange(session.state.activity);
    if (Object.keys(change).length > 0) session.dispatch({ type: 'activity', change });
    if (model.isWon) session.dispatch({ type: 'flow', flow: withFinished(session.state.flow, model.decision) });
  };
  redraw();
  if (!model.isPending) return;
  session.request({
    run: (signal) => model.run(runnerOf(model, session, signal), signal, redraw),
    // Plain mode prints only a page that is new.
    onDone: () => session.show(session.host.plain ? pageOf(model, session) : page),
  });
}

function requestOf(args: readonly string[], { state }: Session): RunRequest {
  return runForArguments(args, state.code).request;
}

function runnerOf({ decision }: DecisionPage, session: Session, signal: AbortSignal): TrialRunner {
  return {
    async measure(value, seeds, onRun) {
      const requests = seeds.map((seed) => requestOf(trialArguments(decision, value, seed), session));
      let fault: string | undefined;
      const all = await session.host.measure(requests, conditionsOf(decision), signal, (each) => {
        if ('fault' in each) fault ??= each.fault;
        else if (fault === undefined) onRun(each.figures);
      });
      fault ??= all.find((each) => 'fault' in each)?.fault;
      if (fault !== undefined) throw new Error(fault);
    },
    async explain(args, error) {
      const { sentence = (error as Error).message, place } =
        (await session.host.record(requestOf(args, session))).fault ?? {};
      return place === undefined ? sentence : `${sentence} (${place})`;
    },
  };
}

function pageOf(model: DecisionPage, session: Session): Page {
  const { plain } = session.host;
  // Plain mode may read whole lines, which cannot contain arrow keys.
  const choose: Shortcut = {
    ...pageKey(plain ? ['-', '+'] : ['up', 'down'], 'try a value', (_, key) => {
      if (model.select(model.index + (BACKWARD.includes(key) ? -1 : 1))) showDecision(session);
    }),
    aliases: ['left', 'right', '-', '+'],
    isHighlighted: true,
  };
  const view: Shortcut = {
    ...pageKey(['v'], undefined, () => {
      const { args, caption } = model.nextReplay();
      const title = caption.replace(/\.$/, '');
      viewRun(session, () => ({ request: requestOf(args, session), spot: {}, which: 'experiment', title }));
    }),
    label: () => (model.isTouched ? `view ${model.replayLabel}` : undefined),
  };
  const close = pageKey(['return'], undefined, () => session.show(undefined));
  const bindings = [choose, close, view, { ...detourShortcut, label: plain ? detourShortcut.label : undefined }];
  return experimentPage(bindings, (_, viewport) =>
    plain ? [textBlock(plainLines(model))] : blocksOf(model, viewport),
  );
}

/** In a low window, the verdict takes the place of the question, and the table stays where it is. */
function blocksOf(model: DecisionPage, viewport: Viewport): Block[] {
  const { text, tone } = model.message;
  const question = line(`  ${model.decision.prompt}`, 'bold');
  const message = line(`  ${text}`, tone);
  const table = textBlock(tableOf(model, viewport));
  if (!viewport.compact) {
    return [textBlock([question, []]), table, textBlock([[], message, []])];
  }
  const rows = wrapLine(tone === 'dim' ? question : message, viewport.columns);
  return [textBlock(rows.length < QUESTION_ROWS ? [...rows, []] : rows), table];
}

function tableOf({ decision: { options, goals }, trials, option }: DecisionPage, viewport: Viewport): Line[] {
  const width = Math.max(...options.map(({ label }) => label.length)) + 4;
  const hasMarks = width + goals.length * GOAL_COLUMNS <= viewport.columns + 2;
  const cellWidth = hasMarks ? GOAL_COLUMNS : Math.floor((viewport.columns - width) / goals.length);
  const { met, failed } = viewport.unicode ? MARKS.unicode : MARKS.ascii;
  const cellOf = ({ marks, count, average, isMet }: GoalRow, index: number): Line => {
    const drawn = SEEDS.map((_, run) =>
      line(run < marks.length ? (marks[run] ? met : failed) : '.', styleOf(marks[run])),
    );
    const tally = isMet === undefined || hasMarks ? '' : `${count} of ${SEEDS.length}`;
    const figure = (marks.length === 0 ? '' : average).padStart(AVERAGE_COLUMNS);
    return join(
      line(index === 0 ? '' : '  '),
      ...(hasMarks ? drawn : []),
      line(tally.padEnd(hasMarks ? 0 : cellWidth - AVERAGE_COLUMNS - 2), styleOf(isMet)),
      line(figure, 'bold'),
    );
  };
  const headingOf = (label: string): string =>
    label.length + 6 > cellWidth ? label.padEnd(cellWidth - 2) : `${label.padEnd(cellWidth - 5)}avg`;
  const headings = goals.map(({ label }) => headingOf(label)).join('  ');
  return [
    line(' '.repeat(width) + headings),
    ...options.map((each) =>
      join(
        line(`${each === option ? ' > ' : '   '}${each.label}`.padEnd(width), each === option ? 'bold' : 'plain'),
        ...trials.rows(each.value).map(cellOf),
      ),
    ),
  ];
}

function plainLines(model: DecisionPage): Line[] {
  const { decision, option, trials, isTouched, message } = model;
  const { value, label } = option;
  const hasEnded = message.tone !== 'dim' || model.hasRuns(value);
  const texts = hasEnded
    ? [
        `With ${label}:`,
        ...trials.rows(value).map(describeRow),
        message.tone === 'dim' ? '' : message.text,
        trials.describePrice(),
      ]
    : [isTouched ? '' : decision.prompt, `Trying ${label}, in ${SEEDS.length} runs.`];
  return texts.filter(Boolean).map((text) => line(`  ${text}`));
}

function styleOf(isMet: boolean | undefined): Style {
  if (isMet === undefined) return 'dim';
  return isMet ? 'good' : 'bad';
}
