/** The incidents: a list, then each incident's briefing, hints, remedies and explanation. */
import { readIncidents, type Incident, type Remedy } from '../../../course/content/incidents.ts';
import { runForArguments } from '../../../course/scenario/wanted-run.ts';
import { ROOT } from '../../../platform/fs/root.ts';
import { line, type Line } from '../../../terminal/line.ts';
import { chooseIncidentCode } from '../../incidents/choose-code.ts';
import { briefingPage, explanationPage, hintPage, listPage, remedyPage } from '../../incidents/pages.ts';
import { textBlock } from '../screen/layout.ts';
import { pageKey, type Page, type RunToView, type Session, type Shortcut } from '../session/page.ts';
import { isPassing, stepOf } from '../session/state.ts';
import { viewRun } from '../actions/view-run.ts';
import { menuOf } from '../../../terminal/bindings.ts';

export const incidentsShortcut: Shortcut = {
  keys: ['g'],
  help: 'diagnose incidents',
  isAvailable: (state) => stepOf(state).reward === 'incidents' && isPassing(state),
  label: () => 'diagnose incidents',
  isHighlighted: true,
  needsPass: true,
  // As a request, so that a typo in an incident's files becomes a notice.
  run: (session) =>
    session.request({ run: () => readIncidents(ROOT), onDone: (all) => session.show(incidentList(all)) }),
};

/** What is shown of an incident in place of its briefing. */
interface Section {
  readonly lines: (columns: number) => Line[];
  readonly hintsShown?: number;
}

function incidentList(all: readonly Incident[]): Page {
  return {
    key: 'g',
    bindings: [openByNumber(all, 'open an incident'), pageKey(['q'], undefined, (session) => session.show(undefined))],
    isModal: true,
    content: (_state, { columns }) => [textBlock(listPage(all, columns))],
  };
}

function openByNumber(all: readonly Incident[], label?: string): Shortcut {
  const keys = all.map(({ number }) => String(number));
  return pageKey(keys, label, (session, key) => session.show(incidentPage(all, all[keys.indexOf(key)]!)));
}

function incidentPage(all: readonly Incident[], incident: Incident, section?: Section): Page {
  const show = (session: Session, next?: Section): void => session.show(incidentPage(all, incident, next));
  const watch = (session: Session, key: string): void => {
    const remedy = incident.remedies.find(({ letter }) => letter === key);
    play(session, incident, remedy, (next) => show(session, next));
  };
  const hintsShown = (section?.hintsShown ?? 0) + 1;
  const letters = incident.remedies.map(({ letter }) => letter);
  const bindings = [
    pageKey(['v'], 'view', watch),
    pageKey(['h'], 'hint', (session) =>
      show(session, { hintsShown, lines: (columns) => hintPage(incident, hintsShown, columns) }),
    ),
    pageKey(letters, 'try a remedy', watch),
    pageKey(['e'], 'explanation', (session) =>
      show(session, { lines: (columns) => explanationPage(incident, columns) }),
    ),
    pageKey(['q', 'escape'], undefined, (session) =>
      section === undefined ? session.show(incidentList(all)) : show(session),
    ),
    openByNumber(all),
  ];
  return {
    key: 'g',
    bindings,
    isModal: true,
    content(state, { columns, plain }) {
      // A narrow menu has no room for all the keys.
      const keys = plain || columns >= 80 ? [] : [[], line(`  Keys: ${menuOf(bindings, state).join(', ')}`, 'dim')];
      return [textBlock([...(section?.lines(columns) ?? briefingPage(incident, columns)), ...keys])];
    },
  };
}

function play(
  session: Session,
  incident: Incident,
  remedy: Remedy | undefined,
  show: (section?: Section) => void,
): void {
  const name = remedy === undefined ? 'incident' : 'remedy';
  let fallbackNote: string | undefined;
  const choose = async (): Promise<RunToView> => {
    const { code, note } = await chooseIncidentCode(incident, remedy, session.state.code);
    fallbackNote = note;
    return {
      ...runForArguments((remedy ?? incident).run, code),
      which: note === undefined ? name : 'reference solution',
    };
  };
  viewRun(session, choose, (recording) => {
    if (recording.fault !== undefined) return;
    show(remedy && { lines: (columns) => remedyPage(incident, remedy, recording, columns) });
    session.notify(fallbackNote);
  });
}
