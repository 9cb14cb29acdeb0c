import { countedRun, pointsOf } from '../scoring/result.ts';
import type { StepResult, SubmissionResult } from '../scoring/result-format.ts';
import { explainScore } from './explain-score.ts';
import type { Report } from './report.ts';
import { escapeMarkup } from '../../../src/platform/text/markup.ts';

/** The JUnit form that build servers read: a suite for each submission and step, from the run that counts. */
export function renderJunit({ results }: Report): string {
  const suites = results.flatMap((result) => result.steps.map((step) => suiteOf(result, step)));
  return ['<?xml version="1.0" encoding="UTF-8"?>', '<testsuites name="rumor-has-it">', ...suites, '</testsuites>', ''].join('\n');
}

function suiteOf({ name, problem }: SubmissionResult, step: StepResult): string {
  const { folder } = step;
  const run = countedRun(step);
  // Tests that passed for refused code earn nothing, so they must not be reported as passing.
  const tests = run.tests.map((test) => ({ ...test, passed: test.passed && run.refusal === undefined }));
  const failed = tests.filter(({ passed }) => !passed);
  const reason = problem ?? run.refusal ?? run.trouble?.message;
  const cases = tests.map(({ title, passed, message, further }) => {
    const open = `    <testcase classname="${xml(`${name}.${folder}`)}" name="${xml(further ? `further: ${title}` : title)}"`;
    if (passed) return `${open}/>`;
    if (further) return `${open}><skipped/></testcase>`;
    return `${open}><failure>${xml(message ?? reason ?? '')}</failure></testcase>`;
  });
  const baseline = tests.filter((test) => test.baseline).map(({ title }) => `<property name="baseline" value="${xml(title)}"/>`);
  const scoring = step.state === 'graded' ? `<property name="scoring" value="${xml(explainScore(step))}"/>${baseline.join('')}` : '';
  const open = failed.filter(({ further }) => further).length;
  return [
    `  <testsuite name="${xml(`${name}.${folder}`)}" tests="${tests.length}" failures="${failed.length - open}" skipped="${open}">`,
    `    <properties><property name="state" value="${xml(step.state)}"/><property name="points" value="${xml(String(pointsOf(step) ?? ''))}"/>${scoring}</properties>`,
    ...cases,
    '  </testsuite>',
  ].join('\n');
}

function xml(text: string): string {
  return escapeMarkup(text.replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]/g, '?'));
}
