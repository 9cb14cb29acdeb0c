import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  cellsOf,
  compareDays,
  DAY_READINGS,
  dayRun,
  USUAL_NODES,
  type DayRow,
} from '../../../src/course/claims/bad-day.ts';
import { measureRun } from '../../../src/course/claims/claims.ts';
import { SEEDS } from '../../../src/course/claims/decision.ts';
import { readTuning, UNTUNED, type Tuning } from '../../../src/course/claims/tuning.ts';
import { STORE_STEP } from '../../../src/course/content/course-steps.ts';
import { allDecisions } from '../../../src/course/content/experiments.ts';
import { SOLUTION_STYLES } from '../../../src/course/content/variants.ts';
import { runForArguments } from '../../../src/course/scenario/command-line.ts';
import { styledFolder } from '../../../src/course/source/code-folder.ts';
import { loadCode } from '../../../src/course/source/load-code.ts';
import { ROOT } from '../support/cli.ts';

const ANSWERS = readTuning(allDecisions(ROOT).flatMap(({ flag, answer }) => [flag, ...answer.split(' ')]));

async function runDay(folder: string, tuning: Partial<Tuning>): Promise<DayRow> {
  const createNode = await loadCode(folder, STORE_STEP);
  const cluster = { ...UNTUNED, ...tuning, nodes: USUAL_NODES };
  const runs = SEEDS.map((seed) => {
    const { scenario } = runForArguments(dayRun(cluster, seed)).request;
    return measureRun({ step: STORE_STEP, scenario, conditions: DAY_READINGS }, createNode);
  });
  return { label: '', cluster, runs };
}

test.each(['reference', ...SOLUTION_STYLES] as const)(
  "on the %s solution, the decisions' answers buy speed and accuracy, and cost messages and detection time",
  async (style) => {
    const folder = style === 'reference' ? join(ROOT, 'solutions') : styledFolder(ROOT, style);
    const [tuned, untuned] = [await runDay(folder, ANSWERS), await runDay(folder, {})];
    expect(compareDays(tuned, untuned)).toEqual({
      gain: expect.stringMatching(
        /^The update reached every node in \d rounds .*, and 0 live nodes .* instead of 1\d\.$/,
      ),
      cost: expect.stringMatching(/^Every node knew of the crash in .*, and each node sent /),
    });
    expect(cellsOf(untuned)).not.toContain('never');
  },
);
