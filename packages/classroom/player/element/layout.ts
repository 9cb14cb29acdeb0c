import { runCommand, runQuery } from '../../../../src/course/scenario/link.ts';
import { DECK_STEPS } from '../../../../src/course/content/course-steps.ts';
import { isApplication } from '../../../../src/sim/clients/workloads.ts';
import type { Answer, Run, Turnable } from '../../../canvas/runs.ts';
import { roundAt } from '../../../../src/recording/warp.ts';
import { Bar, type Playback } from './bar.ts';
import { button, el, knobControl, setText, knobOf, type KnobControl } from '../../../canvas/dom.ts';
import { countsOf, Legend, Surface, type Picture } from '../../../canvas/views.ts';
import { Panel } from './panel.ts';
import STYLE from './layout.css?inline';
import { Tools, type Deeds } from './tools.ts';

/** What the controls ask for. */
export interface Actions extends Playback, Deeds {
  /** Other code is wanted. */
  reload(): void;
  askMessage(message: number | undefined): void;
}

export interface Offer {
  readonly knobs: readonly string[];
  readonly tools: readonly string[];
  readonly steps: readonly number[];
}

/** The page inside a `<gossip-sim>`: it shows what it is told, and reports what was pressed. */
export class Layout {
  readonly network = new Surface();
  readonly chart = new Surface();
  readonly tools: Tools;
  readonly #isStandalone: boolean;
  readonly #bar: Bar;
  readonly figures = el('p', { class: 'figures' });
  readonly #legend: Legend;
  readonly #panel: Panel;
  readonly #knobs: readonly KnobControl[];
  readonly #fault = el('p', { class: 'fault', role: 'alert', hidden: '' });
  readonly #command = el('code');
  readonly #link = el('a', { target: '_blank' }, 'Link to this run');
  readonly #note = el('p', { class: 'note' });
  readonly #said = el('p', { class: 'said', role: 'status' });
  readonly #previous = el('p', { class: 'previous' });
  readonly #status = el('p', { class: 'unseen', role: 'status' });

  constructor(root: ShadowRoot, run: Run, offer: Offer, actions: Actions) {
    this.#isStandalone = root.host.hasAttribute('standalone');
    this.#legend = new Legend(root.host.getAttribute('figure') ?? undefined);
    this.tools = new Tools(run, offer.tools, actions);
    const more = button('…', () => root.host.toggleAttribute('more'), '', 'More controls: …');
    this.#bar = new Bar(run, more, actions);
    this.#panel = new Panel(actions.askMessage);
    this.#knobs = offer.knobs.map((name) => {
      const knob = knobOf(name, offer.steps);
      return knobControl(knob, (value) => {
        if (!run.turn(knob.name, value as Turnable[typeof knob.name])) return actions.used();
        if (name === 'step' || name === 'chooser') actions.reload();
        else actions.restart();
      });
    });
    root.append(el('style', {}, STYLE), el('div', { class: 'frame' },
      el('div', { class: 'network' }, this.network.canvas, this.#fault),
      el('div', { class: 'side' }, el('div', { class: 'key' }, this.#legend.list, this.figures), el('div', { class: 'chart' }, this.chart.canvas),
        el('div', { class: 'knobs' }, ...this.#knobs.map(({ element }) => element), ...(this.tools.cuts ? [this.tools.cut] : [])), el('div', { class: 'captions' }, this.#said, this.#previous), this.#note, this.#panel.element),
      this.#bar.element, el('div', { class: 'more' }, ...this.#bar.more, this.tools.element, this.#link, this.#command), this.#status));
  }

  note(text: string): void {
    setText(this.#note, text);
  }

  fault(text: string | undefined): void {
    this.#fault.hidden = text === undefined;
    setText(this.#fault, text ?? '');
  }

  announce(text: string): void {
    setText(this.#status, text);
  }

  /** Shows everything beside the two drawings. */
  show(run: Run, picture: Picture, position: number, answer: Answer | undefined): void {
    const { round } = roundAt(position);
    this.#bar.show(run, round);
    this.tools.show(run, round);
    for (const knob of this.#knobs) knob.show(run.settings);
    this.#legend.show(picture.kindsAt(position), picture.looksAt(position), picture.messagesAt(position));
    setText(this.#said, run.said || run.caption || (run.head.position === 0 && !run.head.playing ? this.tools.hint : ''));
    setText(this.#previous, run.said ? '' : run.previousCaption);
    this.#panel.show(answer, run);
    this.#tellRun(run);
    this.#describe(run, picture, position);
  }

  /** The same run elsewhere: in the terminal, and at an address of its own. */
  #tellRun({ film, settings, usual }: Run): void {
    const step = DECK_STEPS.find(({ number }) => number === settings.step);
    if (film === undefined || step === undefined) return;
    // A command or a link runs a step's own code, and `play` runs applications only on step 07.
    if (isApplication(settings.view) || settings.mistake !== undefined || settings.chooser === 'coin' || this.#isStandalone) {
      this.#link.hidden = true;
      setText(this.#command, '');
      return;
    }
    const query = runQuery(step, film.scenario);
    this.#link.hidden = query === undefined;
    this.#link.href = `?${query ?? ''}${usual ? '' : '&code=steps'}`;
    setText(this.#command, runCommand(step, film.scenario) ?? '');
  }

  /** A drawing is described when it stands still: a description that changes sixty times a second is none. */
  #describe(run: Run, picture: Picture, position: number): void {
    if (run.head.playing) return;
    const { canvas: network } = this.network;
    const { canvas: chart } = this.chart;
    const { nodes } = run.settings;
    network.setAttribute('aria-label', `Network of ${nodes} nodes. ${countWords(picture, position)}`);
    const calls = run.film?.frames[roundAt(position).round]?.called ?? [];
    chart.setAttribute('aria-label', run.settings.view === 'calls' ? `Times picked, per node: ${calls.join(', ')}` : picture.curveWords(position));
  }
}

/** How many nodes look how, in words. */
export function countWords(picture: Picture, position: number): string {
  const { all, rare } = picture.kindsAt(position);
  const looks = picture.looksAt(position);
  const listed = all.filter((look) => !rare.includes(look) || looks.includes(look));
  const counts = countsOf(listed, looks);
  return listed.length === 0 ? '' : `${listed.map(({ word }, i) => `${counts[i]} ${word}`).join(', ')}.`;
}
