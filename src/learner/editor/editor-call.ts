import { UsageError } from '../../platform/refusal.ts';
import { onWindows, type Invocation } from './windows-program.ts';

const WORD = /(?:[^\s"']|"[^"]*"|'[^']*')+/g;

/** The words of a command, as `$EDITOR` holds it: blanks part them, quotes keep them together. */
export function commandWords(command: string): string[] {
  const words = command.match(WORD) ?? [];
  if (words.length === 0) throw new UsageError('the editor command is empty; specify one, such as code or "subl -n"');
  if (command.replaceAll(WORD, '').trim() !== '') throw new UsageError(`unclosed quote in the editor command: ${command}`);
  return words.map((word) => word.replaceAll(/"([^"]*)"|'([^']*)'/g, (_all, double?: string, single?: string) => double ?? single ?? ''));
}

/** What we know of an editor. */
export interface Editor {
  /** It has a window of its own. Any other gets the terminal until it is closed. */
  readonly window: boolean;
  /** The arguments that open a file at a line. */
  at(file: string, line: number): string[];
}

const plusLine = (file: string, line: number): string[] => [`+${line}`, file];
const colonLine = (file: string, line: number): string[] => [`${file}:${line}`];

const EDITORS: readonly (readonly [names: readonly string[], editor: Editor])[] = [
  [['code', 'code-insiders', 'code-oss', 'codium', 'vscodium', 'cursor', 'windsurf'], { window: true, at: (file, line) => ['--reuse-window', '--goto', ...colonLine(file, line)] }],
  [['subl', 'sublime_text', 'zed', 'zeditor', 'zedit'], { window: true, at: colonLine }],
  [['idea', 'idea64', 'webstorm', 'webstorm64', 'fleet', 'kate', 'mate'], { window: true, at: (file, line) => ['--line', String(line), file] }],
  [['gvim', 'mvim', 'gedit', 'gnome-text-editor'], { window: true, at: plusLine }],
  [['notepad++'], { window: true, at: (file, line) => [`-n${line}`, file] }],
  [['notepad', 'textedit', 'wordpad'], { window: true, at: (file) => [file] }],
  [['vi', 'vim', 'nvim', 'view', 'nano', 'pico', 'emacs', 'emacsclient', 'jed', 'joe', 'kak', 'mg', 'micro', 'ne'], { window: false, at: plusLine }],
  [['hx', 'helix'], { window: false, at: colonLine }],
];

/** One that we do not know: it may need the terminal, and which line is up to the learner. */
const UNKNOWN: Editor = { window: false, at: (file) => [file] };

/** The editor that a program is, by its name: `/usr/bin/vim`, `C:\Program Files\Notepad++\notepad++.exe`. */
function editorOf(program: string): Editor {
  const name = program.split(/[\\/]/).at(-1)!.toLowerCase().replace(/\.(exe|cmd|bat|com|sh)$/, '');
  return EDITORS.find(([names]) => names.includes(name))?.[1] ?? UNKNOWN;
}

/** How an editor is started. */
export interface EditorCall extends Invocation {
  /** The program as people know it. */
  readonly name: string;
  readonly window: boolean;
}

/** What an editor is chosen by. */
export interface EditorWorld {
  /** The learner's own choice: a command; `none` for no editor. */
  readonly wanted?: string | undefined;
  readonly env: NodeJS.ProcessEnv;
  readonly platform: string;
  readonly exists: (file: string) => boolean;
}

/** npm tells its scripts an `$EDITOR` also where nobody has chosen one, and not everybody knows the way out of vi. */
const NPMS_OWN = /^vi$|[\\/]notepad\.exe$|^notepad\.exe$/i;

function ownEditor(env: NodeJS.ProcessEnv): string | undefined {
  const editor = env['EDITOR'];
  return env['npm_lifecycle_event'] !== undefined && NPMS_OWN.test(editor ?? '') ? undefined : editor;
}

/**
 * What opens `file` at `line`: the learner's own choice; VS Code in its own terminal; what `$VISUAL` or
 * `$EDITOR` names, unless only npm has named it. Undefined if there is none of them. Throws a UsageError at a command that makes no sense.
 */
export function editorCall(file: string, line: number, world: EditorWorld): EditorCall | undefined {
  const { wanted, env, platform, exists } = world;
  const inCode = env['TERM_PROGRAM'] === 'vscode' ? 'code' : undefined;
  const command = [wanted, inCode, env['VISUAL'], ownEditor(env)].find((each) => each !== undefined && each.trim() !== '');
  if (command === undefined || command === 'none') return undefined;
  // A path with blanks that nobody put into quotes.
  const [program, ...first] = exists(command) ? [command] : commandWords(command);
  const editor = editorOf(program!);
  const args = [...first, ...editor.at(file, line)];
  return { ...(platform === 'win32' ? onWindows(program!, args, env, exists) : { command: program!, args }), name: program!, window: editor.window };
}
