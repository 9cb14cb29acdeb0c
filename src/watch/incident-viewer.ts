/** Watch mode's incident pages by themselves, for the `incident` command. It runs no tests and watches no files. */
import type { Incident } from '../course/content/incidents.ts';
import type { Investigation } from '../course/incidents/investigation.ts';
import { ROOT } from '../platform/fs/root.ts';
import { record } from '../runner/recording/record.ts';
import { showRun } from '../runner/recording/show-run.ts';
import { keepRecorderWarm } from '../runner/recording/recorder-process.ts';
import { wantsMotion } from '../terminal/colour.ts';
import { processIo } from '../terminal/io.ts';
import { neverTellBusy } from '../terminal/progress.ts';
import { observerOf } from '../learner/incidents/observe.ts';
import { incidentStorage } from '../learner/model/record/incident-activity.ts';
import { activityIn } from '../learner/progress/folder-activity.ts';
import { AT_THE_START } from '../learner/progress/state-format.ts';
import { IncidentList } from './pages/incidents.ts';
import { Surface } from './screen/surface.ts';
import type { Host } from './session/page.ts';
import { initialState } from './session/reduce.ts';
import { WatchSession } from './session/session.ts';

/** An incident's pages take every key, so they reach no other part of the host. */
type ViewerHost = Pick<Host, 'plain' | 'observe' | 'incidents' | 'request' | 'record' | 'view' | 'quit'>;

/** Opens on `first`, or else on the list. It runs until the learner quits, which ends the process. */
export function runIncidentViewer(all: readonly Incident[], code: string, first?: Investigation): Promise<never> {
  const io = processIo();
  const lifetime = new AbortController();
  const host: ViewerHost = {
    plain: false,
    observe: observerOf(code),
    incidents: incidentStorage(activityIn(ROOT)),
    request: (task) =>
      void Promise.resolve(task(lifetime.signal)).catch((error: Error) => session.notify(error.message)),
    record: (request, _onGrowth, onBusy) => record(request, onBusy, lifetime.signal),
    async view({ request, spot }, run) {
      const result = await surface.lend('viewer', () =>
        showRun(run, request, { plain: false, keys: true, within: true, ...spot }),
      );
      if (result?.interrupted === true) host.quit();
    },
    quit() {
      surface.close();
      lifetime.abort();
      process.exit(0);
    },
  };
  const session = new WatchSession(initialState(AT_THE_START, code, wantsMotion(io.env)), host as Host, () =>
    surface.draw(),
  );
  const surface: Surface = new Surface({
    io,
    plain: false,
    view: () => session.view,
    onKey: (key, layout, isTypedAhead) => session.press(key, layout, isTypedAhead),
    notify: (text) => session.notify(text),
    onTick: () => Infinity,
  });
  neverTellBusy();
  keepRecorderWarm(lifetime.signal);
  const list = new IncidentList(session, all, () => host.quit());
  if (first === undefined) list.show();
  else list.resume(first);
  return new Promise(() => undefined);
}
