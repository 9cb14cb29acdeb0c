/** Shows a page of `src/learner/pages` in the guide, or within a lesson. */
import { el } from '../../../canvas/dom.ts';
import type { Block, OpenPage, Page, PageHost } from '../../../../src/learner/pages/page.ts';
import type { Lesson } from '../../shared/protocol.ts';
import { byId, showChildren } from '../dom.ts';
import { on } from '../events.ts';
import { renderFigure } from '../lesson/figure.ts';
import { ConcludedRun } from './concluded-run.ts';
import { pageHost } from './page-host.ts';
import { viewOf, type BlockView } from './render-blocks.ts';

const pages = new Set<SharedPage>();

function forEachPage(action: (page: SharedPage) => void): void {
  for (const page of pages) {
    if (page.element.isConnected) action(page);
    else pages.delete(page);
  }
}

on('edited', () => forEachPage((page) => page.stop()));
on('pageClosed', () => forEachPage((page) => page.stop()));
on('testsStarted', () => forEachPage((page) => page.followsEdits && page.start()));
// Code that cannot run leaves the last results in place.
on('codeSettled', ({ trouble }) => forEachPage((page) => !page.followsEdits && trouble === undefined && page.start()));

// A decision in the dialog shares its model with the one behind it, and may have changed a setting.
byId('dialog').addEventListener('close', () => forEachPage((page) => page.followsDecisions && page.start()));

export function renderPage(open: OpenPage, lesson: Lesson, finish: PageHost['finish'] = () => {}): HTMLElement {
  const page = new SharedPage(open, lesson, finish);
  pages.add(page);
  return page.element;
}

class SharedPage {
  readonly element: HTMLElement;
  readonly #page: Page;
  readonly #title: HTMLElement[];
  /** What follows the blocks: a notice, or a run that the learner asked to watch. */
  #below: HTMLElement | undefined;
  #views = new Map<string, BlockView>();
  #work = new AbortController();
  /** A lesson may have several pages, and only those in view do their work. */
  #isVisible = false;

  constructor(open: OpenPage, lesson: Lesson, finish: PageHost['finish']) {
    const run = (): ConcludedRun | undefined => [...this.#views.values()].find((view) => view instanceof ConcludedRun);
    this.#page = open({
      ...pageHost(lesson, () => run()?.figure.files),
      // A page may finish while the guide is rendering it.
      finish: (experiment) => queueMicrotask(() => finish(experiment)),
      redraw: () => this.#draw(),
      restart: () => {
        this.#below = undefined;
        this.#isVisible = true;
        this.start();
      },
      work: (work) => {
        const { signal } = this.#work;
        if (this.#isVisible) void work(signal).then(() => signal.aborted || this.#draw());
      },
      notify: (text) => this.#showBelow(el('p', { role: 'status' }, text)),
      watch: (args, caption) => this.#showBelow(renderFigure({ args: args.join(' ') }, caption)),
    });
    const { name, title } = this.#page;
    this.element = el('div', { class: name });
    this.#title = title === undefined ? [] : [el('h2', {}, title)];
    new IntersectionObserver((entries) => {
      this.#isVisible = entries.at(-1)!.isIntersecting;
      this.start();
    }).observe(this.element);
    this.start();
  }

  get followsEdits(): boolean {
    return this.#page.followsEdits === true;
  }

  get followsDecisions(): boolean {
    return this.#page.name === 'decision' || this.#page.name === 'bad-day';
  }

  start(): void {
    this.stop();
    this.#page.start?.();
    this.#draw();
  }

  stop(): void {
    this.#work.abort();
    this.#work = new AbortController();
  }

  #showBelow(element: HTMLElement): void {
    this.#below = element;
    this.#draw();
    element.scrollIntoView({ block: 'nearest' });
  }

  /** A block that stays keeps its elements, and with them the focus and a run's position. */
  #draw(): void {
    const blocks = new Map<string, Block>();
    for (const block of this.#page.blocks()) {
      let key: string = block.kind;
      while (blocks.has(key)) key += '+';
      blocks.set(key, block);
    }
    this.#views = new Map([...blocks].map(([key, block]) => [key, this.#views.get(key) ?? viewOf(block)]));
    const elements = [...this.#views].flatMap(([key, view]) => view.show(blocks.get(key)!));
    showChildren(this.element, [...this.#title, ...elements, ...(this.#below ? [this.#below] : [])]);
  }
}
