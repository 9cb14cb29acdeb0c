/** Checks and updates the command output that the documentation quotes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { savedLike } from '../../../../src/platform/text/encoding.ts';
import { readText } from '../../../../src/course/content/material.ts';
import type { Document, Fence } from '../../../../src/course/content/markdown.ts';
import { readDocument } from '../../../../src/course/content/read-document.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { readCommandLine, type CommandLine } from '../command-line.ts';
import { regenerateCommand, type Finding } from '../finding.ts';
import type { Printer } from './command-output.ts';
import { escapeRegExp } from '../../../../src/course/content/declared-tests.ts';

/** Commands that take `--code`. Documents quote their output for the reference solution. */
const WITH_CODE = ['start', 'step', 'play', 'lab', 'list'];
/** Matches any text. At the start or end of a line, it also matches whole lines. */
const ELLIPSIS = '…';

/** Marks the block below it as the output of a known mistake. That block is `text`, so the browser does not run it. */
const MISTAKE = /^<!-- mistake: (.+) -->$/;

/** A command after `$ `, followed by lines of its output. */
export interface Quote extends Fence {
  /** The title of the known mistake to run instead of the reference solution. */
  readonly mistake: string | undefined;
}

/** The quotes in a document. One block may hold several. */
export function quotesIn({ fences, prose }: Document): Quote[] {
  return fences.flatMap(({ language, line, lines }) => {
    const mistake = MISTAKE.exec(prose.find((above) => above.line === line - 1)?.text ?? '')?.[1];
    if (language !== 'console' && mistake === undefined) return [];
    const starts = lines.flatMap((text, i) => (i === 0 || text.startsWith('$ ') ? [i] : []));
    return starts.map((start, i) => ({
      language,
      mistake,
      line: line + start,
      lines: lines.slice(start, starts[i + 1]),
    }));
  });
}

/** Does each program still print what the document quotes? */
export async function checkQuotes(document: Document, printer: Printer): Promise<Finding[]> {
  const findings = await Promise.all(quotesIn(document).map((quote) => checkQuote(document.where, quote, printer)));
  return findings.flat();
}

/** Updates every quote in a document to the current output, preserving its ellipses. */
export async function updateQuotes(root: string, { where }: Document, printer: Printer): Promise<void> {
  const document = readDocument(root, where);
  const lines = readText(root, where).split('\n');
  // Edit from the bottom up, so that the remaining line numbers stay valid.
  for (const quote of quotesIn(document).reverse()) {
    const output = await printedFor(quote, printer);
    if (output === undefined) continue;
    const quoted = quote.lines.slice(1);
    lines.splice(quote.line + 1, quoted.length, ...requote(quoted, output));
  }
  const text = lines.join('\n');
  const file = join(root, where);
  if (text !== readText(root, where)) replaceFile(file, savedLike(readFileSync(file), text));
}

async function checkQuote(file: string, quote: Quote, printer: Printer): Promise<Finding[]> {
  const [first = '', ...lines] = quote.lines;
  const output = await printedFor(quote, printer);
  if (output === undefined) {
    const problem = 'a console block must start with `$ ` and a workshop command';
    return [{ where: `${file}:${quote.line + 1}`, problem }];
  }
  const mismatch = compareQuote(lines, output);
  if (mismatch === undefined) return [];
  const { line, printed } = mismatch;
  const quoted = line < lines.length ? `quotes ${JSON.stringify(lines[line])}` : 'ends the quote here';
  const now = printed === undefined ? 'ends before that' : `prints ${JSON.stringify(printed)}`;
  const advice = `if that is intended, run ${regenerateCommand('quotes')}`;
  const problem = `${quoted}, but \`${first.slice(2)}\` ${now}; ${advice}`;
  return [{ where: `${file}:${quote.line + 2 + line}`, problem }];
}

