/** What follows a right diagnosis: the remedies, the picture of the run, the real story, and the sizing exercise. */
import { articles } from 'generated:page';
import { button, el } from '../../../canvas/dom.ts';
import { withFlag, withScenario } from '../simulation/play-command.ts';
import type { Remedy } from '../../../../src/course/content/incidents.ts';
import { standardScenario } from '../../../../src/course/content/step-runs.ts';
import {
  NOT_PUBLISHED,
  type Investigation,
  type RemedyResult,
} from '../../../../src/course/incidents/investigation.ts';
import { HEADINGS } from '../../../../src/course/incidents/pages.ts';
import {
  checkSizing,
  isEstimate,
  sizingPage,
  sizingQuestions,
  type SizingQuestion,
} from '../../../../src/course/incidents/sizing.ts';
import { describeRefusal, readNumber } from '../../../../src/platform/text/read-number.ts';
import type { Lesson } from '../../shared/protocol.ts';
import { byId } from '../dom.ts';
import { revealPanel } from '../layout.ts';
import { play } from '../simulation/simulation.ts';
import { renderEvidence, renderRemedy, renderTable } from './evidence.ts';
import { renderPage, renderProse, showEvidence, whileSimulating } from './panel.ts';
import { linkTo } from '../destination-link.ts';

export function renderDebrief(investigation: Investigation, lesson: Lesson, signal: AbortSignal): HTMLElement {
  const { incident, symptom, swap, isReference } = investigation.attempt;
  const comparison = el('div');
  const invitation = el('span', {}, ' Try one.');
  const outcome = el('div', { role: 'status' });

  function watch(tried?: RemedyResult): void {
    const { scenario } = tried ?? symptom;
    const command =
      swap === undefined
        ? { args: (tried?.remedy ?? incident).run.join(' ') }
        : withScenario({ args: String(lesson.number) }, lesson, standardScenario(lesson), scenario);
    showEvidence(false);
    play(isReference ? withFlag(command, 'code', 'solutions') : command);
    byId('run-title').textContent = tried?.title ?? 'The incident';
  }

  function showCharts({ page }: RemedyResult, reveals = false): void {
    const show = (content: HTMLElement[]): void => byId('evidence').replaceChildren(...content);
    if (signal.aborted || page.dashboard === undefined) return;
    show(renderRemedy(page, () => show(renderEvidence(investigation.evidence))));
    showEvidence(true);
    if (reveals) revealPanel('simulation');
  }

  function tryRemedy(remedy: Remedy): Promise<void> {
    return whileSimulating(outcome, signal, async () => {
      const tried = await investigation.tryRemedy(remedy);
      if (tried === undefined) throw new Error(NOT_PUBLISHED);
      invitation.remove();
      showComparison();
      showCharts(tried);
      const charts = button('Show the charts', () => showCharts(tried, true), 'to-evidence primary');
      return [
        ...renderPage(tried.page),
        el(
          'p',
          { class: 'row' },
          charts,
          button('Watch this run', () => watch(tried)),
        ),
      ];
    });
  }

  function showComparison(): void {
    comparison.replaceChildren(renderTable(investigation.comparison()));
    const [none, ...cells] = comparison.querySelectorAll('td:first-child');
    none!.append(
      ' ',
      button('Watch it', () => watch(), 'link'),
    );
    for (const [index, cell] of cells.entries()) {
      cell.replaceChildren(button(cell.textContent, () => void tryRemedy(incident.remedies[index]!), 'link'));
    }
  }

  const sizing = el('div', { class: 'sizing', role: 'status' });
  const size = (): void =>
    void whileSimulating(sizing, signal, async () => {
      const questions = await sizingQuestions(investigation);
      return [renderQuestion({ investigation, questions, signal }, investigation.firstOpen(questions))];
    });
  if (incident.hasSizing)
    sizing.append(button(`${HEADINGS.sizing}${investigation.hasEstimates ? ': continue' : ''}`, size));
  showComparison();
  const story = el('details', {}, el('summary', {}, HEADINGS.explanation), renderProse(incident.explanation));
  const next = articles.find((article) => article.incident?.number === incident.number + 1);
  const library = linkTo({ kind: 'library' }, 'Go on to your library');
  library.className = 'primary';
  const toNext = next === undefined ? '' : el('a', { href: `#${next.id}` }, `Next incident: ${next.incident!.title}`);
  const onward = el('p', { class: 'offers row wrap' }, library, toNext);
  return el('div', {}, el('h3', {}, HEADINGS.remedies, invitation), comparison, outcome, story, sizing, onward);
}

interface Exercise {
  readonly investigation: Investigation;
  readonly questions: readonly SizingQuestion[];
  readonly signal: AbortSignal;
}

function renderQuestion(exercise: Exercise, index: number): HTMLElement {
  const { investigation, questions, signal } = exercise;
  const question = questions[index]!;
  const input = el('input', { inputmode: 'decimal', autocomplete: 'off', 'aria-label': 'Your estimate' });
  const form = el('form', { class: 'row' }, input, el('button', { class: 'primary' }, 'Check'));
  const result = el('div', { role: 'status' });
  const root = el('div', {}, ...renderPage(sizingPage(questions, index)), form, result);
  const showNext = (): void => {
    const next = renderQuestion(exercise, index + 1);
    root.replaceWith(next);
    next.querySelector('input')!.focus();
  };
  form.onsubmit = (event) => {
    event.preventDefault();
    const answer = readNumber(input.value, question.quantity);
    if (!isEstimate(answer)) {
      const refusal = `"${input.value}": ${describeRefusal(input.value, question.quantity)}.`;
      result.replaceChildren(el('p', { class: 'bad' }, refusal));
      return result.scrollIntoView({ block: 'nearest' });
    }
    form.remove();
    void whileSimulating(result, signal, async () => {
      const { paragraphs = [], table } = await checkSizing(question, answer);
      investigation.noteEstimate(question);
      const next = index + 1 < questions.length ? [button('Next question', showNext, 'primary')] : [];
      return [renderProse(paragraphs), ...(table ? [renderTable(table)] : []), ...next];
    });
  };
  return root;
}
