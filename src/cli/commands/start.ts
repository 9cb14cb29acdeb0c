import { relative, resolve } from 'node:path';
import { existsSync } from 'node:fs';
import { codeFlag, codeFolder } from '../../course/source/code-folder.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { onlyStep } from '../../course/content/pick-step.ts';
import { COURSE_STEPS, FIRST_STEP } from '../../course/content/course-steps.ts';
import { showOnce } from '../../watch/once.ts';
import { commandWords } from '../../learner/editor/editor-call.ts';
import { refreshStarters } from '../../update/starters/refresh-starters.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { displayOf } from '../../terminal/display.ts';
import type { Command } from '../command.ts';
import type { Arguments } from '../../platform/arguments.ts';

export const start: Command = {
  name: 'start',
  summary: "Start watch mode: rerun the current step's tests and simulation on every save.",
  usage: '[step] [flags]',
  flags: {
    code: codeFlag,
    once: { type: 'boolean', help: 'run once and exit (automatic without a terminal)' },
    plain: { type: 'boolean', help: 'print one line per round instead of redrawing the screen' },
    poll: { type: 'boolean', help: 'poll for changes, for file systems that do not report them' },
    editor: { type: 'string', value: 'COMMAND', help: 'editor that the menu opens (remembered): a command, none, or auto (VS Code in its terminal, otherwise $VISUAL or $EDITOR)' },
    'no-open': { type: 'boolean', help: 'do not open an editor in this session' },
  },
  async run(args, { commands, packages, checkRepository, secondOpinion }) {
    const step = args.positionals.length > 0 ? onlyStep(args.positionals, COURSE_STEPS) : undefined;
    const named = args.text('code') ?? 'steps';
    const folder = codeFolder(named, FIRST_STEP);
    const code = existsSync(resolve(ROOT, named)) ? named : slashed(relative(ROOT, folder));
    refreshStarters(ROOT);
    const display = displayOf({ plain: args.on('plain') });
    if (display.keys && !args.on('once')) {
      const { runWatchMode } = await import('../../watch/watch-mode.ts');
      return runWatchMode({
        code,
        step,
        plain: !display.animated,
        poll: args.on('poll'),
        open: !args.on('no-open'),
        editor: editorIn(args),
        commands: Object.keys(commands),
        secondOpinion,
        extensions: await Promise.all(packages.flatMap(({ watch }) => watch?.() ?? [])),
      });
    }
    if (code === 'steps') process.stderr.write((await checkRepository?.(ROOT)) ?? '');
    await showOnce({ code, step, plain: args.on('plain'), commands: Object.keys(commands), secondOpinion });
    return 0;
  },
};

/** Throws a UsageError at a command that makes no sense. */
function editorIn(args: Arguments): string | undefined {
  const command = args.text('editor');
  if (command !== undefined && !existsSync(command)) commandWords(command);
  return command;
}
