import type { Layout } from '../screen/layout.ts';
import type { Host, Page, Prompt, Session } from './page.ts';
import { openingPage } from '../pages/walkthrough.ts';
import { resultPage } from '../pages/result.ts';
import { reduce, type WatchEvent } from './reduce.ts';
import { bindingsOn } from '../actions/shortcuts.ts';
import { isPassing, stepOf, type RunName, type WatchState } from './state.ts';
import { NOT_PASSING } from '../actions/step-actions.ts';
import { bindingFor } from '../../../terminal/bindings.ts';
import { advance, stillFor } from '../../../view/playing/player.ts';

const TOO_EARLY = 'A key came before this page was shown, so it was ignored.';

/** Everything that the screen is drawn from. */
export interface View {
  readonly state: WatchState;
  readonly home: Page;
  readonly page?: Page;
  readonly scroll: number;
  readonly notice?: string;
  readonly prompt?: Prompt;
}

/** Routes keys and events to the pages. It does no I/O itself. */
export class WatchSession implements Session {
  readonly host: Host;
  readonly #onChange: () => void;
  readonly #listeners = new Set<(event: WatchEvent) => void>();
  #view: View;
  /** The cluster starts by itself only the first time that its step turns from failing to passing. */
  #hasPassed = false;

  constructor(state: WatchState, host: Host, onChange: () => void) {
    this.host = host;
    this.#onChange = onChange;
    this.#view = { state, home: resultPage, scroll: 0 };
  }

  get view(): View {
    return this.#view;
  }

  get state(): WatchState {
    return this.#view.state;
  }

  get page(): Page | undefined {
    return this.#view.page;
  }

  get prompt(): Prompt | undefined {
    return this.#view.prompt;
  }

  dispatch(event: WatchEvent): void {
    const before = this.state;
    const state = reduce(before, event);
    this.#update({ state, ...this.#pagesAfter(event, state) });
    for (const listener of this.#listeners) listener(event);
    if (event.type === 'entered') this.#hasPassed = false;
    if (event.type !== 'tested' || !isPassing(state) || this.#hasPassed) return;
    this.#hasPassed = true;
    if (stepOf(state).reward !== 'cluster' || before.tests.outcome === undefined) return;
    // In plain mode, nothing may take over the screen unasked.
    if (this.host.plain) this.notify('Press g to run your nodes as real processes, then try killing one.');
    else this.host.runCluster();
  }

  subscribe(listener: (event: WatchEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  show(page: Page | undefined): void {
    this.#update({ page, scroll: 0 });
  }

  setHome(page: Page | undefined): void {
    this.#update({ home: page ?? resultPage, page: undefined, scroll: 0 });
  }

  scrollTo(scroll: number): void {
    this.#update({ scroll });
  }

  notify(notice: string | undefined): void {
    this.#update({ notice });
  }

  ask(prompt: Prompt | undefined): void {
    this.#update({ prompt });
  }

  /** `layout` is that of the screen, which plain mode does not have. */
  press(key: string, layout?: Layout, isTypedAhead = false): void {
    if (key === 'ctrl-c') return this.host.quit();
    const { prompt, page, home } = this.#view;
    // Answering a question, quitting and spending a hint each need a look at the page first.
    const needsLook = prompt === undefined ? key === 'q' || key === 'h' : prompt.acceptsTypeAhead !== true;
    if (isTypedAhead && needsLook) return this.notify(TOO_EARLY);
    const binding = bindingFor(bindingsOn(page ?? home, this.state, layout), key, this.state);
    if (prompt !== undefined || binding?.keepsNotice !== true) this.#update({ notice: undefined, prompt: undefined });
    if (prompt?.onKey(key) === true || binding === undefined) return;
    // A page that was only printed cannot be closed, so its key prints it again.
    const closesPage = key === page?.key && !this.host.plain && page.bindings?.includes(binding) !== true;
    if (closesPage) this.show(undefined);
    else binding.run(this, key);
  }

  /** Plays a run for some time. Returns for how long its picture will then stay as it is. */
  play(run: RunName, milliseconds: number): number {
    const before = this.state.findings.players?.[run];
    if (before === undefined) return 0;
    const player = advance(before, milliseconds);
    this.dispatch({ type: 'played', run, player });
    return stillFor(player);
  }

  #pagesAfter(event: WatchEvent, state: WatchState): Partial<View> {
    const { page, prompt, notice } = this.#view;
    const closed = { page: undefined, scroll: 0 };
    const kept = prompt?.endsOnSave === true ? undefined : prompt;
    if (event.type === 'entered') return { ...closed, home: openingPage(state, this) ?? resultPage, prompt: kept };
    if (event.type === 'testing' && event.isSave) {
      const cleared = { home: resultPage, notice: undefined, prompt: kept };
      return page?.staysOpen?.(state) === true ? cleared : { ...cleared, ...closed };
    }
    if (event.type !== 'tested') return {};
    const current = notice === NOT_PASSING && isPassing(state) ? undefined : notice;
    return page?.staysOpen?.(state) === false ? { ...closed, notice: current } : { notice: current };
  }

  #update(changes: Partial<View>): void {
    this.#view = { ...this.#view, ...changes };
    this.#onChange();
  }
}
