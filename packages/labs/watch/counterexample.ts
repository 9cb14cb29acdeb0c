/** A minimal counterexample as a sequence diagram, or how far the search got without finding one. */
import { MAX_STATES } from '../hunt/find-counterexample.ts';
import { coverageLines, failureLines } from '../hunt/render.ts';
import type { HuntResult } from '../hunt/run-in-child.ts';
import { isHuntable } from '../hunt/scenarios.ts';
import type { Counterexample } from '../hunt/sequence-diagram.ts';
import { line, type Line } from '../../../src/platform/text/line.ts';
import { textBlock } from '../../../src/watch/screen/layout.ts';
import { pageKey, type Entry, type Page } from '../../../src/watch/session/page.ts';
import { search } from './search.ts';
import { showCounterexampleEvents } from '../../../src/watch/actions/show-events.ts';
import { shownFailure, stepOf, type WatchState } from '../../../src/watch/session/state.ts';
import { ENTRIES } from '../../../src/course/content/menu-entries.ts';

const MAX_DIAGRAM_COLUMNS = 80;

export const counterexampleEntry: Entry = {
  name: ENTRIES.counterexample,
  isAvailable: (state) => isHuntable(stepOf(state)),
  run(session) {
    const { findings, tests } = session.state;
    // Until the running tests report, the findings describe the previous save.
    if (findings.counterexample !== undefined && !tests.isRunning) {
      // The state holds what this package's search has returned.
      return session.show(counterexamplePage(findings.counterexample as Counterexample));
    }
    session.request({
      wait: { name: 'The search', text: 'Searching small clusters for a counterexample …' },
      run: (signal) => search(session.state, MAX_STATES, { signal }),
      onDone: (result) => session.show(pageFor(result, session.state)),
    });
  },
};

function pageFor(result: HuntResult, state: WatchState): Page {
  if ('fault' in result) return reportPage([line(result.fault.sentence)]);
  if (result.found !== undefined) return counterexamplePage(result.found);
  const caveat =
    shownFailure(state) === undefined ? [] : [[], line('The failing test checks something this search does not.')];
  return reportPage([...coverageLines(stepOf(state), result), ...caveat]);
}

function counterexamplePage(found: Counterexample): Page {
  return {
    bindings: [pageKey(['e'], 'events', (session) => showCounterexampleEvents(session, found))],
    content: (_state, { columns }) => [textBlock(failureLines(found, Math.min(MAX_DIAGRAM_COLUMNS, columns)))],
  };
}

function reportPage(lines: readonly Line[]): Page {
  return { content: () => [textBlock(lines)] };
}
