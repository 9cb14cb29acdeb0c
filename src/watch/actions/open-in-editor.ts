import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileOf } from '../../course/content/step.ts';
import { ROOT } from '../../platform/fs/root.ts';
import type { processIo } from '../../terminal/io.ts';
import { editorCall } from '../../learner/editor/editor-call.ts';
import { EditorNotFound, runEditor } from '../../learner/editor/run-editor.ts';
import type { Session } from '../session/page.ts';
import { stepOf } from '../session/state.ts';
import type { Surface } from '../screen/surface.ts';

/** Opens the current step at its first TODO. An editor without a window of its own gets the terminal until it exits. */
export async function openInEditor(
  session: Session,
  surface: Pick<Surface, 'lend'>,
  { env, platform }: Pick<ReturnType<typeof processIo>, 'env' | 'platform'>,
): Promise<void> {
  const { progress, saved, code } = session.state;
  const file = resolve(ROOT, code, fileOf(stepOf(session.state)));
  try {
    const call = editorCall(file, saved.todoLine ?? 1, { wanted: progress.editor, env, platform, exists: existsSync });
    if (call === undefined) return;
    if (call.window) await runEditor(call);
    else if (progress.editor !== undefined) await surface.lend('editor', () => runEditor(call));
    // A learner who has not chosen this editor for the workshop would wonder where watch mode went.
    else session.notify(`${call.name} would take over this terminal. Open the file in another one.`);
  } catch (error) {
    if (!(error instanceof EditorNotFound))
      return session.notify(`Could not open the editor: ${(error as Error).message}.`);
    if (progress.missingEditor === error.program) return;
    session.dispatch({ type: 'progress', changes: { missingEditor: error.program } });
    session.notify(
      `The ${error.program} command was not found, so open each file yourself. ${remedyFor(error.program, platform)}`,
    );
  }
}

function remedyFor(program: string, platform: string): string {
  if (program !== 'code') return 'To choose another editor, run node rumor start --editor COMMAND';
  if (platform === 'darwin') return `To fix this, run "Install 'code' command in PATH" from the Command Palette.`;
  return "To fix this, add VS Code's bin folder to your PATH.";
}
