import type { Layout } from '../screen/layout.ts';
import type { Host, Overlay, Page, Prompt, Request, Session, Wait } from './page.ts';
import { atRest } from '../../learner/model/flow.ts';
import { pageOf } from '../../learner/pages/flow-pages.ts';
import { showFlowPage } from '../shared/show-flow-page.ts';
import { openingPage } from '../pages/walkthrough.ts';
import { resultPage } from '../pages/result.ts';
import { reduce, type WatchEvent } from './reduce.ts';
import { bindingsOn } from '../actions/shortcuts.ts';
import { hasResult, isPassing, isResting, stepOf, type RunName, type WatchState } from './state.ts';
import { NOT_PASSING } from '../actions/step-actions.ts';
import { bindingFor } from '../../terminal/bindings.ts';
import { advance, stillFor } from '../../playback/player.ts';
import { ENTRIES, inMenu } from '../../course/content/menu-entries.ts';
import { indexOfStep } from '../../course/content/course-steps.ts';

const TOO_EARLY = 'A key came before this page was shown, so it was ignored.';
const STILL_WAITING = 'The next screen is not ready yet. Wait a moment, or press q to cancel.';

/** Everything that the screen is drawn from. */
export interface View {
  readonly state: WatchState;
  readonly home: Page;
  readonly page?: Page;
  readonly scroll: number;
  readonly notice?: string;
  /** Says which question or wait was dropped. Its cause often has a notice too. */
  readonly canceled?: string;
  readonly prompt?: Prompt;
  readonly overlay?: Overlay | undefined;
}

/** Routes keys and events to the pages, and drops what they have made outdated. It does no I/O itself. */
export class WatchSession implements Session {
  readonly host: Host;
  readonly #onChange: () => void;
  readonly #listeners = new Set<(event: WatchEvent) => void>();
  #view: View;
  /** Aborted and replaced when the step, the source or the page changes. */
  #context = new AbortController();
  /** Set while the prompt is a wait instead of a question. */
  #wait: AbortController | undefined;
  #lastKey: string | undefined;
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

  get notice(): string | undefined {
    return this.#view.notice;
  }

