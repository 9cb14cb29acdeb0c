import { test } from 'vitest';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { expectRefusal } from '../../../test/unit/support/cli.ts';

test.each([
  [['hunt', '9'], `this command does not support step 9; expected a step from 1 to ${STEPS.length}`],
  [['lab', '--json', '--plain'], '--json and --plain cannot be used together'],
  [['hunt', '1'], 'hunt 1: only steps 2 to 7 can be searched'],
  [['liar', '4', '5'], 'liar 4 5: expected a step, then one liar number from 1 to 4'],
  [['liar', '4', '--say', 'e'], '--say e: expected a, b, c or d'],
])('rumor %j is refused with one sentence', (args, sentence) => expectRefusal(args, sentence));
