/** The header's map of the course, and the pages that open from it. */
import { lessons } from 'generated:page';
import { el } from '../../canvas/dom.ts';
import { indexOfStep } from '../../../src/course/content/course-steps.ts';
import { labelOf } from '../../../src/course/content/step.ts';
import { courseMap, type MapRow } from '../../../src/learner/model/course-map.ts';
import { pageAt } from '../../../src/learner/pages/flow-pages.ts';
import type { Experiment } from '../../../src/course/content/experiments.ts';
import { withFinished } from '../../../src/learner/model/flow.ts';
import type { OpenPage } from '../../../src/learner/pages/page.ts';
import { advanceFlow, currentVisit } from './guide/visit.ts';
import { decisionPageOf } from './lesson/decision-store.ts';
import { byId, showChildren, showDialog } from './dom.ts';
import { currentRoute } from './route.ts';
import { pageHost } from './shared/page-host.ts';
import { renderPage } from './shared/shared-page.ts';
import { shownStanding } from './testing.ts';
import { on } from './events.ts';
import { linkTo } from './destination-link.ts';

on('pageChosen', (to) => {
  const lesson = lessons[to.kind === 'decision' ? indexOfStep(Number(to.decision.run[0])) : 0]!;
  // The dialog has a heading of its own.
  let heading = '';
  const open: OpenPage = (host) => {
    const { title = '', ...rest } = pageAt(to, decisionPageOf)(host);
    heading = title;
    return rest;
  };
  const page = renderPage(open, lesson, finishInOpenStep);
  showDialog(heading, page);
});

/** The map also opens the decision of the step behind it. */
function finishInOpenStep({ id }: Experiment): void {
  const own = currentVisit().flow.experiments.find((experiment) => experiment.id === id);
  if (own !== undefined) advanceFlow((flow) => withFinished(flow, own));
}

/** Test results arrive while the map is open. A click on a row that was replaced meanwhile would be lost. */
export function showCourseMap(): void {
  const list = byId('steps');
  const rows = courseMap(pageHost(lessons[0]!, () => undefined)).map(renderRow);
  const kept = rows.map((row, index) => (list.children[index]?.isEqualNode(row) === true ? list.children[index] : row));
  showChildren(list, kept);
}

function renderRow({ title, note, isNested, to }: MapRow): HTMLElement {
  const row = linkTo(to, to.kind === 'step' && isNested !== true ? `${labelOf(to.step.number)} ${title}` : title);
  row.append(' ', el('small', { class: 'dim' }, note));
  if (isNested === true) row.className = 'nested';
  else if (to.kind === 'step')
    row.className = `${shownStanding(lessons[indexOfStep(to.step.number)]!).replace(' ', '-')} step`;
  if (isNested !== true && row.getAttribute('href') === `#${currentRoute().page}`) row.ariaCurrent = 'step';
  return row;
}
