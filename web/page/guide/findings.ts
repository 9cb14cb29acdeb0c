/** The end of the course: the learner's findings, and a cluster of their own size. */
import { lessons } from 'generated:page';
import * as v from 'valibot';
import { button, el } from '../../../src/canvas/draw/controls.ts';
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
  findingOf,
  FINDINGS_FILE,
  FINDINGS_METHOD,
  FINDINGS_TITLE,
  findingsMarkdown,
  type Finding,
} from '../../../src/learner/model/findings.ts';
import { saveFile } from '../dom.ts';
import { storedRecord } from '../lesson/decision-store.ts';
import { createRecorder } from '../simulation/recorder.ts';
import { currentFiles, load, save } from '../store.ts';
import { describeError } from '../syntax-error.ts';
import { currentVisit, moveOn } from './visit.ts';
import { withPage } from '../../../src/learner/model/flow.ts';
import { DecisionPage } from '../../../src/learner/model/decision.ts';

const Sizing = v.object({
  size: v.object({ nodes: v.number(), writes: v.number(), bandwidth: v.number() }),
  answer: v.array(v.string()),
});
const EXAMPLE = { size: { nodes: 100, writes: 5, bandwidth: 100 }, answer: [] };

const recorder = createRecorder();

export function renderFindings(): HTMLElement {
  const decisions = lessons.flatMap(({ experiments }) => experiments.filter(isDecision));
  const findings = decisions.map((decision) => findingOf(new DecisionPage(decision, storedRecord(decision))));
  const download = (): void => {
    const text = findingsMarkdown(findings, load('sizing', EXAMPLE, Sizing).answer);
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

function renderFinding({ step, setting, choice, outcome, points }: Finding): HTMLElement[] {
  const link = el('a', { href: `#${step}` }, outcome);
  // The link may lead to the step that is already open.
  link.onclick = (): void => moveOn({ flow: withPage(currentVisit().flow, 'takeaway') });
  const result = choice === undefined ? link : outcome;
  const items = points.flatMap(({ label, text }) => [el('dt', {}, label), el('dd', {}, text)]);
  return [el('h3', {}, `${setting}: `, result), el('dl', {}, ...items)];
}

function renderSizing(findings: readonly Finding[]): HTMLElement {
  const stored = load('sizing', EXAMPLE, Sizing);
  const inputs = SIZE_FIELDS.map(({ name, quantity }) =>
    el('input', { type: 'number', step: quantity.isWhole === true ? '1' : 'any', value: String(stored.size[name]) }),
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
    show(['Measuring your code …']);
    for (const args of sizingRuns(findings)) {
      bytes.push(Number((await recorder.call('measure', currentFiles(), args.join(' '), [SIZING_READING]))[0]));
    }
    const paragraphs = describeSize(findings, bytes, size);
    save('sizing', { size, answer: paragraphs });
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
  show(stored.answer);
  return form;
}
