/** The download of the learner's library. */
import { zipSync } from 'fflate';
import { release } from 'generated:page';
import { button, el, setText } from '../../canvas/dom.ts';
import { judgeApplications, learnerSettings, TEMPLATE_NAME } from '../../library/exporter.ts';
import { APPLICATIONS_STEP, indexOfStep, STEPS } from '../../../src/course/content/course-steps.ts';
import { labelOf } from '../../../src/course/content/step.ts';
import { listText } from '../../../src/platform/text/list.ts';
import { LIBRARY_PART } from '../shared/late-workers.ts';
import { saveFile } from './dom.ts';
import { textOfPart } from './late-parts.ts';
import { pageHost } from './shared/page-host.ts';
import { createRecorder } from './simulation/recorder.ts';
import { currentFiles, lessonOf } from './store.ts';
import { standingOfStep, testStep, writtenSteps } from './testing.ts';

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
  for (const step of STEPS) if (standingOfStep(step) === 'unknown') await testStep(lessonOf(step));
  const others = STEPS.filter((step) => standingOfStep(step) !== 'done');
  // A page has no withheld solution, so none can end up in a library.
  const missing = others.find((step) => lessonOf(step).solution === undefined);
  if (missing !== undefined) {
    throw new Error(
      `step ${labelOf(missing.number)} does not pass, and its solution is not released. Finish it first.`,
    );
  }
  const own = new Set(STEPS.filter((step) => !others.includes(step)).map(({ number }) => number));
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

/** Whose step 10 to export, if any. */
async function chooseApplications(): Promise<'own' | 'reference' | undefined> {
  const lesson = lessonOf(APPLICATIONS_STEP);
  const { file } = writtenSteps()[indexOfStep(lesson.number)]!;
  if (file === 'starter' || file === 'missing') return undefined;
  if (file === 'reference' && lesson.solution !== undefined) return 'reference';
  return judgeApplications((await testStep(lesson)).outcome).isExported ? 'own' : undefined;
}