  dispatch(event: WatchEvent): void {
    const before = this.state;
    const state = reduce(before, event);
    state.flow.decision?.useActivity(state.activity);
    state.flow.decision?.useCode(state.saved.files[indexOfStep(state.progress.current)]?.codeId() ?? '');
    const isFirstPass = event.type === 'tested' && isPassing(state) && !this.#hasPassed;
    if (isFirstPass || event.type === 'entered') this.#hasPassed = isFirstPass;
    this.#update({ state, ...this.#pagesAfter(event, state) }, reasonToCancel(event));
    const { page, experiment } = this.state.flow;
    const hasMoved = page !== before.flow.page || experiment !== before.flow.experiment;
    if (hasMoved && pageOf(this.state.flow) !== undefined) showFlowPage(this);
    else if (hasMoved && this.page?.isInFlow === true) this.show(undefined);
    const startCluster = this.whileCurrent(() => this.#startCluster());
    for (const listener of this.#listeners) listener(event);
    if (isFirstPass && stepOf(state).reward === 'cluster' && before.tests.outcome !== undefined) startCluster();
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

  setOverlay(overlay: Overlay | undefined): void {
    this.#update({ overlay });
  }

  scrollTo(scroll: number): void {
    this.#update({ scroll });
  }

  notify(notice: string | undefined): void {
    this.#update({ notice });
  }

  ask(prompt: Prompt): void {
    this.#update({ ...this.#cancelPrompt(), prompt });
  }

  request<Result>({ wait, run, onDone }: Request<Result>): void {
    const work = wait === undefined ? new AbortController() : this.#startWait(wait);
    const context = this.#context.signal;
    const abort = (): void => work.abort();
    const report = (text: string): void => {
      if (this.#wait === work) this.#update({ prompt: { ...this.prompt!, text: withCancelKey(text) } });
    };
    if (wait === undefined) context.addEventListener('abort', abort);
    this.host.request(async (scheduled) => {
      if (work.signal.aborted) return;
      scheduled.addEventListener('abort', abort);
      let result: Result;
      try {
        const answer = run(work.signal, report);
        // An immediate answer opens its page before the next key of the same burst arrives.
        result = answer instanceof Promise ? await answer : answer;
      } catch (error) {
        if (work.signal.aborted) return;
        throw error;
      } finally {
        context.removeEventListener('abort', abort);
        scheduled.removeEventListener('abort', abort);
        this.#endWait(work);
      }
      if (!work.signal.aborted) onDone?.(result);
    });
  }

  when(condition: (state: WatchState) => boolean, action: () => void): void {
    if (condition(this.state)) return action();
    const { signal } = this.#context;
    const unsubscribe = this.subscribe(() => {
      if (signal.aborted) return unsubscribe();
      if (!condition(this.state)) return;
      unsubscribe();
      action();
    });
  }

  afterPass(action: () => void): void {
    if (!isPassing(this.state) || hasResult(this.state)) return action();
    const wait = this.#startWait({ name: 'Your last command', text: 'Waiting for the tests of your last save …' });
    this.when(hasResult, () => {
      if (wait.signal.aborted) return;
      this.#endWait(wait);
      if (isPassing(this.state)) action();
      else this.notify(NOT_PASSING);
    });
  }

  whileCurrent<Args extends unknown[]>(callback: (...args: Args) => void): (...args: Args) => void {
    const { signal } = this.#context;
    return (...args) => {
      if (!signal.aborted) callback(...args);
    };
  }

  /** `layout` is that of the screen, which plain mode does not have. */
  press(key: string, layout?: Layout, isTypedAhead = false): void {
    if (key === 'ctrl-c') return this.host.quit();
    const { prompt, page } = this.#view;
    this.#lastKey = key;
    const question = this.#wait === undefined ? prompt : undefined;
    if (question === undefined && prompt?.onKey(key, isTypedAhead) === true) return;
    // Many people follow a key with Enter, and so does a terminal that reads whole lines.
    if (isTypedAhead && key === 'return' && question === undefined) return;
    // Answering a question, quitting and spending a hint each need a look at the page first.
    const needsLook = question === undefined ? key === 'q' || key === 'h' : question.acceptsTypeAhead !== true;
    if (isTypedAhead && needsLook) return this.notify(TOO_EARLY);
    const binding = bindingFor(bindingsOn(this.#view, layout), key, this.state);
    // Any other late answer has no binding, and must leave the explanation on the screen.
    const canceled = binding === undefined ? this.#view.canceled : undefined;
    if (question !== undefined) this.#update({ notice: undefined, canceled: undefined, prompt: undefined });
    else if (binding?.keepsNotice !== true) this.#update({ notice: undefined, canceled });
    if (question?.onKey(key, isTypedAhead) === true || binding === undefined) return;
    // A page that was only printed cannot be closed, so its key prints it again.
    const closesPage = key === page?.key && !this.host.plain && page.bindings?.includes(binding) !== true;
    if (closesPage) this.show(undefined);
    else binding.run(this, key);
  }

  /** Plays a run for some time. Returns for how long its picture will then stay as it is. */
  play(run: RunName, milliseconds: number): number {
    const before = this.state.findings.players?.[run];
    if (before === undefined) return 0;
    if (run === 'standard' && isResting(this.state)) {
      this.dispatch({ type: 'rested', milliseconds: milliseconds * before.speed });
      return Infinity;
    }
    const player = advance(before, milliseconds);
    this.dispatch({ type: 'played', run, player });
    return stillFor(player);
  }

  /** Nothing may take over the screen unasked in plain mode, or while the learner is doing something else. */
  #startCluster(): void {
    if (!this.host.plain && this.prompt === undefined && this.page === undefined) this.host.runCluster();
    else this.notify(`To run your nodes as real processes, ${inMenu(ENTRIES.cluster)}.`);
  }

  #startWait(wait: Wait): AbortController {
    const startedBy = this.#lastKey;
    const onKey = (key: string): boolean => {
      if (key === 'q' || key === 'escape') this.#update(this.#cancelPrompt());
      else if (wait.holdsKeys === true) this.#update({ prompt: { ...this.prompt!, text: STILL_WAITING } });
      // Repeating the key must not start the work over, and many people follow an answer with Enter.
      else return key === startedBy || key === 'return';
      return true;
    };
    this.ask({ ...wait, text: withCancelKey(wait.text), onKey });
    this.#wait = new AbortController();
    return this.#wait;
  }

  #endWait(wait: AbortController): void {
    if (this.#wait !== wait) return;
    this.#wait = undefined;
    this.#update({ prompt: undefined });
  }

  /** Stops the work that the prompt waits for, and returns the changes to the view. */
  #cancelPrompt(reason?: string): Partial<View> {
    const { name, advice = '' } = this.prompt ?? {};
    this.#wait?.abort();
    this.#wait = undefined;
    const because = reason === undefined ? '' : `, because ${reason}`;
    return { prompt: undefined, canceled: name && `${name} was canceled${because}. ${advice}`.trim() };
  }

  #pagesAfter(event: WatchEvent, state: WatchState): Partial<View> {
    const { page, notice } = this.#view;
    const closed = { page: undefined, scroll: 0 };
    if (event.type === 'entered') return { ...closed, home: openingPage(state, this) ?? resultPage };
    if (event.type === 'testing' && event.isSave) {
      const cleared = { home: resultPage, notice: undefined, canceled: undefined };
      return page?.staysOpen?.(state) === true ? cleared : { ...cleared, ...closed };
    }
    if (event.type !== 'tested' && event.type !== 'testing') return {};
    const current = notice === NOT_PASSING && isPassing(state) ? undefined : notice;
    return page?.staysOpen?.(state) === false ? { ...closed, notice: current } : { notice: current };
  }

  /** Every change of the view comes through here. `reason` says why the step or its test run is a new one. */
  #update(changes: Partial<View>, reason?: string): void {
    const shown = this.page ?? this.#view.home;
    const hasLeftFlowPage = this.page?.isInFlow === true && 'page' in changes && changes.page?.isInFlow !== true;
    this.#view = { ...this.#view, ...changes };
    if (hasLeftFlowPage && pageOf(this.state.flow) !== undefined) {
      const flow = atRest(this.state.flow);
      this.#view = { ...this.#view, state: reduce(this.state, { type: 'flow', flow }) };
    }
    if (reason !== undefined || shown !== (this.page ?? this.#view.home)) {
      this.#context.abort();
      this.#context = new AbortController();
      if (this.prompt !== undefined)
        this.#view = { ...this.#view, ...this.#cancelPrompt(reason ?? 'the page changed') };
    }
    this.#onChange();
  }
}

function reasonToCancel(event: WatchEvent): string | undefined {
  if (event.type === 'entered') return `step ${event.step} was opened`;
  if (event.type !== 'testing') return undefined;
  return event.isSave ? 'a file was saved' : 'the tests restarted';
}

function withCancelKey(text: string): string {
  return `${text} (q cancels)`;
}
