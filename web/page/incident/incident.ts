/** An incident's page: the briefing beside the evidence, the diagnosis, and then the debrief. */
import { button, el } from '../../../src/canvas/draw/controls.ts';
import type { Incident } from '../../../src/course/content/incidents.ts';
import { dependenciesOf } from '../../../src/course/content/steps.ts';
import { investigate, type Investigation, type Observe } from '../../../src/course/incidents/investigation.ts';
import { MAX_VARIANT } from '../../../src/course/incidents/variants.ts';
import type { Lesson } from '../../protocol.ts';
import { byId } from '../dom.ts';
import { revealPanel } from '../layout.ts';
import { createRecorder } from '../simulation/recorder.ts';
import { currentFiles } from '../store.ts';
import { hasPassed } from '../testing.ts';
import { renderDebrief } from './debrief.ts';
import { nodeList, renderEvidence } from './evidence.ts';
import { renderProse, showEvidence, whileSimulating } from './panel.ts';

const recorder = createRecorder();
const observe: Observe = (query, isReference) => recorder.call('observe', currentFiles(), query, isReference);

export function renderIncident(incident: Incident, lesson: Lesson): HTMLElement {
  const root = el('div', { class: 'prose investigation' });
  function open(variant: number): void {
    recorder.cancel();
    showEvidence(true);
    byId('evidence').replaceChildren(el('p', { class: 'dim' }, 'Simulating…'));
    const hasOwnCode = [lesson, ...dependenciesOf(lesson)].every(hasPassed);
    void whileSimulating(root, recorder.signal, async () => {
      const investigation = await investigate(incident, variant, hasOwnCode, observe);
      byId('evidence').replaceChildren(...renderEvidence(investigation.evidence));
      return renderCase(investigation, lesson, open);
    });
  }
  open(1);
  return root;
}

function renderCase(investigation: Investigation, lesson: Lesson, open: (variant: number) => void): HTMLElement[] {
  const { incident, variant, notes, isReference } = investigation.attempt;
  const hints = incident.hints.map((hint, index) =>
    el('details', {}, el('summary', {}, `Hint ${index + 1}`), renderProse([hint])),
  );
  const toEvidence = (): void => {
    showEvidence(true);
    revealPanel('simulation');
  };
  const number = el('input', {
    type: 'number',
    min: '1',
    max: String(MAX_VARIANT),
    value: String(variant),
    required: '',
  });
  number.onchange = () => number.reportValidity() && open(number.valueAsNumber);
  const author = notes.join(' ') || `This runs on ${isReference ? 'the reference solution' : 'your code'}.`;
  const hasVariants = incident.diagnosis!.culprit !== undefined;
  return [
    el('h2', {}, investigation.title),
    renderProse(incident.briefing),
    button('Show the evidence', toEvidence, 'to-evidence'),
    renderDiagnosis(investigation, lesson),
    ...hints,
    el('p', { class: 'row wrap dim' }, author, hasVariants ? el('label', { class: 'row' }, 'Variant', number) : ''),
  ];
}

function renderDiagnosis(investigation: Investigation, lesson: Lesson): HTMLElement {
  const nodes = nodeList(investigation.evidence, 'The faulty node', 'Choose…');
  nodes.required = true;
  nodes.options.add(el('option', { value: 'none' }, 'No node'), 1);
  const causes = investigation.attempt.incident.diagnosis!.causes.map(({ text }, index) =>
    el('label', {}, el('input', { type: 'radio', name: 'cause', value: String(index), required: '' }), text),
  );
  const form = el(
    'form',
    {},
    el('label', { class: 'row' }, 'Which node is at fault?', nodes),
    el('div', { role: 'radiogroup', 'aria-label': 'What is wrong?' }, ...causes),
    el('button', { class: 'primary' }, 'Commit to this diagnosis'),
  );
  const response = el('div', { role: 'status' });
  form.onsubmit = (event) => {
    event.preventDefault();
    const node = nodes.value === 'none' ? undefined : Number(nodes.value);
    const cause = Number(new FormData(form).get('cause'));
    void whileSimulating(response, recorder.signal, async () => {
      const { isRight, paragraphs } = await investigation.diagnose(node, cause);
      if (!isRight) return [el('h3', { class: 'bad' }, 'The evidence does not fit.'), renderProse(paragraphs)];
      form.replaceWith(el('h3', { class: 'good' }, 'That is the cause.'));
      response.after(renderDebrief(investigation, lesson, recorder.signal));
      return [renderProse(paragraphs)];
    });
  };
  return el('div', {}, form, response);
}
