/** An incident's page: the briefing beside the evidence, the diagnosis, and then the debrief. */
import { button, el, numberField, readField } from '../../../canvas/dom.ts';
import type { Incident } from '../../../../src/course/content/incidents.ts';
import { dependenciesOf } from '../../../../src/course/content/course-steps.ts';
import {
  investigate,
  type Investigation,
  type Observe,
  type Verdict,
} from '../../../../src/course/incidents/investigation.ts';
import { HEADINGS, type IncidentPage } from '../../../../src/course/incidents/pages.ts';
import { incidentStorage } from '../../../../src/learner/model/record/incident-activity.ts';
import { activityStore, addActivity } from '../../shared/record-storage.ts';
import { MAX_VARIANT } from '../../../../src/course/incidents/variants.ts';
import type { Lesson } from '../../shared/protocol.ts';
import { byId, closeDialog, showDialog } from '../dom.ts';
import { revealPanel } from '../layout.ts';
import { createRecorder } from '../simulation/recorder.ts';
import { discardRun } from '../simulation/simulation.ts';
import { currentFiles } from '../store.ts';
import { hasPassed } from '../testing.ts';
import { renderDebrief } from './debrief.ts';
import { nodeList, renderEvidence } from './evidence.ts';
import { renderPage, renderProse, showEvidence, showProgress, whileSimulating } from './panel.ts';
import { currentRoute, updateHistory } from '../route.ts';

const recorder = createRecorder();
recorder.onProgress = showProgress;
const observe: Observe = (query, isReference) => recorder.call('observe', currentFiles(), query, isReference);
const storage = incidentStorage({ read: () => activityStore.read(), add: addActivity });

export function renderIncident(incident: Incident, lesson: Lesson): HTMLElement {
  const root = el('div', { class: 'prose investigation' });
  /** Without a variant, it continues the one that was open last. */
  function open(variant = storage.load(incident.id)?.variant ?? 1, startsOver = false): void {
    recorder.cancel();
    const query = incident.diagnosis!.culprit === undefined ? '' : `?variant=${variant}`;
    updateHistory({}, new URL(`#${currentRoute().page}${query}`, location.href).href);
    showEvidence(true);
    byId('evidence').replaceChildren(el('p', { class: 'dim simulating' }, 'Simulating…'));
    const hasOwnCode = [lesson, ...dependenciesOf(lesson)].every(hasPassed);
    void whileSimulating(root, recorder.signal, async () => {
      const investigation = await investigate(incident, variant, hasOwnCode, observe);
      investigation.resume(storage, startsOver);
      byId('evidence').replaceChildren(...renderEvidence(investigation.evidence));
      return renderCase(investigation, lesson, open);
    });
  }
  const linked = Number(currentRoute().variant);
  open(Number.isInteger(linked) && linked >= 1 && linked <= MAX_VARIANT ? linked : undefined);
  return root;
}

function renderCase(
  investigation: Investigation,
  lesson: Lesson,
  open: (variant: number, startsOver?: boolean) => void,
): HTMLElement[] {
  const { incident, variant, notes, isReference } = investigation.attempt;
  const hints = incident.hints.map((hint, index) =>
    el('details', {}, el('summary', {}, `Hint ${index + 1}`), renderProse([hint])),
  );
  const toEvidence = (): void => {
    showEvidence(true);
    revealPanel('simulation');
  };
  const number = numberField(el('input', { min: '1', max: String(MAX_VARIANT), value: String(variant) }));
  number.onchange = () => {
    const chosen = readField(number);
    if (number.reportValidity()) reopen(chosen);
  };
  const reopen = (wanted: number, startsOver = false): void => {
    closeDialog();
    discardRun();
    open(wanted, startsOver);
  };
  const askToStartOver = (): void =>
    showDialog(
      'Start over',
      HEADINGS.startOver,
      button('Erase and start over', () => reopen(variant, true), 'primary'),
    );
  const author = notes.join(' ') || `This runs on ${isReference ? 'the reference solution' : 'your code'}.`;
  const hasVariants = incident.diagnosis!.culprit !== undefined;
  return [
    el('h2', {}, investigation.title),
    renderProse(incident.briefing),
    button('Show the evidence', toEvidence, 'to-evidence'),
    renderDiagnosis(investigation, lesson),
    ...hints,
    el(
      'p',
      { class: 'row wrap dim' },
      author,
      hasVariants ? el('label', { class: 'row' }, 'Variant', number) : '',
      button('Start over', askToStartOver, 'link'),
    ),
  ];
}

function renderDiagnosis(investigation: Investigation, lesson: Lesson): HTMLElement {
  const nodes = nodeList(investigation.evidence, 'The faulty node', 'Choose…');
  nodes.required = true;
  nodes.options.add(el('option', { value: 'none' }, 'No node'), 1);
  const culprit = el('label', { class: 'row' }, HEADINGS.culprit, nodes);
  const debrief = (): HTMLElement => renderDebrief(investigation, lesson, recorder.signal);
  const { causeQuestion, followUpQuestion } = investigation;
  const followUp = (): HTMLElement =>
    renderQuestion(el('h3', {}, followUpQuestion.title), followUpQuestion, {
      action: 'Commit to this answer',
      judge: async (index) => investigation.answerFollowUp(index),
      next: debrief,
    });
  const next = (): HTMLElement => (investigation.stage === 'follow-up' ? followUp() : debrief());
  if (investigation.stage !== 'diagnosis') {
    const { culprit: node, causes } = investigation.attempt.incident.diagnosis!;
    const { text } = causes.find(({ isRight }) => isRight)!;
    const found = `Your diagnosis: ${text}${node === undefined ? '' : ` (node ${node})`}.`;
    return el('div', {}, el('p', { class: 'good' }, found), next());
  }
  return renderQuestion(culprit, causeQuestion, {
    action: 'Commit to this diagnosis',
    judge: (index) => investigation.diagnose(nodes.value === 'none' ? undefined : Number(nodes.value), index),
    next,
  });
}

interface Answering {
  readonly action: string;
  readonly judge: (index: number) => Promise<Verdict>;
  /** What follows a right answer. */
  readonly next: () => HTMLElement;
}

function renderQuestion(lead: HTMLElement, { title, choices = [] }: IncidentPage, answering: Answering): HTMLElement {
  const options = choices.map((text, index) =>
    el('label', {}, el('input', { type: 'radio', name: 'choice', value: String(index), required: '' }), text),
  );
  const group = el('div', { role: 'radiogroup', 'aria-label': title }, ...options);
  const commit = el('p', { class: 'commit' }, el('button', { class: 'primary' }, answering.action));
  const form = el('form', {}, lead, group, commit);
  const response = el('div', { role: 'status' });
  form.onsubmit = (event) => {
    event.preventDefault();
    const index = Number(new FormData(form).get('choice'));
    void whileSimulating(response, recorder.signal, async () => {
      const verdict = await answering.judge(index);
      if (verdict.isRight && form.isConnected) {
        form.remove();
        response.after(answering.next());
      }
      return renderPage(verdict);
    });
  };
  return el('div', {}, form, response);
}
