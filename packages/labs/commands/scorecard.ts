import { CHALLENGE } from '../../../src/course/content/course-steps.ts';
import { codeFlag, codeFolder } from '../../../src/course/source/code-folder.ts';
import { measureScorecard, scorecardLines } from '../scorecard/scorecard.ts';
import { displayOf } from '../../../src/terminal/display.ts';
import type { Command } from '../../../src/cli/command.ts';

export const scorecard: Command = {
  name: 'scorecard',
  summary: 'Compare your step 09 protocol with flooding, step 07 and the reference.',
  usage: '[flags]',
  flags: {
    code: codeFlag,
    seed: { type: 'string', value: 'N', help: 'seed for the writes and the network (default: 1, as in the tests)' },
  },
  async run(args) {
    const code = codeFolder(args.text('code') ?? 'steps', CHALLENGE);
    const seed = args.wholeNumber('seed', 0, Number.MAX_SAFE_INTEGER);
    const display = displayOf({ plain: false });
    if (process.stderr.isTTY) process.stderr.write('Running all five levels with each design …\n');
    const card = await measureScorecard(code, { seed: seed ?? 1 });
    display.print(scorecardLines(card, process.stdout.columns ?? Infinity));
    return card.fault === undefined ? 0 : 1;
  },
};
