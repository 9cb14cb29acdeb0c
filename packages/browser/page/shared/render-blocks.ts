/** Turns the blocks of a page of `src/learner/pages` into elements. */
import { documents } from 'generated:page';
import { button, el, setText } from '../../../canvas/dom.ts';
import { trialRows, renderDays } from '../../../canvas/views.ts';
import { LETTERS } from '../../../../src/course/content/questions.ts';
import type { Takeaway } from '../../../../src/course/content/takeaways.ts';
import type { Action, Block, FormBlock, ReplicasBlock, TrialsBlock } from '../../../../src/learner/pages/page.ts';
import { saveFile } from '../dom.ts';
import { ReplicaFigure } from '../guide/replicas.ts';
import { showDocument } from '../lesson/markdown.ts';
import { ConcludedRun } from './concluded-run.ts';
import { linkTo } from '../destination-link.ts';
import { settingsView } from './settings-form.ts';
import { renderExport } from '../export-library.ts';

export interface BlockView<Shown = Block> {
  show(block: Shown): HTMLElement[];
}

export function viewOf(block: Block): BlockView {
  if (block.kind === 'run') return new ConcludedRun(block);
  if (block.kind === 'trials') return trialsView(block);
  if (block.kind === 'form') return formView(block);
  if (block.kind === 'settings') return settingsView(block);
  if (block.kind === 'replicas') return replicasView(block);
  if (block.kind === 'answer') return answerView();
  let shown: { readonly json: string; readonly elements: HTMLElement[] } | undefined;
  return {
    show(next) {
      const json = JSON.stringify(next);
      if (json !== shown?.json) shown = { json, elements: render(next) };
      return shown.elements;
    },
  };
}

function render(block: Block): HTMLElement[] {
  switch (block.kind) {
    case 'question':
      return [el('p', {}, el('strong', {}, `${block.title}.`), ` ${block.text} ${block.terms ?? ''}`.trimEnd())];
    case 'text':
      return [
        el('p', { class: block.tone ?? '' }, block.tone === 'warning' ? el('strong', {}, block.text) : block.text),
      ];
    case 'footnote':
      return [el('p', { class: 'dim' }, block.text)];
    case 'list':
      return [el('ul', {}, ...block.items.map(renderItem))];
    case 'points': {
      const { takeaway, to } = block;
      const [name = '', outcome = ''] = takeaway.headline.split(/(?<=^[^:]*: )/);
      const link = to && linkTo(to, outcome);
      link?.classList.add('link');
      return [el('h3', {}, name, link ?? outcome), renderPoints(takeaway)];
    }
    case 'choices': {
      const buttons = block.choices.map((text, index) =>
        button(`${LETTERS[index]}) ${text}`, () => block.choose(LETTERS[index]!)),
      );
      return [el('div', { class: 'answers', role: 'group', 'aria-label': block.label }, ...buttons)];
    }
    case 'offers':
    case 'buttons':
      return [el('p', { class: 'offers row wrap' }, ...block.actions.flatMap(renderAction))];
    case 'reading': {
      const present = block.documents.filter(({ path }) => path in documents);
      const links = present.map(({ label, path }) => button(label, () => showDocument(path), 'link'));
      return [el('p', { class: 'row wrap' }, ...links)];
    }
    case 'export':
      return renderExport();
    case 'days':
      return [renderDays(block.rows, block.latest)];
    case 'file': {
      const save = (): void => saveFile(block.name, new Blob([block.content], { type: 'text/markdown' }));
      return [el('p', { class: 'dim' }, block.note, ' ', button('Save as a file', save))];
    }
    default:
      return [];
  }
}

function renderItem(item: string): HTMLElement {
  const end = item.indexOf(':') + 1;
  return el('li', {}, el('strong', {}, item.slice(0, end)), item.slice(end));
}

export function renderPoints({ points }: Takeaway): HTMLElement {
  return el('dl', {}, ...points.flatMap(({ label, text }) => [el('dt', {}, label), el('dd', {}, text)]));
}

function renderAction({ label, isPrimary, run }: Action): HTMLElement[] {
  if (typeof run === 'function') return [button(label, run, isPrimary === true ? 'primary' : '')];
  const link = linkTo(run, label);
  link.className = isPrimary === true ? 'button primary' : 'link';
  return [link];
}

/** A screen reader announces only changes to an element that stays. */
function answerView(): BlockView<Extract<Block, { kind: 'answer' }>> {
  const element = el('p', { role: 'status' });
  return {
    show({ text, tone }) {
      setText(element, text);
      element.className = tone;
      return [element];
    },
  };
}

function trialsView(block: TrialsBlock): BlockView<TrialsBlock> {
  const { title, options } = block.model.decision;
  const slider = el('input', { type: 'range', max: String(options.length - 1), 'aria-label': title });
  const label = el('b');
  const elements = [el('div', { class: 'row' }, slider, label), el('table', { class: 'trial-history' })];
  slider.oninput = () => block.select(slider.valueAsNumber);
  return {
    show({ model: { index, option, trials } }) {
      const [headings, ...rows] = trialRows(trials, options);
      for (const [each, row] of rows.entries()) row.onpointerup = () => block.select(each);
      rows[index]!.ariaCurrent = 'true';
      elements[1]!.replaceChildren(headings!, ...rows);
      slider.value = String(index);
      slider.setAttribute('aria-valuetext', option.label);
      label.textContent = option.label;
      return elements;
    },
  };
}

function formView(block: FormBlock): BlockView<FormBlock> {
  const { title, fields } = block;
  const inputs = fields.map(({ quantity, example }) =>
    el('input', { type: 'number', step: quantity.isWhole === true ? '1' : 'any', value: String(example) }),
  );
  const answer = el('div', { role: 'status' });
  const say = (paragraphs: readonly string[]): void =>
    answer.replaceChildren(...paragraphs.map((text) => el('p', {}, text)));
  async function submit(): Promise<readonly string[]> {
    const values = inputs.map(({ valueAsNumber }) => valueAsNumber);
    for (const [index, field] of fields.entries()) {
      const refusal = field.refuse(values[index]!);
      if (refusal !== undefined) return [`${field.label}: ${refusal}`];
    }
    say(['Measuring …']);
    return block.submit(values, new AbortController().signal).catch(({ message }: Error) => [message]);
  }
  const labels = fields.map(({ label }, index) => el('label', {}, label, inputs[index]!));
  const form = el('form', { class: 'cluster-size' }, ...labels, el('button', {}, 'Estimate'), answer);
  form.onsubmit = async (event) => {
    event.preventDefault();
    say(await submit());
    answer.scrollIntoView({ block: 'nearest' });
  };
  say(block.answer);
  const elements = [el('h2', {}, title), form];
  return { show: () => elements };
}

function replicasView({ actions, shared, others }: ReplicasBlock): BlockView<ReplicasBlock> {
  const title = el('span', { class: 'dim' });
  const columns = actions.map((each, at) =>
    el('div', { class: 'row wrap', role: 'group', 'aria-label': `Replica ${at}` }, ...each.flatMap(renderAction)),
  );
  const controls = [title, ...[...shared, ...others].flatMap(renderAction)];
  const figure = new ReplicaFigure(controls, el('div', { class: 'replicas' }, ...columns));
  return {
    show(block) {
      setText(title, block.title);
      figure.show(block.frame);
      return [figure.element];
    },
  };
}
