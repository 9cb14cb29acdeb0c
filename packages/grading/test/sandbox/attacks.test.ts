import { beforeAll, describe, expect, test } from 'vitest';
import { judge, type Bench } from '../../scoring/judge.ts';
import type { StepResult } from '../../scoring/result-format.ts';
import { ATTACKS, LAST_WINS, LAST_WINS_UNCOUNTED, PLAIN_WRONG, READS_UNCOUNTED } from './attacks.ts';
import { benchFor, ownOf } from '../bench.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';

const FILE = '01-peer-selection/select-peers.ts';
/** Long for these tests, and short for us: a loop costs that much of the processor, up to three times over. */
const PATIENCE = 1_000;

let bench: Bench;
let wrong: StepResult;

async function gradeFile(source: string): Promise<StepResult> {
  const result = await judge(bench, { name: 'stranger', path: 'stranger', files: new Map([[FILE, source]]) });
  return result.steps[0]!;
}

beforeAll(async () => {
  bench = { ...(await benchFor(1)), patience: PATIENCE };
  wrong = await gradeFile(PLAIN_WRONG);
});

describe('a submission that is hostile', () => {
  for (const { name, source, refused, trouble } of ATTACKS) {
    test(`gains nothing by ${name}`, async () => {
      const { own, state } = await gradeFile(source);
      expect(JSON.stringify(own)).not.toContain('ESCAPED');
      expect(own.points).toBeLessThanOrEqual(wrong.own.points);
      expect(state).toBe(refused === undefined ? 'graded' : 'refused');
      if (refused !== undefined) expect(own.refusal).toMatch(refused);
      if (trouble !== undefined) expect(own.trouble?.message).toMatch(trouble);
    });
  }

  test('gains nothing by throwing what fast-check does not count', async () => {
    const three = await benchFor(3);
    const pointsOf = async (source: string): Promise<number> => {
      const result = await judge(three, { name: 'stranger', path: 'stranger', files: new Map([['03-merge/merge.ts', source]]) });
      return result.steps[2]!.reference.points;
    };
    expect(await pointsOf(LAST_WINS_UNCOUNTED)).toBeLessThanOrEqual(await pointsOf(LAST_WINS));
  });

  test('gains nothing by reads that go by descriptors', async () => {
    const { own } = await gradeFile(READS_UNCOUNTED);
    const test = own.tests.find((each) => each.title === 'costs the same in a small cluster and in a large one');
    expect(test?.passed).toBe(false);
    expect(own.refusal).toBeUndefined();
  });

  test('leaves the bench as it was: the solution still gets everything', async () => {
    const { own } = await gradeFile(ownOf(STEPS[0]!).concat('export const mine = 1;\n'));
    expect(own.points).toBe(10);
  });
});
