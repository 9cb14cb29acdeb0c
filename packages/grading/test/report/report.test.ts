import { beforeAll, describe, expect, test } from 'vitest';
import { judge, type Bench } from '../../scoring/judge.ts';
import { firstFailure } from '../../report/report.ts';
import { renderCsv } from '../../report/csv.ts';
import { textOf } from '../../../../src/platform/text/line.ts';
import { renderTable } from '../../report/table.ts';
import type { SubmissionResult } from '../../scoring/result-format.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { benchFor, ownOf } from '../bench.ts';

describe('a name of somebody who wants more than a row', () => {
  const named = (name: string): SubmissionResult => ({ name, path: name, steps: [], points: { own: 0, reference: 0 }, total: 0, seconds: 0 });

  test('adds nobody to the list of those who handed in the same', () => {
    const twins = [{ folder: '01-peer-selection', names: ['ann, bob', 'cid', 'say "dee'] }];
    expect(renderTable({ steps: [], results: [], twins }).map(textOf)).toContain('  01-peer-selection: "ann, bob", cid, "say \\"dee"');
  });

  test('is listed with its version, if that differs from the grader\'s', () => {
    const results = [{ ...named('ann'), release: '1.0.0' }, { ...named('bob'), release: '1.1.0' }, named('cid')];
    expect(renderTable({ steps: [], results, twins: [], release: '1.1.0' }).map(textOf)).toContain(
      'Graded with version 1.1.0. Submitted from version 1.0.0: ann. No version is named by cid.',
    );
  });

  test('is no formula in a spreadsheet, whatever its first sign is', () => {
    for (const name of ['=1', '+1', '-1', '@a', '＝1', '＋1', '－1', '＠a', '﹦1', ' =1', '\u200b=1', '\t1']) {
      expect(renderCsv({ steps: [], results: [named(name)], twins: [] }).split('\r\n')[1]).toMatch(/^"'/);
    }
    expect(renderCsv({ steps: [], results: [named('ann=1')], twins: [] })).toContain('"ann=1"');
  });
});

describe('a file that cannot be compiled', () => {
  const [first, second] = STEPS;
  let bench: Bench;
  let result: SubmissionResult;

  beforeAll(async () => {
    bench = await benchFor(2);
    const files = new Map([[fileOf(first!), `// one\n// two\nexport const selectPeers = () => {{{\n`], [fileOf(second!), ownOf(second!)]]);
    result = await judge(bench, { name: 'ann', path: 'ann', files });
  });

  test('has its line for a place, like any error', () => {
    const place = `${fileOf(first!)}:4`;
    expect(firstFailure(result)).toMatchObject({ step: first!.folder, place });
    // The second step stands on the first.
    expect(result.steps[1]!.own.trouble).toMatchObject({ place });
    expect(result.steps[1]!.reference.points).toBe(10);
  });

  test('has its line told once in the table, and in the CSV too', () => {
    const report = { steps: bench.steps, results: [result], twins: [] };
    expect(renderTable(report).map(textOf).join('\n').match(/select-peers\.ts:4/g)).toHaveLength(1);
    expect(renderCsv(report)).toContain('select-peers.ts:4');
  });
});
