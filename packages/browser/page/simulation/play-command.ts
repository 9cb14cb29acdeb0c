/**
 * Direct manipulation edits a `play` command, and the command is then run. So the command on screen always
 * reproduces the run on screen.
 */
import { FAULT_FLAGS, flagNames, REPLACE_FLAG } from '../../../../src/course/scenario/fault-flags.ts';
import { runCommand } from '../../../../src/course/scenario/link.ts';
import type { Step } from '../../../../src/course/content/step.ts';
import type { NodeId } from '../../../../src/gossip/types.ts';
import { toggleNode, writeAt, type Change } from '../../../../src/sim/changes.ts';
import { isNodeFailure, numberVersions, type Scenario } from '../../../../src/sim/scenario.ts';

export interface PlayCommand {
  /** What follows `node rumor play`. */
  readonly args: string;
  /** The contents of the file that `--scenario` names, unless that file is part of the course. */
  readonly file?: string | undefined;
}

/** Holds the faults and writes that flags cannot express. */
export const SCENARIO_FILE = 'scenario.json';
const FAULTS = [...FAULT_FLAGS.flatMap(flagNames), REPLACE_FLAG.name];
const FLAG = /\s--([\w-]+)[= ]\s*(\S+)/g;

export function flagValue({ args }: PlayCommand, name: string): string | undefined {
  return [...args.matchAll(FLAG)].findLast((match) => match[1] === name)?.[2];
}

export function withoutFlags(command: PlayCommand, ...names: string[]): PlayCommand {
  const args = command.args.replace(FLAG, (flag, name: string) => (names.includes(name) ? '' : flag));
  return { ...command, args };
}

export function withFlag(command: PlayCommand, name: string, value: string | number): PlayCommand {
  return { ...command, args: `${withoutFlags(command, name).args} --${name} ${value}` };
}

/** The command for `after`, given that `command` produces `before`. */
export function withScenario(command: PlayCommand, step: Step, before: Scenario, after: Scenario): PlayCommand {
  const changes = runCommand({ ...step, run: before }, after);
  if (changes === undefined) {
    const { args } = withoutFlags(command, 'write', 'scenario', 'rounds', ...FAULTS);
    // Settings may have come from another file, which this one replaces.
    const knobs = runCommand({ ...step, run: { ...step.run, ...scriptOf(after) } }, after)!;
    const merged = withFlags({ args }, knobs);
    return withFlag({ ...merged, file: JSON.stringify(scriptOf(after)) }, 'scenario', SCENARIO_FILE);
  }
  return withFlags(command, changes);
}

function scriptOf({ writes, faults }: Scenario): Pick<Scenario, 'writes' | 'faults'> {
  return { writes, faults };
}

/** Adds the flags in `text`. They replace flags of the same name, and any fault replaces all faults. */
function withFlags(command: PlayCommand, text: string): PlayCommand {
  const flags = [...text.matchAll(FLAG)];
  const names = flags.flatMap(([, name]) => (FAULTS.includes(name!) ? FAULTS : [name!]));
  return { ...command, args: withoutFlags(command, ...names).args + flags.map(([flag]) => flag).join('') };
}

/** Like `--write`, this gives writes in the same round the same version, which makes them concurrent. */
export function clientWrite(scenario: Scenario, node: NodeId, round: number): Change {
  const change = writeAt(scenario, node, round);
  const isNumbered = numberVersions(scenario.writes).every(({ version }, i) => version === scenario.writes[i]!.version);
  if (!isNumbered) return change;
  return { ...change, scenario: { ...change.scenario, writes: numberVersions(change.scenario.writes) } };
}

/** Restarts a node with empty state. This replaces anything else that happens to it in that round. */
export function restartNode(scenario: Scenario, node: NodeId, round: number): Change {
  const others = scenario.faults.filter((fault) => !isNodeFailure(fault) || fault.node !== node || fault.at !== round);
  const { rounds } = toggleNode(scenario, node, round).scenario;
  return {
    scenario: { ...scenario, rounds, faults: [...others, { type: 'restart', node, at: round }] },
    said: `node ${node} restarts with empty state in round ${round}`,
  };
}