/** Runs the command on a quote's first line. Undefined if it is not a workshop command. */
async function printedFor({ lines: [first = ''], mistake }: Quote, printer: Printer): Promise<string[] | undefined> {
  const command = first.startsWith('$ ') ? readCommandLine(first.slice(2)) : undefined;
  if (command === undefined) return undefined;
  const argv = [command.name, ...command.args];
  const output = await (mistake === undefined
    ? printer.print([...argv, ...codeFor(command)])
    : printer.printWithMistake(argv, mistake));
  return output.split('\n').map((line) => line.trimEnd());
}

function codeFor({ name, args }: CommandLine): string[] {
  return WITH_CODE.includes(name) && !args.includes('--code') ? ['--code', 'solutions'] : [];
}

/**
 * Replaces each outdated line with the output line in that position, or the most similar one. A line keeps its ellipses
 * if only its numbers changed.
 */
export function requote(quoted: readonly string[], output: readonly string[]): string[] {
  const lines = [...quoted];
  for (;;) {
    const mismatch = compareQuote(lines, output);
    if (mismatch === undefined) return lines;
    const { line, printed } = mismatch;
    const now = printed === undefined ? [] : [withNumbersOf(printed, lines[line] ?? '') ?? printed];
    lines.splice(line, 1, ...now);
  }
}

interface Mismatch {
  /** The first quoted line that was not printed where it should be, counted from 0. */
  readonly line: number;
  /** The actual line, or undefined if the output had ended. */
  readonly printed: string | undefined;
}

export function compareQuote(quoted: readonly string[], printed: readonly string[]): Mismatch | undefined {
  const output = trimEnd(printed);
  let at = 0;
  let gap = false;
  for (const [line, raw] of quoted.entries()) {
    const text = raw.trimEnd();
    gap ||= text.startsWith(ELLIPSIS);
    if (text === ELLIPSIS) continue;
    const pattern = patternOf(text);
    const found = output.findIndex((each, i) => (gap ? i >= at : i === at) && pattern.test(each));
    if (found === -1) return { line, printed: gap ? closestLine(text, output.slice(at)) : output[at] };
    at = found + 1;
    gap = text.endsWith(ELLIPSIS);
  }
  return gap || at >= output.length ? undefined : { line: quoted.length, printed: output[at] };
}

function patternOf(quoted: string): RegExp {
  return new RegExp(
    `^${partsOf(quoted)
      .map((part, i) => (i % 2 === 0 ? escapeRegExp(part) : '.*'))
      .join('')}$`,
  );
}

/** The quoted line with the numbers of the printed one; undefined if more than numbers differs. */
function withNumbersOf(printed: string, quoted: string): string | undefined {
  const parts = partsOf(quoted);
  const anyNumbers = parts.map((part, i) => (i % 2 === 0 ? escapeRegExp(part).replace(/\d+/g, '\\d+') : '.*?'));
  const found = new RegExp(`^(${anyNumbers.join(')(')})$`).exec(printed)?.slice(1);
  return found?.map((part, i) => (i % 2 === 0 ? part : parts[i])).join('');
}

/** Splits a line into literal text (even indexes) and ellipses with their surrounding spaces (odd indexes). */
function partsOf(quoted: string): string[] {
  return quoted.split(/( *… *)/);
}

function trimEnd(lines: readonly string[]): readonly string[] {
  let end = lines.length;
  while (end > 0 && lines[end - 1] === '') end--;
  return lines.slice(0, end);
}

/** The line that shares the longest prefix with `text`, preferring lines that differ only in their numbers. */
function closestLine(text: string, lines: readonly string[]): string | undefined {
  const commonPrefixLength = (line: string): number => {
    let length = 0;
    while (length < text.length && line[length] === text[length]) length++;
    return length;
  };
  const same = lines.filter((line) => withNumbersOf(line, text) !== undefined);
  return (same.length > 0 ? same : [...lines]).sort((a, b) => commonPrefixLength(b) - commonPrefixLength(a))[0];
}
