/** A copy of the workshop in each edition, on its real stores. Only the step tests and the browser's DOM are fakes. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import { build } from 'esbuild';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import type { Step } from '../../../../src/course/content/step.ts';
import type { Activity, Change } from '../../../../src/learner/model/record/activity.ts';
import { pathOf } from '../../../../src/learner/model/record/record.ts';
import { backupsIn, bytesIn } from '../../../../src/learner/progress/backups.ts';
import { syncHistory } from '../../../../src/learner/progress/catch-up-history.ts';
import { activityIn, keepPassingVersions } from '../../../../src/learner/progress/folder-activity.ts';
import { packRecord } from '../../../grading/hand-in/pack-record.ts';
import { restorablePasses } from '../../../../src/learner/progress/passing-versions.ts';
import { catchUp, reset } from '../../../../src/learner/progress/replace-files.ts';
import { undoTo } from '../../../../src/learner/progress/undo.ts';
import { lookAt } from '../../../../src/learner/progress/written-files.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { isDone } from '../../../../src/runner/tests/outcome.ts';
import { importWork } from '../../../../src/update/import/import-work.ts';
import { unpackSteps } from '../../../../src/update/import/unpack-steps.ts';
import { putStarters, temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { fakeCourse, outcomeOf } from '../../../../test/unit/learner/record/support.ts';
import { BUNDLED_COURSE } from '../../../../src/course/declarations/bundled-course.ts';

export interface Copy {
  /** A terminal's folder, which another terminal can import. */
  readonly root?: string;
  read(step: Step): { source: string; isCaughtUp: boolean };
  /** Several versions are edits in one sitting. */
  edit(step: Step, ...versions: string[]): void;
  test(step: Step): Promise<void>;
  /** Moves on from the step with its solution. */
  catchUp(step: Step): Promise<void>;
  reset(step: Step): void;
  /** What Undo offers. */
  offers(): (() => void)[];
  passingVersions(step: Step): string[];
  backedUp(step: Step): string[];
  activity(): Activity;
  add(change: Change): void;
  download(): Promise<Uint8Array>;
  import(from: Copy, asZip: boolean): Promise<void>;
}

let copyCount = 0;

export function terminalCopy(): Copy {
  const root = temporaryFolder();
  for (const folder of ['steps', 'solutions']) cpSync(join(ROOT, 'solutions'), join(root, folder), { recursive: true });
  putStarters(root);
  // A backup's name has its time, which tells it from another copy's.
  const now = new Date(copyCount++);
  return {
    root,
    read: (step) => lookAt(root, 'steps')[step.number - 1]!,
    edit(step, ...versions) {
      for (const source of versions) {
        replaceFile(join(root, pathOf(step)), source);
        syncHistory(root);
      }
    },
    async test({ number }) {
      const files = lookAt(root, 'steps');
      const { fingerprint, source } = files[number - 1]!;
      keepPassingVersions(root, files, { [number]: { of: fingerprint, passed: isDone(outcomeOf(number, source)) } });
    },
    catchUp: async (step) => void catchUp(root, ALL_STEPS[step.number]!, now),
    reset: (step) => void reset(root, [step], now),
    offers() {
      return [...backupsIn(root), ...restorablePasses(root)].map(
        ({ name }) =>
          () =>
            void undoTo(root, name, now),
      );
    },
    passingVersions: (step) => restorablePasses(root).flatMap((each) => (each.step === step ? each.source : [])),
    backedUp: (step) =>
      backupsIn(root).flatMap((each) => (each.steps.includes(step) ? String(bytesIn(root, each, step)) : [])),
    activity: () => activityIn(root).read(),
    add: (change) => activityIn(root).add(change),
    download: async () => packRecord(root, { name: 'ann', copy: 'a', time: '' }).bytes,
    async import(from, asZip) {
      const folder = asZip || from.root === undefined ? temporaryFolder() : from.root;
      if (folder !== from.root) {
        replaceFile(join(folder, 'ann.zip'), await from.download());
        await unpackSteps(join(folder, 'ann.zip'), folder);
      }
      await importWork(root, folder, now, fakeCourse(root));
    },
  };
}

const LESSONS = ALL_STEPS.map((step) => {
  const solution = solutionOf(ROOT, step);
  const starter = starterOf(solution, step.number);
  return { ...step, path: pathOf(step), solution, references: [solution], starter, starters: [] };
});

