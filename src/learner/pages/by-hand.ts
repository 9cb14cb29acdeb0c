/** The learner sends requests to two replicas of their own application, syncs them and restarts them. */
import { APPLICATIONS, SYNC, type Application } from '../../course/content/applications.ts';
import type { TryJob } from '../../runner/recording/try-application.ts';
import type { Move } from '../../sim/histories/history.ts';
import type { Action, Block, OpenPage } from './page.ts';
import { capitalized } from '../../platform/text/sentence.ts';

/** Each move plays all the earlier ones again. */
const MAX_MOVES = 100;

/** `history` keeps each application's moves while the page is closed. */
export function byHandPage(first: Application, history: Map<Application, readonly Move[]>): OpenPage {
  return (host) => {
    let application = first;
    let result: TryJob['result'] | undefined;

    function start(): void {
      host.work(async (signal) => {
        const tried = await host.tryApplication(application, history.get(application) ?? [], signal);
        if (!signal.aborted) result = tried;
      });
    }

    function action(
      key: string | undefined,
      name: string,
      change: (moves: readonly Move[]) => readonly Move[],
    ): Action {
      function run(): void {
        const moves = change(history.get(application) ?? []);
        if (moves.length > MAX_MOVES) return host.notify(`The limit is ${MAX_MOVES} events. Undo one, or start over.`);
        history.set(application, moves);
        host.restart();
      }
      return { label: capitalized(name), key: key === undefined ? undefined : [key, name], run };
    }

    function moveAction(key: string, name: string, move: Move): Action {
      return action(key, name, (moves) => [...moves, move]);
    }

    function blocks(): Block[] {
      if (result === undefined) return [{ kind: 'text', text: 'Starting two replicas …', tone: 'dim' }];
      const next = APPLICATIONS[(APPLICATIONS.indexOf(application) + 1) % APPLICATIONS.length]!;
      function openNext(): void {
        application = next;
        result = undefined;
        host.restart();
      }
      const actions = [0, 1].map((at) => [
        ...application.actions.map(({ label, move }, index) => moveAction(String(index + 1), label, move(at))),
        moveAction('r', 'restart', { type: 'crash', at }),
      ]);
      const sync = moveAction(String(application.actions.length + 1), 'sync', SYNC);
      const shared = [sync, action('u', 'undo', (moves) => moves.slice(0, -1))];
      const others = [action(undefined, 'start over', () => []), { label: `Try the ${next.name}`, run: openNext }];
      const title = `${result.isObvious ? 'The obvious' : 'Your'} ${application.name}`;
      return [{ kind: 'replicas', title, frame: result.frame, actions, shared, others }];
    }

    return { name: 'by-hand', followsEdits: true, blocks, start };
  };
}
