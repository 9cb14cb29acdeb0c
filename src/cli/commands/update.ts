import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../../course/root.ts';
import { STEPS } from '../../course/steps.ts';
import { bringOver } from '../../learner/progress/bring-over.ts';
import { tellLeft, tellSpared, update as putGivenCode } from '../../learner/progress/update.ts';
import { tellChange } from '../tell-change.ts';
import type { Command } from '../../terminal/usage.ts';

export const update: Command = {
  name: 'update',
  summary: 'Bring the code around your gaps up to date. What stands in the gaps stays there.',
  usage: '',
  flags: { from: { type: 'string', value: 'FOLDER', help: 'first copy your work from the folder of an older version' } },
  examples: ['node rumor update --from ../old-folder'],
  async run(args) {
    // A path can mean nothing else, so --from may be left out.
    const from = args.text('from') ?? args.positionals.find((word) => /[\\/]/.test(word) || existsSync(join(word, 'steps')));
    if (from !== undefined) {
      const backup = bringOver(ROOT, from, new Date());
      const kept = backup === undefined ? '' : ` The steps that were here are in ${backup}; older backups stay in ${from}.`;
      process.stdout.write(`Your steps and your progress are copied from ${from}. If you have slides or notes there, copy them by hand.${kept}\n`);
    }
    const { left, spared, converted, ...change } = await putGivenCode(ROOT, STEPS, new Date());
    for (const file of converted) process.stdout.write(`${file} is saved in UTF-8 now.\n`);
    if (change.changed.length > 0 || (from === undefined && spared.length + converted.length === 0)) tellChange(change, 'up to date around your gaps');
    for (const sentence of [...spared.map(tellSpared), ...left.map(tellLeft)]) process.stdout.write(`${sentence}\n`);
    return 0;
  },
};
