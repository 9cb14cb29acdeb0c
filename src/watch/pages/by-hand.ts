/** The learner sends requests to two replicas of their own application, syncs them and restarts them. */
import { join, resolve } from 'node:path';
import { APPLICATIONS, MAX_MOVES, SYNC, TOO_MANY_MOVES, type Application } from '../../course/content/applications.ts';
import { kindOf } from '../../course/content/steps.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { faultFrame } from '../../recording/replicas/frame.ts';
import { runJob } from '../../runner/jobs/run-job.ts';
import type { TryJob } from '../../runner/recording/try-application.ts';
import type { Move } from '../../sim/histories/history.ts';
import { line } from '../../platform/text/line.ts';
import { textBlock } from '../screen/layout.ts';
import { pageKey, type Page, type Session, type Shortcut } from '../session/page.ts';
import { currentApplication, stepOf } from '../session/state.ts';
import { frameBlock } from './replicas.ts';

const KEY = 'y';
const PROGRAM = join(ROOT, 'src/runner/recording/try-child.ts');
const playgrounds = new WeakMap<Session, Playground>();

export const byHandShortcut: Shortcut = {
  keys: [KEY],
  help: 'try it on two replicas',
  isAvailable: (state) => kindOf(stepOf(state)).hasApplications,
  label: () => 'try it',
  run(session) {
    if (!playgrounds.has(session)) playgrounds.set(session, new Playground(session));
    playgrounds.get(session)!.open(currentApplication(session.state));
  },
};

/** It keeps each application's moves while its page is closed. */
class Playground {
  readonly #session: Session;
  readonly #moves = new Map<Application, readonly Move[]>();
  #application = APPLICATIONS[0]!;
  #selected = 0;
  #result: TryJob['result'] | undefined;
  #job = new AbortController();

  constructor(session: Session) {
    this.#session = session;
    session.subscribe(({ type }) => {
      if (type === 'testing' && session.page?.key === KEY) this.#play((moves) => moves);
    });
  }

  open(application: Application): void {
    this.#application = application;
    this.#result = undefined;
    this.#session.show(this.#page());
    this.#play((moves) => moves);
  }

  /** The job bypasses the session's queue, where it would wait for all the tests of the last save. */
  #play(change: (moves: readonly Move[]) => readonly Move[]): void {
    const session = this.#session;
    const moves = change(this.#moves.get(this.#application) ?? []);
    if (moves.length > MAX_MOVES) return session.notify(TOO_MANY_MOVES);
    this.#moves.set(this.#application, moves);
    this.#job.abort();
    this.#job = new AbortController();
    const { signal } = this.#job;
    const code = resolve(ROOT, session.state.code);
    const show = (result: TryJob['result']): void => {
      if (signal.aborted || session.page?.key !== KEY) return;
      this.#result = result;
      session.show(this.#page());
    };
    const fail = (reason: unknown): void => show({ frame: faultFrame(String(reason)), isObvious: false });
    runJob<TryJob>(
      PROGRAM,
      { code, gap: this.#application.gap, moves },
      { step: stepOf(session.state), code, signal },
    ).then((job) => (job.ok ? show(job.result) : fail(job.fault.sentence)), fail);
  }

  #page(): Page {
    const { name, actions } = this.#application;
    const result = this.#result;
    const selected = this.#selected;
    const next = APPLICATIONS[(APPLICATIONS.indexOf(this.#application) + 1) % APPLICATIONS.length]!;
    const moveKey = (key: string, label: string, move: Move): Shortcut =>
      pageKey([key], label, () => this.#play((moves) => [...moves, move]));
    const whose = result?.isObvious === true ? 'The obvious' : 'Your';
    const heading = ` ${whose} ${name}, replica ${selected}.  left/right switch  x start over  tab ${next.name}`;
    return {
      key: KEY,
      isModal: true,
      staysOpen: () => true,
      bindings: [
        ...actions.map(({ key, label, move }) => moveKey(key, label, move(selected))),
        moveKey('s', 'sync', SYNC),
        moveKey('r', 'restart', { type: 'crash', at: selected }),
        pageKey(['u'], 'undo', () => this.#play((moves) => moves.slice(0, -1))),
        pageKey(['x'], undefined, () => this.#play(() => [])),
        pageKey(['tab'], undefined, () => this.open(next)),
        pageKey(['left', 'right'], undefined, (session, key) => {
          this.#selected = key === 'left' ? 0 : 1;
          session.show(this.#page());
        }),
        // Many people follow a key with Enter. Closing the page then would give x and d their usual meanings.
        pageKey(['return'], undefined, () => undefined),
        pageKey(['q'], undefined, (session) => session.show(undefined)),
      ],
      content: (_state, viewport) =>
        result === undefined
          ? [textBlock([line(' Starting two replicas …', 'dim')])]
          : [textBlock([line(heading)]), frameBlock(result.frame, viewport, selected)],
    };
  }
}
