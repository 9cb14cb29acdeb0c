/** The learner's own tests. This page opens their failures even while the step's tests fail. */
import { ownFailures, type OwnTest } from '../../runner/tests/own-tests.ts';
import { ownCountLines, ownFailureParts } from '../../runner/tests/render-own-tests.ts';
import { join, line, type Line } from '../../platform/text/line.ts';
import { tellPrinted } from '../../platform/text/printable.ts';
import { textBlock, type TextBlock } from '../screen/layout.ts';
import { pageKey, type Entry, type Page, type Session, type Shortcut } from '../session/page.ts';
import { showOwnEvents } from '../actions/show-events.ts';
import { isPassing, shownOwnFailure, stepOf, type WatchState } from '../session/state.ts';
import { failingRun, viewRun } from '../actions/view-run.ts';
import { ENTRIES, inMenu } from '../../course/content/menu-entries.ts';

const MARKS: Readonly<Record<OwnTest['state'], Line>> = {
  passed: line('  ok ', 'good'),
  failed: line('  x  ', 'bad'),
  broken: line('  x  ', 'bad'),
  waiting: line('  .  '),
};

export const ownTestsEntry: Entry = {
  name: ENTRIES.ownTests,
  run(session) {
    session.host.runExamples();
    session.show(ownTestsPage(0));
  },
};

/** For the result page. Until the step passes, this is only a count, in a row that nothing else needs. */
export function ownTestBlocks(state: WatchState): TextBlock[] {
  if (state.findings.ownTests?.areExamples) return [];
  const count = ownCountLines(state.findings.ownTests, ` (${inMenu(ENTRIES.ownTests)})`);
  const failure = shownOwnFailure(state);
  if (failure === undefined) return [{ priority: isPassing(state) ? 'high' : 'low', lines: count }];
  const { message, location } = ownFailureParts(failure, true);
  return [count, message, location].map((lines) => ({ priority: 'essential', lines, minRows: 2 }));
}

function ownTestsPage(index: number): Page {
  function selected({ findings }: WatchState): OwnTest | undefined {
    const failures = ownFailures(findings.ownTests);
    return failures[index % failures.length];
  }
  function onFailure(key: string, label: string, run: (session: Session, failure: OwnTest) => void): Shortcut {
    return pageKey([key], label, (session) => {
      const failure = selected(session.state);
      if (failure === undefined) session.notify('None of your own tests is failing.');
      else run(session, failure);
    });
  }
  return {
    bindings: [
      onFailure('right', 'next failure', (session) => session.show(ownTestsPage(index + 1))),
      onFailure('e', 'events', showOwnEvents),
      onFailure('v', 'view', viewFailure),
    ],
    staysOpen: () => true,
    content: (state) => contentOf(state, selected(state)),
  };
}

function viewFailure(session: Session, failure: OwnTest): void {
  const replay = failure.run?.replay;
  if (replay === undefined) session.notify('This test has no cluster run to view.');
  else viewRun(session, () => failingRun(replay, session.state));
}

function contentOf(state: WatchState, failure: OwnTest | undefined): TextBlock[] {
  const { tests, findings } = state;
  const results = findings.ownTests;
  if (tests.outcome?.trouble !== undefined) return note('Your tests will run once the step does. Press q to see why.');
  if (results === undefined || tests.isRunning) return note('Running the tests …');
  if (results.tests.length === 0) {
    return note(`Add a *.test.ts file to ${state.code}/${stepOf(state).folder}. See docs/writing-tests.md.`);
  }
  const others = results.tests.filter((test) => test !== failure);
  const list = [...others.map((test) => join(MARKS[test.state], line(test.title))), ...tellPrinted(results.printed)];
  if (failure === undefined) return [textBlock([...ownCountLines(results), ...list])];
  const { message, location, details } = ownFailureParts(failure, true);
  return [
    ...[ownCountLines(results), message, location].map(textBlock),
    { priority: 'low', lines: [...details, [], ...list], minRows: 1 },
  ];
}

function note(text: string): TextBlock[] {
  return [textBlock([line(`  ${text}`)])];
}
