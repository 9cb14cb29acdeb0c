/** What follows a right diagnosis: the remedies, the picture of the run, the real story, and the sizing exercise. */
import { NOT_PUBLISHED, type Investigation, type RemedyResult } from '../../course/incidents/investigation.ts';
import { checkSizing, sizingPage, sizingQuestions, type SizingQuestion } from '../../course/incidents/sizing.ts';
import { pictureOf } from '../../learner/incidents/picture.ts';
import { askNumber } from '../actions/ask-number.ts';
import { viewRun } from '../actions/view-run.ts';
import { pageKey, type Entry, type Session, type Shortcut } from '../session/page.ts';
import { backTo, onEnter, showIncidentPage, simulate } from './incident-page.ts';
import { SHARED_KEYS } from '../../terminal/shared-keys.ts';
import { HEADINGS } from '../../course/incidents/pages.ts';
import { capitalized } from '../../platform/text/sentence.ts';

/** Where the learner can go after an incident. */
export interface Onward {
  readonly label: string;
  readonly run: () => void;
}

export function wayEntries(ways: readonly Onward[]): Entry[] {
  return ways.map(({ label, run }) => ({ name: capitalized(label), run }));
}

/** Enter leads to the first of `ways`. */
export function showDebrief(
  session: Session,
  investigation: Investigation,
  close: () => void,
  ways: readonly Onward[],
): void {
  const { incident, isReference } = investigation.attempt;
  const usesFallback = isReference && session.state.code !== 'solutions';
  const reopen = (): void => showDebrief(session, investigation, close, ways);
  const back = backTo(reopen);
  const viewKey = (tried?: RemedyResult): Shortcut =>
    pageKey(['v'], 'watch it', () => {
      const picture = pictureOf(investigation, session.state.code, tried);
      if (picture === undefined) session.notify(NOT_PUBLISHED);
      else
        viewRun(session, () => ({
          ...picture,
          which: usesFallback ? 'reference solution' : tried ? 'remedy' : 'incident',
        }));
    });
  const showResult = (tried: RemedyResult | undefined): void => {
    if (tried === undefined) return session.notify(NOT_PUBLISHED);
    const { title, paragraphs } = tried.page;
    // In a low window, the charts push the text far down.
    const keys = [remedyKey, viewKey(tried), back];
    const charts = pageKey(SHARED_KEYS.layout.keys, 'charts', () => showResult(tried));
    const why = onEnter('why?', () =>
      showIncidentPage(session, { title, paragraphs }, [onEnter('compare the remedies', reopen), charts, ...keys]),
    );
    showIncidentPage(session, tried.page, [why, ...keys]);
  };
  const letters = incident.remedies.map(({ letter }) => letter);
  const remedyKey = pageKey(letters, 'try', (_, key) => {
    simulate(session, () => investigation.tryRemedy(incident.remedies[letters.indexOf(key)]!), showResult);
  });
  const explain = (): void => {
    const [{ label, run } = { label: 'back to the incident', run: close }] = ways;
    showIncidentPage(session, investigation.explanation, [onEnter(label, run), back], { entries });
  };
  const size = (): void => {
    simulate(
      session,
      () => sizingQuestions(investigation),
      (questions) =>
        showQuestion(session, { investigation, questions, leave: reopen }, investigation.firstOpen(questions)),
    );
  };
  const entries = [...(incident.hasSizing ? [{ name: HEADINGS.sizing, run: size }] : []), ...wayEntries(ways)];
  const keys = [onEnter('what really happened', explain), remedyKey, viewKey(), backTo(close)];
  const keyHelp = incident.hasSizing ? `the menu also has "${HEADINGS.sizing}"` : undefined;
  showIncidentPage(session, investigation.remedies, keys, { entries, keyHelp });
}

interface Exercise {
  readonly investigation: Investigation;
  readonly questions: readonly SizingQuestion[];
  readonly leave: () => void;
}

function showQuestion(session: Session, exercise: Exercise, index: number): void {
  const { investigation, questions, leave } = exercise;
  const back = backTo(leave);
  const question = questions[index]!;
  const page = sizingPage(questions, index);
  const next = onEnter('next question', () => showQuestion(session, exercise, index + 1));
  const onward = index + 1 < questions.length ? [next, back] : [onEnter('remedies', leave), back];
  const onNumber = (answer: number): void => {
    simulate(
      session,
      () => checkSizing(question, answer),
      (result) => {
        investigation.noteEstimate(question);
        showIncidentPage(session, { title: page.title, ...result }, onward);
      },
    );
  };
  const { quantity } = question;
  const ask = (): void => askNumber(session, { text: 'Type a number and press enter:', quantity, onNumber });
  showIncidentPage(session, page, [onEnter('answer', ask), back]);
  ask();
}
