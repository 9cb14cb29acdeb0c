/** What follows a right diagnosis: the remedies, the picture of the run, the real story, and the sizing exercise. */
import { button, el } from '../../../src/canvas/draw/controls.ts';
import { withFlag, withScenario } from '../../../src/canvas/model/play-command.ts';
import type { Remedy } from '../../../src/course/content/incidents.ts';
import { standardScenario } from '../../../src/course/content/steps.ts';
import { NOT_PUBLISHED, type Investigation, type RemedyResult } from '../../../src/course/incidents/investigation.ts';
import { checkSizing, sizingQuestions, type SizingQuestion } from '../../../src/course/incidents/sizing.ts';
import type { Lesson } from '../../protocol.ts';
import { byId } from '../dom.ts';
import { play } from '../simulation/simulation.ts';
import { renderTable } from './evidence.ts';
import { renderProse, showEvidence, whileSimulating } from './panel.ts';

export function renderDebrief(investigation: Investigation, lesson: Lesson, signal: AbortSignal): HTMLElement {
  const { incident, symptom, swap, isReference } = investigation.attempt;
  const comparison = el('div');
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

  function tryRemedy(remedy: Remedy): Promise<void> {
    return whileSimulating(outcome, signal, async () => {
      const tried = await investigation.tryRemedy(remedy);
      if (tried === undefined) throw new Error(NOT_PUBLISHED);
      showComparison();
      const title = el('h3', {}, `${remedy.letter}) ${tried.title}`);
      return [title, renderProse(tried.paragraphs), button('Watch this run', () => watch(tried))];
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
    void whileSimulating(sizing, signal, async () => [renderQuestion(await sizingQuestions(investigation), 0, signal)]);
  if (incident.hasSizing) sizing.append(button('Size a cluster', size, 'primary'));
  showComparison();
  const story = el('details', {}, el('summary', {}, 'What really happened'), renderProse(incident.explanation));
  return el('div', {}, el('h3', {}, 'Which remedy would you ship? Try one.'), comparison, outcome, story, sizing);
}

function renderQuestion(questions: readonly SizingQuestion[], index: number, signal: AbortSignal): HTMLElement {
  const question = questions[index]!;
  const input = el('input', { type: 'number', min: '0', step: 'any', required: '', 'aria-label': 'Your estimate' });
  const form = el('form', { class: 'row' }, input, el('button', { class: 'primary' }, 'Check'));
  const result = el('div', { role: 'status' });
  const heading = el('h3', {}, `Size a cluster: question ${index + 1} of ${questions.length}`);
  const root = el('div', {}, heading, el('p', {}, question.text), form, result);
  const showNext = (): void => {
    const next = renderQuestion(questions, index + 1, signal);
    root.replaceWith(next);
    next.querySelector('input')!.focus();
  };
  form.onsubmit = (event) => {
    event.preventDefault();
    form.remove();
    void whileSimulating(result, signal, async () => {
      const { paragraphs, table } = await checkSizing(question, input.valueAsNumber);
      const next = index + 1 < questions.length ? [button('Next question', showNext, 'primary')] : [];
      return [renderProse(paragraphs), ...(table ? [renderTable(table)] : []), ...next];
    });
  };
  return root;
}
