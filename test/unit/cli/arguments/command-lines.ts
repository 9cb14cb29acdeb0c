import { refuseLostFlags } from '../../../../src/cli/arguments/shell-repairs.ts';
import { describeUnused, parse } from '../../../../src/terminal/usage.ts';
import { COMMANDS } from '../../support/cli.ts';

/** The refusal of a command line whose flags npm has turned into the settings `kept`. */
export async function refusal(
  name: string,
  argv: readonly string[],
  kept: Record<string, string>,
  script = name,
): Promise<string | undefined> {
  const command = await COMMANDS[name]!();
  const env = Object.fromEntries(Object.entries(kept).map(([key, value]) => [`npm_config_${key}`, value]));
  try {
    refuseLostFlags(command, argv, { npm_lifecycle_event: script, ...env });
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

export async function warningFor(commandLine: string): Promise<string | undefined> {
  const [name, ...argv] = commandLine.split(' ');
  const command = await COMMANDS[name!]!();
  return describeUnused(command, parse(command, argv));
}
