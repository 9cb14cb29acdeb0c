/** Shows a page of `src/learner/pages` in watch mode, and gives its actions their keys. */
import { LETTERS } from '../../course/content/questions.ts';
import type { Action, Block, FormBlock, OpenPage, Page as Model } from '../../learner/pages/page.ts';
import { line, textOf } from '../../platform/text/line.ts';
import { askNumber } from '../actions/ask-number.ts';
import { incidentsShortcut } from '../pages/incidents.ts';
import { textBlock } from '../screen/layout.ts';
import { pageKey, type Page, type Session, type Shortcut } from '../session/page.ts';
import { drawBlocks } from './draw-blocks.ts';
import { pageHost, saveFile } from './page-host.ts';
import { PlayedRun } from './played-run.ts';

const PLAIN = { columns: Infinity, unicode: false, compact: false, plain: true };
const BACKWARD = ['up', 'left', '-'];

export interface Placement extends Omit<Page, 'content' | 'bindings' | 'title'> {
  /** The keys that follow the page's own. */
  bindings(page: SharedPage): readonly Shortcut[];
  show(page: Page): void;
}

export class SharedPage {
  readonly model: Model;
  readonly page: Page;
  run: PlayedRun | undefined;
  readonly #session: Session;
  readonly #placement: Placement;
  /** It changes in place, because the session cancels a page's work when it is given another page. */
  readonly #bindings: Shortcut[] = [];
  #blocks: Block[] = [];
  #work: AbortController | undefined;
  #replica = 0;
  #fileNote = '';
  #printed: string | undefined;

  constructor(session: Session, open: OpenPage, placement: Placement) {
    this.#session = session;
    this.#placement = placement;
    this.model = open({
      ...pageHost(session),
      redraw: () => this.#redraw(),
      restart: () => this.#restart(),
      work: (run) => this.#request(run),
    });
    const { title } = this.model;
    const content: Page['content'] = (state, viewport) => {
      const isRepeat = this.#printed !== undefined;
      const details = { title, run: this.run, replica: this.#replica, fileNote: this.#fileNote, isRepeat };
      return drawBlocks(this.#blocks, details, state, viewport);
    };
    this.page = { ...placement, title, content, bindings: this.#bindings };
    this.#readBlocks();
  }

  show(): void {
    this.#placement.show(this.page);
    this.#start();
    if (this.model.followsEdits !== true) return;
    const unsubscribe = this.#session.subscribe(({ type }) => {
      if (!this.#isOpen) unsubscribe();
      else if (type === 'testing') this.#restart();
    });
  }

  get #isOpen(): boolean {
    return this.#session.page?.content === this.page.content;
  }

  #start(): void {
    this.model.start?.();
    const block = this.#blocks.find((each) => each.kind === 'run');
    if (block === undefined) return;
    const run = new PlayedRun(this.#session, block, (isFinal) => (isFinal ? this.#present() : this.#redraw()));
    this.run = block.isHeld === true ? undefined : run;
    this.#redraw();
    run.start();
  }

  #restart(): void {
    this.#work?.abort();
    this.#present();
    this.#start();
  }

  #request(run: (signal: AbortSignal) => Promise<void>): void {
    this.#work = new AbortController();
    const own = this.#work.signal;
    const onDone = (): void => {
      if (own.aborted || !this.#isOpen) return;
      this.#work = undefined;
      this.#present();
    };
    // In the session's queue, the work would wait for all the tests of the last save.
    if (this.model.followsEdits === true) void run(own).then(onDone);
    else this.#session.request({ run: (signal) => run(AbortSignal.any([signal, own])), onDone });
  }

