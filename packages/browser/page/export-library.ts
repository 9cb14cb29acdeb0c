/** The download of the learner's library. */
import { zipSync } from 'fflate';
import { release } from 'generated:page';
import { button, el, setText } from '../../canvas/dom.ts';
import { judgeApplications, learnerSettings, TEMPLATE_NAME } from '../../library/exporter.ts';
import { APPLICATIONS_STEP, indexOfStep, STEPS } from '../../../src/course/content/course-steps.ts';
import { labelOf, type Step } from '../../../src/course/content/step.ts';
import { listText } from '../../../src/platform/text/list.ts';
import { LIBRARY_PART } from '../shared/late-workers.ts';
import { saveFile } from './dom.ts';
import { textOfPart } from './late-parts.ts';
import { pageHost } from './shared/page-host.ts';
import { createRecorder } from './simulation/recorder.ts';
import { currentFiles, lessonOf } from './store.ts';
import { testStep, writtenSteps, hasPassed, tryStep } from './testing.ts';
import type { Files } from '../shared/protocol.ts';
import { isDone } from '../../../src/runner/tests/outcome.ts';

const exporter = createRecorder();

export function renderExport(): HTMLElement[] {
  const status = el('p', { role: 'status' });
  async function download(): Promise<void> {
    start.disabled = true;
    setText(status, 'Checking your steps …');
    setText(status, await saveLibrary().catch(({ message }: Error) => `The library was not saved: ${message}`));
    start.disabled = false;
  }
  const start = button('Download your library', () => void download(), 'primary');
  const commands = el('pre', {}, `cd ${TEMPLATE_NAME}\nnpm install\nnpm start`);
  const usage = el('p', {}, 'Unzip it, and run these commands with Node.js 26 to watch five processes gossip:');
  return [el('p', {}, start), status, usage, commands];
}

/** Resolves to what the learner should know about the download. */
async function saveLibrary(): Promise<string> {
  const files = currentFiles();
  const others = await unfinishedSteps(files);
  const own = new Set(
    STEPS.map(({ number }) => number).filter((number) => others.every((step) => step.number !== number)),
  );
  const applications = await chooseApplications();
  if (applications === 'own') own.add(APPLICATIONS_STEP.number);
  if (JSON.stringify(files) !== JSON.stringify(currentFiles())) throw new Error('your code has changed. Try again.');

  const settings = learnerSettings(pageHost(lessonOf(STEPS[0]!), () => undefined));
  const plan = { name: TEMPLATE_NAME, own, hasApplications: applications !== undefined, hasAnimation: false, settings };
  const contents = await exporter.call('exportLibrary', files, await textOfPart(LIBRARY_PART), plan, release);
  const zip = zipSync({ [TEMPLATE_NAME]: Object.fromEntries(contents) });
  saveFile(`${TEMPLATE_NAME}.zip`, new Blob([new Uint8Array(zip)], { type: 'application/zip' }));
  const labels = listText(others.map(({ number }) => labelOf(number)));
  const filled =
    others.length === 0 ? '' : ` It has the reference solution for step${others.length > 1 ? 's' : ''} ${labels}.`;
  return `Saved ${TEMPLATE_NAME}.zip.${filled}`;
}

/** The steps that the reference solution stands in for. A later step is judged on that stand-in. */
async function unfinishedSteps(files: Files): Promise<Step[]> {
  const unfinished: Step[] = [];
  const exported = { ...files };
  for (const lesson of STEPS.map(lessonOf)) {
    const label = labelOf(lesson.number);
    if (writtenSteps()[indexOfStep(lesson.number)]!.file === 'own') {
      const isKnownToPass =
        hasPassed(lesson) && STEPS.every((step) => exported[lessonOf(step).path] === files[lessonOf(step).path]);
      if (isKnownToPass) continue;
      const { outcome } = await tryStep(lesson, exported);
      if (isDone(outcome)) continue;
      // Otherwise, one typo would replace work that may be finished.
      if (outcome.trouble?.isSyntax === true) throw new Error(`step ${label} has a syntax error. Correct it first.`);
    }
    // A page has no withheld solution, so none can end up in a library.
    if (lesson.solution === undefined) {
      throw new Error(`step ${label} does not pass, and its solution is not released. Finish it first.`);
    }
    unfinished.push(lesson);
    exported[lesson.path] = lesson.solution;
  }
  return unfinished;
}

/** Whose step 10 to export, if any. */
async function chooseApplications(): Promise<'own' | 'reference' | undefined> {
  const lesson = lessonOf(APPLICATIONS_STEP);
  const { file } = writtenSteps()[indexOfStep(lesson.number)]!;
  if (file === 'starter' || file === 'missing') return undefined;
  if (file === 'reference' && lesson.solution !== undefined) return 'reference';
  return judgeApplications((await testStep(lesson)).outcome).isExported ? 'own' : undefined;
}
