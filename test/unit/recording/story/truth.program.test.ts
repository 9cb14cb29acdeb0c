import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { alternativesOf, mistakesOf } from '../../../../src/course/content/variants.ts';
import { runForArguments } from '../../../../src/course/scenario/command-line.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { factsOf } from '../../../../src/recording/story/facts.ts';
import { LOOKAHEAD_ROUNDS } from '../../../../src/recording/story/moment.ts';
import { storyOf } from '../../../../src/recording/story/story.ts';
import { recordRun } from '../../../../src/runner/recording/record-run.ts';
import { compileStep } from '../events/load-source.ts';
import { isTrue, outcomeOf } from './facts.ts';
import { NODE } from '../../../../src/runner/jobs/node-runtime.ts';

const SEED = Number(process.env['STORY_SEED'] ?? 1);
const AS_NODE = `
import { callerNode } from '../../src/host/node/caller-node.ts';
export const createNode = callerNode(selectPeers);`;
const FAULTS = [
  '--kill 3@3',
  '--kill 3@2 --restart 3@12',
  '--kill 3@2 --revive 3@9',
  '--slow 3@3:600',
  '--partition 4@2-12',
  '--partition 4@2-12:out',
  '--kill 3@3 --slow 5@2:600 --k 1 --suspicion-timeout 2500',
];
const NETWORKS = ['', '', '--loss 0.2', '--latency 300', '--latency 20-700', '--duplicate 0.2'];
const WRITES = ['--write 0=a@1 --write 6=b@1', '--write 0=a@1 --write 6=b@7', '--write 0=a@1 --write 6=@7'];

function flagsFor(step: number) {
  const writes = step === 1 ? [''] : step === 3 ? WRITES : ['', '', '', '', '--write 0=a@3', ...WRITES];
  return fc
    .tuple(fc.nat(1000), fc.constantFrom(...FAULTS), fc.constantFrom(...NETWORKS), fc.constantFrom(...writes))
    .map(([seed, ...flags]) => `${step} --nodes 10 --rounds 20 --seed ${seed} ${flags.join(' ')}`);
}

test.each(ALL_STEPS.slice(0, 7))(
  'the story of step $number is true of alternatives and known mistakes',
  async (step) => {
    // Code that never returns costs seconds, and has no story.
    const mistakes = mistakesOf(ROOT, step).filter(
      (each) => !/infinite loop|out of memory|promise/i.test(JSON.stringify({ ...each, source: '' })),
    );
    const variants = [...alternativesOf(ROOT, step), ...mistakes];
    const problems: string[] = [];
    let checked = 0;
    for (const [index, { title, source }] of variants.entries()) {
      const loadDemo = compileStep(step.number, source! + (step.number === 1 ? AS_NODE : ''));
      for (const flags of await fc.sample(flagsFor(step.number), { seed: 1000 * SEED + index, numRuns: 2 })) {
        const { request } = runForArguments(flags.match(/\S+/g)!, 'solutions');
        const trace: object[] = [];
        const toldLive: string[] = [];
        const recording = await recordRun(NODE, request, {
          loadDemo,
          motion: 'outline',
          listener: (event) => void trace.push(JSON.parse(JSON.stringify(event))),
          onRound(session, round) {
            // The trace does not show that a node has dropped its value.
            for (let node = 0; node < request.scenario.nodes && session.recording.fault === undefined; node++) {
              if (session.read(node, 'rumor') === undefined) trace.push({ type: 'empty', round, node });
            }
            const { moments } = storyOf({ ...session.recording, isGrowing: true });
            toldLive.push(
              ...moments.filter((each) => each.round === round - LOOKAHEAD_ROUNDS).map((each) => each.sentence),
            );
          },
        });
        const { moments, ending, detail } = storyOf(recording);
        const last = recording.frames.length - 1;
        const told: { round: number; sentence: string }[] = [...moments];
        if (recording.fault === undefined) {
          const { facts, failures } = outcomeOf(trace, request.scenario, step.membership === true);
          expect.soft(factsOf(recording), `${title}, play ${flags}`).toMatchObject(facts);
          for (const failure of failures)
            expect.soft(`${ending} ${detail}`, `${title}, play ${flags}`).toMatch(failure);
          told.push(...ending!.split(/(?<=\.) /).map((sentence) => ({ round: last, sentence })));
        }
        for (const { round, sentence } of told) {
          checked++;
          if (!isTrue(sentence, round, trace, request.scenario))
            problems.push(`${title}, play ${flags}, round ${round}: ${sentence}`);
        }
        const settled = moments.filter(({ round }) => round <= last - LOOKAHEAD_ROUNDS).map(({ sentence }) => sentence);
        expect.soft(toldLive, `the story while recording ${title}, play ${flags}`).toEqual(settled);
      }
    }
    expect(problems).toEqual([]);
    expect(checked).toBeGreaterThan(4 * variants.length);
  },
);
