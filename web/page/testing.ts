import { lessons, workers } from 'generated:page';
import { isDone } from '../../src/runner/tests/outcome.ts';
import { line } from '../../src/terminal/line.ts';
import type { Files, Lesson, RunnerApi, TestReport } from '../protocol.ts';
import { language } from './editor.ts';
import { currentFiles, load, save, workOn } from './store.ts';
import { WorkerClient } from './worker-client.ts';

const runner = new WorkerClient<RunnerApi>(workers.runner, 10_000);

/** Tests a step and records whether it passed. A worker that had to be stopped also produces a report. */
export async function testStep(lesson: Lesson, files: Files = currentFiles()): Promise<TestReport> {
  let report: TestReport;
  try {
    report = await runner.call('test', files, lesson.number);
    if (report.hasSyntaxError) report = await locateSyntaxError(report, files);
  } catch (error) {
    const { message } = error as Error;
    const outcome = { step: lesson.number, tests: [], printed: '', trouble: { message } };
    report = { outcome, lines: [line(message, 'bad')], hints: [], gap: undefined, replays: {}, hasSyntaxError: false };
  }
  save(`passed:${lesson.number}`, isDone(report.outcome) ? files[lesson.path] : '');
  return report;
}

export function hasPassed(lesson: Lesson): boolean {
  const { source } = workOn(lesson);
  return source === lesson.solution || (source !== '' && source === load<string>(`passed:${lesson.number}`, ''));
}

export function stepsBefore({ number }: Lesson): Lesson[] {
  return lessons.slice(0, number - 1);
}

/** Sucrase blames an error inside an arrow function on its first line, so TypeScript supplies the location. */
async function locateSyntaxError(report: TestReport, files: Files): Promise<TestReport> {
  const { file } = report.outcome.trouble!.place!;
  const [problem] = await language.call('problems', files, file);
  if (!problem) return report;
  const lines = [line(`Syntax error: ${problem.message}`, 'bad'), line(`${file}:${problem.line}`, 'place')];
  return { ...report, lines };
}