  #redraw(): void {
    this.#readBlocks();
    this.#session.scrollTo(0);
  }

  /** Plain mode prints only a page that is new, and so only when no work is under way. */
  #present(): void {
    this.#redraw();
    if (!this.#session.host.plain) return;
    this.#printed ??= '';
    const lines = this.page.content(this.#session.state, PLAIN).flatMap((each) => ('lines' in each ? each.lines : []));
    const text = lines.map(textOf).join('\n');
    if (text !== this.#printed) this.#placement.show({ ...this.page });
    this.#printed = text;
  }

  #readBlocks(): void {
    this.#blocks = this.model.blocks();
    const file = this.#blocks.find((block) => block.kind === 'file');
    if (file !== undefined) this.#fileNote = saveFile(file.name, file.content);
    const own = this.#blocks.flatMap((block) => this.#keysOf(block));
    const placed = this.#placement.bindings(this);
    // What leads on comes before the viewer in the menu.
    const leading = placed.filter(({ isHighlighted }) => isHighlighted);
    const view = this.run === undefined ? [] : [this.run.viewKey()];
    this.#bindings.splice(0, Infinity, ...new Set([...own, ...leading, ...view, ...placed]));
  }

  #keysOf(block: Block): Shortcut[] {
    switch (block.kind) {
      case 'choices':
        return [pageKey(LETTERS, 'predict', (_, key) => block.choose(key))];
      case 'buttons':
        return block.actions.map(actionKey);
      case 'offers': {
        const hasPrimary = block.actions.some(({ isPrimary }) => isPrimary);
        return block.actions.map((each) =>
          actionKey(hasPrimary && !each.isPrimary ? { ...each, name: undefined } : each),
        );
      }
      case 'form':
        return [{ ...pageKey(['return'], block.title.toLowerCase(), () => this.#ask(block, [])), isHighlighted: true }];
      case 'run':
        return this.run?.keys() ?? [];
      case 'trials': {
        const select = (_: Session, key: string): void =>
          block.select(block.model.index + (BACKWARD.includes(key) ? -1 : 1));
        // Plain mode may read whole lines, which cannot contain arrow keys.
        const keys = this.#session.host.plain ? ['-', '+'] : ['up', 'down'];
        return [{ ...pageKey(keys, 'try a value', select), aliases: ['left', 'right', '-', '+'], isHighlighted: true }];
      }
      case 'replicas': {
        const choose = pageKey(['left', 'right'], undefined, (_, key) => {
          this.#replica = key === 'left' ? 0 : 1;
          this.#present();
        });
        const unlisted = block.others.map((each) => ({ ...each, name: undefined }));
        return [...[...block.actions[this.#replica]!, ...block.shared, ...unlisted].map(actionKey), choose];
      }
      default:
        return [];
    }
  }

  /** Asks for the field after `values`. The answer has a screen of its own, because the page may be long. */
  #ask(form: FormBlock, values: readonly number[]): void {
    const session = this.#session;
    const field = form.fields[values.length];
    if (field === undefined) {
      return session.request({
        wait: { name: 'The estimate', text: 'Measuring your code …' },
        run: (signal) => form.submit(values, signal),
        onDone: (answer) => this.#showAnswer(form, answer),
      });
    }
    askNumber(session, {
      text: `${field.label}:`,
      quantity: field.quantity,
      onNumber: (value) => {
        const refusal = field.refuse(value);
        if (refusal === undefined) this.#ask(form, [...values, value]);
        else session.notify(refusal);
        return refusal === undefined;
      },
    });
  }

  #showAnswer(form: FormBlock, answer: readonly string[]): void {
    this.#readBlocks();
    const lines = answer.map((text, index) => line(` ${text}`, (['bold', 'plain', 'dim'] as const)[index]));
    const bindings = [
      pageKey(['return'], 'try again', () => this.#ask(form, [])),
      pageKey(['q'], undefined, () => this.#placement.show({ ...this.page })),
      ...this.#bindings.filter(({ keys }) => keys[0] !== 'return'),
    ];
    this.#placement.show({ ...this.page, title: form.title, bindings, content: () => [textBlock(lines)] });
  }
}

function actionKey({ name, key, isPrimary = false, run }: Action): Shortcut {
  const binding = pageKey([isPrimary ? 'return' : key], name, (session) => {
    if (typeof run === 'function') run();
    else if (run === 'incidents') incidentsShortcut.run(session, key);
    else session.host.goTo(run);
  });
  return { ...binding, aliases: isPrimary ? [key] : [], isHighlighted: isPrimary };
}
