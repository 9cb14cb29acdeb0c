/** The end of the course: the learner's findings, and a cluster of their own size. */
import { lessons } from 'generated:page';
import { button, el } from '../../../src/browser-viewer/controls.ts';
import { isDecision } from '../../../src/course/claims/decision.ts';
import {
  describeSize,
  refuseSize,
  SIZE_FIELDS,
  SIZING_READING,
  sizingRuns,
  type ClusterSize,
} from '../../../src/learner/model/cluster-size.ts';
import {
  FINDINGS_FILE,
  FINDINGS_METHOD,
  FINDINGS_TITLE,
  findingsMarkdown,
  findingsOf,
  type Finding,
} from '../../../src/learner/model/findings.ts';
import { estimateIn, noteEstimate } from '../../../src/learner/model/record/estimate-activity.ts';
import { saveFile } from '../dom.ts';
import { activityStore, addActivity } from '../../record-storage.ts';
import { createRecorder } from '../simulation/recorder.ts';
import { currentFiles } from '../store.ts';
import { writtenSteps } from '../testing.ts';
import { describeError } from '../syntax-error.ts';
import { currentVisit, moveOn } from './visit.ts';
import { withPage } from '../../../src/learner/model/flow.ts';

const EXAMPLE: ClusterSize = { nodes: 100, writes: 5, bandwidth: 100 };

const recorder = createRecorder();

export function renderFindings(): HTMLElement {
  const decisions = lessons.flatMap(({ experiments }) => experiments.filter(isDecision));
  const findings = findingsOf(decisions, activityStore.read(), writtenSteps());
  const download = (): void => {
    const text = findingsMarkdown(findings, estimateIn(activityStore.read(), writtenSteps()));
    saveFile(FINDINGS_FILE, new Blob([text], { type: 'text/markdown' }));
  };
  return el(
    'div',
    { class: 'findings' },
    el('h2', {}, FINDINGS_TITLE),
    ...findings.flatMap(renderFinding),
    el('p', { class: 'dim' }, FINDINGS_METHOD, ' ', button('Save as a file', download)),
    el('h2', {}, 'Size a cluster'),
    renderSizing(findings),
  );
}

function renderFinding({ step, setting, choice, outcome, isOutdated, points }: Finding): HTMLElement[] {
  const link = el('a', { href: `#${step}` }, outcome);
  // The link may lead to the step that is already open.
  link.onclick = (): void => moveOn({ flow: withPage(currentVisit().flow, 'takeaway') });
  const result = choice === undefined || isOutdated ? link : outcome;
  const items = points.flatMap(({ label, text }) => [el('dt', {}, label), el('dd', {}, text)]);
  return [el('h3', {}, `${setting}: `, result), el('dl', {}, ...items)];
}

function renderSizing(findings: readonly Finding[]): HTMLElement {
  const lastSize = activityStore.read().estimates['cluster']?.size ?? EXAMPLE;
  const inputs = SIZE_FIELDS.map(({ name, quantity }) =>
    el('input', { type: 'number', step: quantity.isWhole === true ? '1' : 'any', value: String(lastSize[name]) }),
  );
  const answer = el('div', { role: 'status' });
  const show = (paragraphs: readonly string[]): void =>
    answer.replaceChildren(...paragraphs.map((text) => el('p', {}, text)));

  async function estimate(): Promise<string[]> {
    const values = inputs.map(({ valueAsNumber }) => valueAsNumber);
    const refused = SIZE_FIELDS.findIndex((field, index) => refuseSize(field, values[index]!) !== undefined);
    const field = SIZE_FIELDS[refused];
    if (field !== undefined) return [`${field.label}: ${refuseSize(field, values[refused]!)}`];
    const [nodes = 0, writes = 0, bandwidth = 0] = values;
    const size: ClusterSize = { nodes, writes, bandwidth };
    const bytes: number[] = [];
    const files = writtenSteps();
    show(['Measuring your code …']);
    for (const args of sizingRuns(findings)) {
      bytes.push(Number((await recorder.call('measure', currentFiles(), args.join(' '), [SIZING_READING]))[0]));
    }
    const paragraphs = describeSize(findings, bytes, size);
    addActivity(noteEstimate(activityStore.read(), files, size, paragraphs));
    return paragraphs;
  }

  const labels = SIZE_FIELDS.map(({ label }, index) => el('label', {}, label, inputs[index]!));
  const form = el('form', { class: 'cluster-size' }, ...labels, el('button', {}, 'Estimate'), answer);
  form.onsubmit = (event): void => {
    event.preventDefault();
    void estimate()
      .then(show, async (error) => show([await describeError(error)]))
      .then(() => answer.scrollIntoView({ block: 'nearest' }));
  };
  show(estimateIn(activityStore.read(), writtenSteps()));
  return form;
}
