/** Turns a learner's action on a run's picture into the command for the changed run. */
import { lessons } from 'generated:page';
import { sides, type Replay, type Across } from '../../../canvas/runs.ts';
import { withoutFlags, withScenario, type PlayCommand } from './play-command.ts';
import { cutBetween, roundAfterEnd, type Change } from '../../../../src/sim/changes.ts';
import type { Scenario } from '../../../../src/sim/scenario.ts';
import { asSentence } from '../../../../src/platform/text/sentence.ts';
import { indexOfStep } from '../../../../src/course/content/course-steps.ts';

export type ScenarioChange = (scenario: Scenario, round: number) => Change;

export interface ChangedRun extends Change {
  readonly command: PlayCommand;
  /** The last round that stays the same, because runs are deterministic. */
  readonly round: number;
}

/** Until the run has ended, the change applies from the round after the one on screen. */
export function changeRun(command: PlayCommand, run: Replay, change: ScenarioChange, hasEnded: boolean): ChangedRun {
  const before = run.player.recording.scenario;
  const next = run.now.round + 1;
  const start = hasEnded ? roundAfterEnd(before, (round) => change(before, round), next) : next;
  const { scenario, said } = change(before, start);
  const edited = withScenario(
    withoutFlags(command, 'round', 'node'),
    lessons[indexOfStep(run.settings.step)]!,
    before,
    scenario,
  );
  return { command: edited, round: start - 1, scenario, said: asSentence(said) };
}

/** Undefined if every node is on the same side of the line. */
export function cutAlong(line: Across, { places }: Replay): ScenarioChange | undefined {
  const groups = sides(places, ...line);
  // `--partition` names the side that has node 0 first.
  if (groups?.[0].includes(0) === false) groups.reverse();
  return groups && ((scenario, round) => cutBetween(scenario, groups, round));
}
