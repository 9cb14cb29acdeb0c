import { UsageError } from '../../terminal/usage.ts';

const WORD = /(?:[^\s"']|"[^"]*"|'[^']*')+/g;

/** The words of a command, as `$EDITOR` holds it: blanks part them, quotes keep them together. */
export function commandWords(command: string): string[] {
  const words = command.match(WORD) ?? [];
  if (words.length === 0) throw new UsageError('the editor command is empty; specify one, such as code or "subl -n"');
  if (command.replaceAll(WORD, '').trim() !== '') throw new UsageError(`unclosed quote in the editor command: ${command}`);
  return words.map((word) => word.replaceAll(/"([^"]*)"|'([^']*)'/g, (_all, double?: string, single?: string) => double ?? single ?? ''));
}
