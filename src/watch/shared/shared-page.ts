/** Shows a page of `src/learner/pages` in watch mode, and gives its actions their keys and menu entries. */
import { LETTERS } from '../../course/content/questions.ts';
import type { Action, Block, FormBlock, OpenPage, Page as Model } from '../../learner/pages/page.ts';
import { line, textOf } from '../../platform/text/line.ts';
import { askNumber } from '../actions/ask-number.ts';
import { textBlock } from '../screen/layout.ts';
import { pageKey, type Entry, type Page, type Session, type Shortcut } from '../session/page.ts';
import { drawBlocks } from './draw-blocks.ts';
import { pageHost, saveFile } from './page-host.ts';
import { PlayedRun } from './played-run.ts';
import type { Destination } from '../../learner/model/course-map.ts';
import { settingEntries } from './setting-entries.ts';

const PLAIN = { columns: Infinity, unicode: false, compact: false, plain: true };
const BACKWARD = ['up', 'left', '-'];

export interface Placement extends Omit<Page, 'content' | 'bindings' | 'entries' | 'title'> {
  /** The keys that follow the page's own. */
  bindings(page: SharedPage): readonly Shortcut[];
  show(page: Page): void;
  /** For a page whose actions lead elsewhere. */
  goTo?(to: Destination): void;
}

export class SharedPage {
  readonly model: Model;
  readonly page: Page;
  run: PlayedRun | undefined;
  readonly #session: Session;
  readonly #placement: Placement;
  /** These two change in place, because the session cancels a page's work when it is given another page. */
  readonly #bindings: Shortcut[] = [];
  readonly #entries: Entry[] = [];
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
    this.page = { ...placement, title, content, bindings: this.#bindings, entries: this.#entries };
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

  get awaitsAnswer(): boolean {
    return this.#blocks.some(({ kind }) => kind === 'choices');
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
    const view = this.run === undefined ? [] : [this.run.viewKey()];
    const all = [...own, ...view, ...this.#placement.bindings(this)];
    // Of two bindings for one key, the first counts.
    this.#bindings.splice(
      0,
      Infinity,
      ...all.filter((each) => each === all.find(({ keys }) => keys[0] === each.keys[0])),
    );
    this.#entries.splice(0, Infinity, ...this.#blocks.flatMap((block) => this.#entriesOf(block)));
  }

  #entriesOf(block: Block): Entry[] {
    if (block.kind === 'form') return [{ name: block.title, run: () => this.#ask(block, []) }];
    if (block.kind === 'settings') return settingEntries(block);
    const actions = block.kind === 'offers' ? block.actions : block.kind === 'replicas' ? block.others : [];
    return actions
      .filter(({ isPrimary }) => !isPrimary)
      .map(({ label, run }) => ({ name: label, run: () => this.#perform(run) }));
  }

  #keysOf(block: Block): Shortcut[] {
    switch (block.kind) {
      case 'choices':
        return [pageKey(LETTERS, 'predict', (_, key) => block.choose(key))];
      case 'buttons':
      case 'offers':
        return block.actions.flatMap((action) => this.#keyOf(action));
      case 'run':
        return this.run?.keys() ?? [];
      case 'trials': {
        const select = (_: Session, key: string): void =>
          block.select(block.model.index + (BACKWARD.includes(key) ? -1 : 1));
        // Plain mode may read whole lines, which cannot contain arrow keys.
        const keys = this.#session.host.plain ? ['-', '+'] : ['up', 'down'];
        return [{ ...pageKey(keys, 'try a value', select), aliases: ['left', 'right'], isHighlighted: true }];
      }
      case 'replicas': {
        const choose = pageKey(['left', 'right'], undefined, (_, key) => {
          this.#replica = key === 'left' ? 0 : 1;
          this.#present();
        });
        return [
          ...[...block.actions[this.#replica]!, ...block.shared].flatMap((action) => this.#keyOf(action)),
          choose,
        ];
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
        wait: { name: 'The estimate', text: 'Measuring …' },
        run: (signal) => form.submit(values, signal).catch(({ message }: Error) => [message]),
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
    const back = pageKey(['return'], 'back', () => this.#placement.show({ ...this.page }));
    const bindings = [{ ...back, aliases: ['q', 'escape'] }];
    this.#placement.show({ ...this.page, title: form.title, bindings, content: () => [textBlock(lines)] });
  }

  #keyOf({ label, key, isPrimary = false, run }: Action): Shortcut[] {
    const [pressed, name] = isPrimary ? ['return', label[0]!.toLowerCase() + label.slice(1)] : (key ?? []);
    if (pressed === undefined) return [];
    return [{ ...pageKey([pressed], name, () => this.#perform(run)), isHighlighted: isPrimary }];
  }

  #perform(run: Action['run']): void {
    if (typeof run === 'function') run();
    else this.#placement.goTo!(run);
  }
}
