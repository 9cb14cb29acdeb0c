/** The map of the course, and the way to anything on it. */
import { courseMap, offersLibrary, type Destination } from '../../learner/model/course-map.ts';
import { pageAt } from '../../learner/pages/flow-pages.ts';
import { choose } from '../actions/choose.ts';
import { pageKey, type Session, type Shortcut } from '../session/page.ts';
import { stepOf } from '../session/state.ts';
import { pageHost } from '../shared/page-host.ts';
import { SharedPage } from '../shared/shared-page.ts';
import { openIncident } from './incidents.ts';

export const mapShortcut: Shortcut = {
  keys: ['l'],
  help: 'list the whole course',
  label: () => 'course',
  run: showMap,
};

function showMap(session: Session): void {
  session.host.readActivity();
  const rows = courseMap(pageHost(session));
  const titles = rows.map(({ title, isNested }) => (isNested === true ? `  ${title}` : title));
  const width = Math.max(...titles.map(({ length }) => length)) + 2;
  const here = rows.findIndex(({ code }) => code === String(stepOf(session.state).number));
  const choices = rows.map(({ code, note, to }, index) => ({
    code,
    text: `${titles[index]!.padEnd(width)}${note}${index === here ? ', you are here' : ''}`.trimEnd(),
    run: () => goTo(session, to),
  }));
  choose(session, { title: 'The course. Opening a step changes no files.', key: 'l', choices, selected: here });
}

export function goTo(session: Session, to: Destination): void {
  if (to.kind === 'step') return session.host.goTo(to.step);
  if (to.kind === 'incident') return openIncident(session, to.incident, afterIncident(session));
  const back = pageKey(['q'], undefined, () => session.show(undefined));
  const toMap = { ...pageKey(['return'], 'the whole course', showMap), isHighlighted: true };
  session.host.readActivity();
  new SharedPage(session, pageAt(to), {
    isModal: true,
    // A decision and the findings are about the saved code.
    staysOpen: ({ tests }) => to.kind === 'library' || !tests.isRunning,
    show: (page) => session.show(page),
    goTo: (next) => goTo(session, next),
    bindings: () => (to.kind === 'library' ? [toMap, back] : [back]),
  }).show();
}

function afterIncident(session: Session): { label: string; run(): void } {
  if (!offersLibrary(pageHost(session))) return { label: 'list the whole course', run: () => showMap(session) };
  return { label: 'go on to your library', run: () => goTo(session, { kind: 'library' }) };
}
