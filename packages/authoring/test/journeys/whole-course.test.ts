import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { escapeRegExp } from '../../../../src/course/content/declared-tests.ts';
import { ALL_STEPS, REQUIRED_STEPS } from '../../../../src/course/content/course-steps.ts';
import type { Step } from '../../../../src/course/content/step.ts';
import { takeawayOf } from '../../../../src/course/content/takeaways.ts';
import { alternativesOf, mistakesOf } from '../../../../src/course/content/variants.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { HAS_TERMINAL, Workshop } from '../../../../test/journeys/workshop.ts';
import { drive, type Drive } from '../../../../test/unit/support/terminal.ts';
import { experimentsOf } from '../../../../src/course/content/experiments.ts';
import { isRequired } from '../../../../src/learner/model/flow.ts';
import { isDecision, type Option } from '../../../../src/course/claims/decision.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

const DOWN = '\x1b[B';

/** Each move presses its keys, and waits for its text. */
async function play(watch: Drive, moves: readonly (readonly [keys: string, text: string | RegExp])[]) {
  for (const [keys, text] of moves) {
    watch.press(keys);
    await watch.shows(text);
  }
}

/** Answers what lies between a step's run and its takeaway. Each required experiment must come up, in order. */
async function decide(watch: Drive, step: Step) {
  const experiments = experimentsOf(ROOT, step);
  const decisions = experiments.filter(isDecision);
  const ordered = [...new Set([...decisions.slice(0, 1), ...experiments])];
  for (const experiment of ordered.slice(0, ordered.findLastIndex(isRequired) + 1)) {
    if (!isDecision(experiment)) {
      await play(watch, [
        ['\r', 'a/b/c predict'],
        ['a', 'enter skip'],
        ['\r', 'enter why?'],
        ['\r', /You predicted[^]*enter (takeaway|decide|break it|predict)/],
      ]);
      continue;
    }
    const { options, answer } = experiment;
    const selected = ({ label }: Option) => new RegExp(`> ${escapeRegExp(label)}\\s[^]*try a value`);
    await play(watch, [['\r', selected(options[0]!)]]);
    const right = options.findIndex(({ value }) => value === answer);
    await play(
      watch,
      options.slice(1, right + 1).map((option) => [DOWN, selected(option)]),
    );
    await watch.shows(/enter (takeaway|decide|break it|predict)/);
  }
}

test.runIf(HAS_TERMINAL)(
  'Enter and the choices lead through the whole course, and the work earns full points',
  async () => {
    const workshop = Workshop.fresh();
    const watch = drive(workshop.root, ['start', '--no-open'], '', { columns: 100, rows: 30 });
    await watch.shows('Press any key to start step 1.');
    watch.press('\r');

    async function write(step: Step) {
      await watch.shows(new RegExp(`Step ${step.number}\\b.*0 of \\d written`));
      const mistake = mistakesOf(ROOT, step)[0]!;
      workshop.save(step, mistake.source!);
      const failure = await watch.shows(/\d+ of \d+ pass|failed to run/);
      expect(failure).toContain(mistake.reads!.lines[0]!.slice(0, 60));
      await play(watch, [['h', /Hint 1 of \d/]]);

      workshop.save(step, alternativesOf(ROOT, step)[0]!.source!);
      // Passing step 08 starts the learner's nodes as real processes.
      if (step.reward === 'cluster')
        await play(watch, [
          ['', /LIVE[^]*You chose fanout 3, k = 4, 3 proxies, a timeout of 9 rounds[^]*enter go on/],
          ['\r', /all \d+ pass/],
        ]);
      await watch.shows(/all \d+ pass[^]*round +\d+\/\d+/);
      // Paused, the run does not lead on by itself.
      await play(watch, [[' ', 'space play']]);
      if (experimentsOf(ROOT, step).some(isDecision)) await decide(watch, step);
      await play(watch, [['\r', takeawayOf(ROOT, step)!.headline]]);
    }

    for (const step of REQUIRED_STEPS) {
      await write(step);
      if (step.endsCore) await play(watch, [['\r', 'Still broken']]);
      watch.press('\r');
    }
    await play(watch, [
      ['', 'This is your cluster'],
      ['', /Yours[^]*Gain: The update reached[^]*enter findings/],
      ['\r', /Your findings[^]*02 The fanout: fanout 3/],
      ['\r', 'Incident 1: Bad routes'],
      ['\r', 'Dashboard'],
      ['\r', 'Which node is at fault?'],
      ['7\r', 'You blame node 7'],
      ['3', 'That is the cause'],
      ['\r', 'Which remedy would you ship?'],
      ['c', 'Remedy c'],
      ['\r', /fixed[^]*This works[^]*enter compare/],
      ['\r', /Write the correct table again/],
      ['\r', 'Amazon S3'],
      ['\r', 'node rumor take-home'],
    ]);

    for (const step of ALL_STEPS.filter(({ optional }) => optional)) {
      await play(watch, [
        ['l', 'you are here'],
        [`${step.number}\r`, `Step ${step.number} `],
      ]);
      await write(step);
    }
    watch.press('\x03');
    expect(await watch.ended).toBe(0);

    const library = temporaryFolder();
    expect(await workshop.run('take-home', library)).toMatchObject({ code: 0 });
    expect(readFileSync(join(library, 'settings.ts'), 'utf8')).toMatch(/fanout: 3,[^]*suspicionTimeout: 9000,/);
    expect(readFileSync(join(library, 'README.md'), 'utf8')).toMatch(/^\| Tuned: fanout 3, k = 4/m);

    const handedIn = await workshop.run('hand-in', 'ann');
    expect(handedIn.stdout.match(/^\d\d {2}.* done\b/gm), handedIn.stdout).toHaveLength(ALL_STEPS.length);

    const count = ALL_STEPS.length;
    const graded = await workshop.run('grade', 'ann.zip', '--steps', `1-${count}`, '--min-points', `${10 * count}`);
    expect(graded.code, graded.stdout + graded.stderr).toBe(0);
  },
);
