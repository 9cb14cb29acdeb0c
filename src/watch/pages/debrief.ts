/** What follows a right diagnosis: the remedies, the picture of the run, the real story, and the sizing exercise. */
import { NOT_PUBLISHED, type Investigation, type RemedyResult } from '../../course/incidents/investigation.ts';
import { checkSizing, sizingPage, sizingQuestions, type SizingQuestion } from '../../course/incidents/sizing.ts';
import { pictureOf } from '../../learner/incidents/picture.ts';
import { askNumber } from '../actions/ask-number.ts';
import { viewRun } from '../actions/view-run.ts';
import { pageKey, type Session, type Shortcut } from '../session/page.ts';
import { backTo, showIncidentPage, simulate } from './incident-page.ts';

/** `openNext` is undefined for the last incident. */
export function showDebrief(
  session: Session,
  investigation: Investigation,
  close: () => void,
  openNext?: () => void,
): void {
  const { incident, isReference } = investigation.attempt;
  const usesFallback = isReference && session.state.code !== 'solutions';
  const back = backTo(() => showDebrief(session, investigation, close, openNext));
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
    const why = pageKey(['return'], 'why?', () =>
      showIncidentPage(session, { title, paragraphs }, [charts, remedyKey, viewKey(tried), back]),
    );
    const charts = pageKey(['return'], 'charts', () => showResult(tried));
    showIncidentPage(session, tried.page, [{ ...why, isHighlighted: true }, remedyKey, viewKey(tried), back]);
  };
  const letters = incident.remedies.map(({ letter }) => letter);
  const remedyKey = pageKey(letters, 'try', (_, key) => {
    simulate(session, () => investigation.tryRemedy(incident.remedies[letters.indexOf(key)]!), showResult);
  });
  const explain = (): void => {
    showIncidentPage(session, investigation.explanation, [back]);
  };
  const size = (): void => {
    simulate(
      session,
      () => sizingQuestions(investigation),
      (questions) => showQuestion(session, { investigation, questions, back }, investigation.firstOpen(questions)),
    );
  };
  showIncidentPage(session, investigation.remedies, [
    remedyKey,
    viewKey(),
    pageKey(['w'], 'what really happened', explain),
    ...(incident.hasSizing ? [{ ...pageKey(['s'], 'size a cluster', size), isHighlighted: true }] : []),
    ...(openNext === undefined ? [] : [pageKey(['n'], 'next incident', openNext)]),
    backTo(close),
  ]);
}

interface Exercise {
  readonly investigation: Investigation;
  readonly questions: readonly SizingQuestion[];
  readonly back: Shortcut;
}

function showQuestion(session: Session, exercise: Exercise, index: number): void {
  const { investigation, questions, back } = exercise;
  const question = questions[index]!;
  const page = sizingPage(questions, index);
  const next = pageKey(['return'], 'next question', () => showQuestion(session, exercise, index + 1));
  const onward = index + 1 < questions.length ? [next, back] : [back];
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
  showIncidentPage(session, page, [pageKey(['return'], 'answer', ask), back]);
  ask();
}