/** The modules that need a browser, by the end of their import path. `host` is what `browserCopy` passes in. */
const FAKES: Record<string, string> = {
  'generated:page': `export const lessons = ${JSON.stringify(LESSONS)}, workers = {}, release = '1.0.0';`,
  'canvas/dom.ts': `export const el = (_, __, ...children) => children, button = (label, press) => ({ label, press });
    export const confirmingButton = button;`,
  './dom.ts': `export const byId = () => ({}), closeDialog = () => {}, isShown = () => false;
    export const showOutdatedDialog = () => { throw new Error('outdated'); };
    export const showDialog = (_, ...parts) => { host.buttons = parts.flat(9).filter((part) => part.press); };
    export const waitInDialog = async (_, run, onDone) => onDone(await run(() => true));`,
  '/worker-client.ts': `export class CancelledError extends Error {} export class TimeoutError extends Error {}
    export class WorkerClient { async call(method, ...args) { return host[method](...args); } }`,
  '/serve.ts': 'export const serve = (api) => Object.assign(host, api);',
  '/late-parts.ts': 'export const textOfPart = String;',
  '/syntax-error.ts': 'export const syntaxErrorIn = () => undefined;',
};
const MODULES =
  'page/store page/actions page/undo page/archive page/import page/testing shared/record-storage worker/intake';

const { outputFiles } = await build({
  stdin: { contents: MODULES.replace(/\S+/g, "export * from './packages/browser/$&.ts';"), resolveDir: ROOT },
  bundle: true,
  write: false,
  globalName: 'page',
  plugins: [
    BUNDLED_COURSE,
    {
      name: 'fakes',
      setup({ onResolve, onLoad }) {
        const filter = new RegExp(`(${Object.keys(FAKES).join('|').replaceAll('.', '\\.')})$`);
        onResolve({ filter }, ({ path }) => ({ path: filter.exec(path)![0], namespace: 'fake' }));
        onLoad({ filter: /./, namespace: 'fake' }, ({ path }) => ({ contents: FAKES[path] }));
      },
    },
  ],
});
const GLOBALS = ['host', 'localStorage', 'addEventListener', 'dispatchEvent', 'location'];
const openPage = compileFunction(`${outputFiles[0]!.text}\nreturn page;`, GLOBALS);

export function browserCopy(): Copy {
  const items = new Map<string, string>();
  const storage = { getItem: (key: string) => items.get(key) ?? null, setItem: items.set.bind(items) };
  const host = {
    buttons: [] as { label: string; press: () => void }[],
    test: (files: Record<string, string>, step: number) => ({
      outcome: outcomeOf(step, files[LESSONS[step - 1]!.path]!),
    }),
  };
  /** Every action is in a newly loaded page, so that nothing depends on memory. */
  function reload() {
    const events = new EventTarget();
    return openPage(host, storage, events.addEventListener.bind(events), events.dispatchEvent.bind(events), {});
  }
  let page = reload();
  function act<T>(step: Step, action: (lesson: unknown) => T): T {
    page = reload();
    return action(page.lessonOf(step));
  }
  return {
    read: (step) => page.writtenSteps()[step.number - 1],
    edit: (step, ...versions) => act(step, (lesson) => versions.forEach((source) => page.saveEdit(lesson, source))),
    test: (step) => act(step, (lesson) => page.testStep(lesson)),
    async catchUp(step) {
      await act(step, (lesson) => page.catchUp(lesson));
      host.buttons[0]?.press();
    },
    reset(step) {
      act(step, (lesson) => page.reset(lesson));
      host.buttons[0]!.press();
    },
    offers() {
      page.undo();
      return host.buttons.map(({ press }) => press);
    },
    passingVersions: (step) => page.passingWork(page.lessonOf(step)).map(({ source }: { source: string }) => source),
    backedUp: (step) => page.backups().flatMap(({ steps }: any) => steps[pathOf(step)]?.source ?? []),
    activity: () => page.activityStore.read(),
    add: (change) => page.addActivity(change),
    download: () => page.exportZip('ann').bytes(),
    async import(from) {
      const zip = new File([new Uint8Array(await from.download())], 'ann.zip');
      await act(ALL_STEPS[0]!, () => page.importFiles([zip]));
    },
  };
}
