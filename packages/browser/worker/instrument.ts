/** Rewrites compiled learner code, without moving any line. */
import { parser } from '@lezer/javascript';

type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];
type SyntaxNodeRef = Pick<SyntaxNode, 'name' | 'from' | 'to' | 'node'>;

/** Insertions at the same offset appear in the order in which they are added. */
interface Insertion {
  readonly at: number;
  readonly text: string;
}

const FUNCTION = /^(FunctionDeclaration|FunctionExpression|ArrowFunction|MethodDeclaration|Property)$/;
const MAX_FRAMES = 20;
const frameCounts = new WeakMap<Error, number>();

/** Puts each loop in a block with a counter of its own, and reports that counter in every iteration. */
export function instrumentLoops(code: string): string {
  const insertions: Insertion[] = [];
  const isLoop = (name: string): boolean => /^(For|While|Do)Statement$/.test(name);
  parser.parse(code).iterate({
    enter({ name, from, to, node }) {
      if (isLoop(name)) {
        // `continue` needs its label directly on the loop.
        let statement = node;
        while (statement.parent?.name === 'LabeledStatement') statement = statement.parent;
        insertions.push({ at: statement.from, text: '{let __n = 0; ' });
      } else if (/^For(In|Of)?Spec$/.test(name)) {
        // This prefix works on any statement, with or without braces.
        insertions.push({ at: to, text: 'if (__count(++__n)); else ' });
      } else if (name === 'ParenthesizedExpression' && isLoop(node.parent!.name)) {
        insertions.push({ at: from + 1, text: '__count(++__n), ' });
      }
    },
    leave({ name, to }) {
      if (isLoop(name)) insertions.push({ at: to, text: '}' });
    },
  });
  return insert(code, insertions);
}

/** Makes each statement, and each arrow function without a block, report its lines to `__ran` when it runs. */
export function instrumentLines(code: string): string {
  const insertions: Insertion[] = [];
  const lineAt = lineFinder(code);
  const isStatement = (name: string): boolean =>
    /(Statement|Declaration)$/.test(name) && name !== 'MethodDeclaration' && name !== 'PropertyDeclaration';
  /** The text before and after a node. */
  function wrapping({ name, from, to, node }: SyntaxNodeRef): readonly [string, string] | undefined {
    const { parent } = node;
    if (parent === null || name === 'Block') return undefined;
    const report = (): string => `__ran(${lineAt(from)}, ${lineAt(endOfOwnLines(node))})`;
    if (parent.name === 'ArrowFunction' && to === parent.to) return [`(${report()}, `, ')'];
    if (!isStatement(name)) return undefined;
    if (/^(Block|SwitchBody)$/.test(parent.name)) return [`;${report()};`, ''];
    // The body of a loop or an `if` may have no braces. A loop's own declaration is inside its parentheses.
    return /^(If|For|While|Do)Statement$/.test(parent.name) ? [`{${report()};`, '}'] : undefined;
  }
  parser.parse(code).iterate({
    enter: (node) => void insertions.push({ at: node.from, text: wrapping(node)?.[0] ?? '' }),
    leave: (node) => void insertions.push({ at: node.to, text: wrapping(node)?.[1] ?? '' }),
  });
  return insert(
    code,
    insertions.filter(({ text }) => text !== ''),
  );
}

/** Where the first nested statement or function body starts. Those report their own lines, if they run at all. */
function endOfOwnLines(node: SyntaxNode): number {
  const cursor = node.cursor();
  let end = node.from;
  while (cursor.next() && cursor.from < node.to) {
    if (/^(Block|SwitchBody|ClassBody|Arrow)$/.test(cursor.name)) return cursor.from;
    if (cursor.name.endsWith('Statement')) return end;
    if (cursor.node.firstChild === null && !cursor.name.endsWith('Comment')) end = cursor.from;
  }
  return end;
}

function lineFinder(code: string): (offset: number) => number {
  const lineStarts = [0, ...[...code.matchAll(/\n/g)].map(({ index }) => index + 1)];
  return (offset) => lineStarts.findLastIndex((start) => start <= offset) + 1;
}

function insert(code: string, insertions: Insertion[]): string {
  insertions.sort((a, b) => a.at - b.at);
  return insertions.reduceRight((result, { at, text }) => result.slice(0, at) + text + result.slice(at), code);
}

/**
 * WebKit's stacks have no file or line for evaluated code, and omit the callers of tail calls. This makes each function
 * track its current statement, and report it to `addFrame` when an error passes through.
 */
export function instrumentFrames(code: string): string {
  const insertions: Insertion[] = [];
  const lineAt = lineFinder(code);
  const open = (from: number): string => `let __line = ${lineAt(from)}; try {`;
  const close = (from: number, to: number): string =>
    `} catch (error) { __frame(error, __line, ${lineAt(from)}, ${lineAt(to)}); throw error; }`;
  parser.parse(code).iterate({
    enter({ name, from, to, node: { parent } }) {
      if (parent === null) return;
      if (name === 'Block' && FUNCTION.test(parent.name)) {
        insertions.push({ at: from + 1, text: open(from) });
      } else if (parent.name === 'ArrowFunction' && to === parent.to) {
        insertions.push({ at: from, text: `{${open(from)} return ` });
      } else if (/(Statement|Declaration)$/.test(name) && /^(Script|Block|SwitchBody)$/.test(parent.name)) {
        insertions.push({ at: from, text: `;__line = ${lineAt(from)};` });
      }
    },
    leave({ name, from, to, node: { parent } }) {
      if (parent === null) return;
      if (name === 'Block' && FUNCTION.test(parent.name)) {
        insertions.push({ at: to - 1, text: close(from, to) });
      } else if (parent.name === 'ArrowFunction' && to === parent.to) {
        insertions.push({ at: to, text: `${close(from, to)}}` });
      }
    },
  });
  return `${open(0)}${insert(code, insertions)}\n${close(0, code.length)}`;
}

/** Adds a frame for the function on lines `first` to `last`, whose current statement starts on line `statement`. */
export function addFrame(path: string, error: unknown, statement: number, first: number, last: number): void {
  if (!(error instanceof Error)) return;
  const count = frameCounts.get(error) ?? 0;
  if (count === MAX_FRAMES) return;
  frameCounts.set(error, count + 1);
  // WebKit does record the line that created the error, which is more exact if it is in this function.
  const { line = 0, sourceURL } = error as { line?: number; sourceURL?: string };
  const isOrigin = count === 0 && !sourceURL && line >= first && line <= last;
  Reflect.set(error, 'stack', `${error.stack}\n@/${path}:${isOrigin ? line : statement}:1`);
}
