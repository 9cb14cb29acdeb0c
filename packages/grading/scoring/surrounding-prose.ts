/**
 * Separates a pasted step file from the message around it, such as a greeting or the rest of a fence. Patterns only
 * propose where the file begins and ends, and the compiler decides. A syntax error in the code remains an error,
 * and a single file that has one outside its gaps gets no score, because mail or chat may have altered it.
 */
import { gapNames } from '../../../src/course/content/gap-functions.ts';
import { readGaps, replaceGaps } from '../../../src/course/content/gap-state.ts';
import { gapsIn } from '../../../src/course/content/gaps.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { exportsOf, fileOf, type Step } from '../../../src/course/content/step.ts';
import { blankComments, blankText } from '../../../src/course/content/without-comments.ts';
import { knownStarters } from '../../../src/course/source/edition.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { compileModule, type Compiled } from '../sandbox/compile.ts';
import type { Submission } from '../submissions/take-in.ts';

const HEADER = /\/\*\*\s{1,16}\* Step \d\d: /;
const DECLARATION = [
  /import (?:type )?(?:[{*'"]|\w+ from )/,
  /export (?:[{*]|(?:async|class|const|default|enum|function|interface|let|type|var)\b)/,
  /(?:class|const|enum|(?:async )?function|interface|let|type|var) (?:[{[]|[\w$]+ ?(?:[=:;<({]|extends|implements|$))/,
]
  .map(({ source }) => source)
  .join('|');
const DECLARATION_LINE = new RegExp(String.raw`^[ \t]{0,8}(?:${DECLARATION})`, 'm');
/** Code begins on its own line, after a fence, or after a sentence. An import may follow anything. */
const START_OF_CODE = new RegExp(
  `(?<=^[ \\t\`"]{0,8}|[\`~]{3}\\w{0,10} ?|[.:!?] [\`"]?)(?:/[/*]|${DECLARATION})|import (?:type )?\\{`,
  'm',
);
/** Other lines of code, including half-written ones. Any line that matches none of these counts as prose. */
const STATEMENTS = [
  /^(?:[)}\]]|;$|#!|.use strict|\*\/|\/\*|(?:await|declare|throw|void) )/,
  /^[\w$.]+(?: =|\((?!.*\) \w))/,
  /^[a-z].*[=({].*[;{}]$/,
];
/** Text without any of these cannot change how the step behaves, even if it parses, as "Thanks, Ann" does. */
const SIDE_EFFECT = /[={}]|\S\(|^[a-z][\w.]* \(|\+\+|--\w|\w--|\b(?:new|delete) /m;
/** A name and an ID, such as "Ann(s123)", parse as a call. */
const SIGNATURE = /^\p{Lu}\p{L}*\(\w+\)\s*$/mu;
/** No statement ends in three plain words, however it begins. */
const END_OF_SENTENCE = /^[^'"`]*(?: (?!(?:as|in|instanceof|new|typeof) )[\p{L}'’]+){3}[.!]?$|\?$/u;
const MAX_LINE_LENGTH = 300;
const MAX_ENDS_TRIED = 8;
const MAX_NAMES_TRIED = 50;
const UNDECLARED = '__undeclaredName';

const UNCLEAR =
  'has other text around its code, and it is unclear which part is the file. Remove everything except the code to test';

/** Returns the same object if no file has prose around it or is garbled. `modules` are the compiled files. */
export async function withoutProse(
  submission: Submission,
  modules: ReadonlyMap<string, Compiled>,
): Promise<Submission> {
  const isPasted = submission.files.size === 1 && submission.record === undefined;
  let result = submission;
  for (const step of ALL_STEPS) {
    const name = fileOf(step);
    const text = submission.files.get(name);
    if (text === undefined) continue;
    const compiled = modules.get(name)!;
    const exceedsLimits = compiled.map === undefined && compiled.brokenLine === undefined;
    if (exceedsLimits || /^<{7} /m.test(text)) continue;
    const isBroken = compiled.brokenLine !== undefined;
    const code = await (isBroken ? codeAroundGaps(text, step) : codeIn(text, step, compiled));
    const losesCode = isBroken && code !== undefined && code !== text && (await needsDroppedText(code, text, name));
    if (losesCode || (isPasted && isBroken && code !== undefined && !(await compilesOutsideGaps(code, step)))) {
      result = { ...result, garbled: [...(result.garbled ?? []), name] };
    }
    if (losesCode || code === text) continue;
    const files = new Map(result.files);
    if (code === undefined) {
      files.delete(name);
      result = { ...result, files, unread: new Map(result.unread).set(name, UNCLEAR) };
    } else {
      const note = [result.note ?? [], `${name} was graded without the text around its code`].flat().join('; ');
      result = { ...result, files: files.set(name, code), note };
    }
  }
  return result;
}

async function compilesOutsideGaps(code: string, step: Step): Promise<boolean> {
  const compiles = async (text: string): Promise<boolean> =>
    (await compileModule(fileOf(step), text)).map !== undefined;
  if (await compiles(code)) return true;
  // The rest of a wrapped marker lands in its gap, but is not the learner's code.
  const lines = code.split('\n');
  if (gapsIn(code).some(({ from }) => !lines[from - 2]!.trimEnd().endsWith('---'))) return false;
  return compiles(replaceGaps(code, readGaps(code, knownStarters(ROOT, step)[0] ?? code)));
}

/** Whether `code` uses an undeclared name from the rest of `text`, such as a helper in another language's syntax. */
async function needsDroppedText(code: string, text: string, name: string): Promise<boolean> {
  const dropped = new Set(text.replace(code.trim(), ' ').split(/\W+/));
  const shared = [...new Set(blankText(code).split(/\W+/))].filter(
    (word) => word !== '' && dropped.has(word) && !(word in globalThis),
  );
  // The compiler replaces only undeclared names, and rejects a list that has a keyword in it.
  for (const word of shared.slice(0, MAX_NAMES_TRIED)) {
    const { code: compiled, tooMuch } = await compileModule(name, code, { [word]: UNDECLARED });
    if (tooMuch || compiled.includes(UNDECLARED)) return true;
  }
  return false;
}

/** Like `codeIn`, but with the gaps blanked, so that a syntax error in one does not hide where the file ends. */
async function codeAroundGaps(text: string, step: Step): Promise<string | undefined> {
  const outline = readGaps(text, knownStarters(ROOT, step)[0] ?? text).reduce(
    (rest, { start, end }) => rest.slice(0, start) + rest.slice(start, end).replace(/\S/g, ' ') + rest.slice(end),
    text,
  );
  const found = await codeIn(outline, step, await compileModule(fileOf(step), outline));
  if (found === undefined || found === outline) return found && text;
  const start = outline.indexOf(found.trim());
  return found.replace(found.trim(), ({ length }) => text.slice(start, start + length));
}

/** The step's file, with its line numbers kept. Undefined if prose and code are mixed. */
async function codeIn(text: string, step: Step, whole: Compiled): Promise<string | undefined> {
  const { brokenLine } = whole;
  // In a quoted email, no line begins like code.
  if (brokenLine !== undefined && text.includes('export ') && !DECLARATION_LINE.test(text)) return undefined;
  const start = startOfFile(text);
  const before = blankComments(text.slice(0, start));
  const hasGreeting = startsWithProse(before) && !before.includes('*/');
  if (!hasGreeting || (brokenLine === undefined && hasSideEffect(before))) {
    return withoutClosingText(text, step, whole);
  }
  const rest = before.replace(/.+/g, '') + text.slice(start);
  return withoutClosingText(rest, step, await compileModule(fileOf(step), rest));
}

/** The header comment, unless the learner has deleted it or put code above it. */
function startOfFile(text: string): number {
  const header = text.search(HEADER);
  if (header !== -1 && !DECLARATION_LINE.test(text.slice(0, header))) return header;
  return Math.max(0, text.search(START_OF_CODE));
}

async function withoutClosingText(text: string, step: Step, whole: Compiled): Promise<string | undefined> {
  const { brokenLine } = whole;
  const code = blankComments(text);
  const upToError = code.split('\n').slice(0, brokenLine).join('\n');
  const lineOfError = upToError.lastIndexOf('\n') + 1;
  const header = text.search(HEADER);
  const isAboveFile = lineOfError <= header || (header === -1 && lineOfError < code.search(DECLARATION_LINE));
  const isProse = startsWithProse(upToError.slice(lineOfError)) && !code.includes('*/');
  if (brokenLine !== undefined && isAboveFile && isProse) return undefined;

  const ends = [...upToError.matchAll(/\}(?!;)|;|[)\]'"\d](?=\r?\n|```)/g)].map(({ index }) => index + 1);
  for (const end of ends.slice(-MAX_ENDS_TRIED)) {
    const after = code.slice(end);
    if (!startsWithProse(after)) continue;
    if (brokenLine === undefined && (hasSideEffect(after) || DECLARATION_LINE.test(after))) continue;
    const compiled = await compileModule(fileOf(step), text.slice(0, end));
    if (compiled.tooMuch) break;
    if (compiled.map === undefined) continue;
    // Without a semicolon, the text may have continued the last statement.
    if (brokenLine === undefined && !whole.code.startsWith(compiled.code) && !after.includes('```')) continue;
    if (!DECLARATION_LINE.test(after)) return `${text.slice(0, end)}\n`;
    // More code follows: either a quotation after the file, or the rest of a file with an error in it.
    return isWholeFile(code.slice(0, end), step) ? undefined : text;
  }
  return text;
}

function hasSideEffect(text: string): boolean {
  return SIDE_EFFECT.test(text.replace(SIGNATURE, ''));
}

function startsWithProse(text: string): boolean {
  const line = /\S.*/.exec(text)?.[0].slice(0, MAX_LINE_LENGTH).trimEnd();
  if (line === undefined || DECLARATION_LINE.test(line)) return false;
  return END_OF_SENTENCE.test(line) || SIGNATURE.test(line) || !STATEMENTS.some((pattern) => pattern.test(line));
}

function isWholeFile(code: string, step: Step): boolean {
  const words = new Set(code.match(/\w+/g));
  return [...exportsOf(step), ...gapNames(knownStarters(ROOT, step)[0] ?? '')].every((name) => words.has(name));
}
