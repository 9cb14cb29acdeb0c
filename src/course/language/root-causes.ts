/**
 * Finds what is behind a type error: a name, a value or a call that the types do not offer, or a missing semicolon.
 * One such cause often leads to several errors, and to a test failure that has nothing to do with the protocol.
 */
import type { Compiler } from './compiler.ts';
import { FUNCTIONS, type Syntax } from './syntax.ts';
import {
  elementTypes,
  FEW_MEMBERS,
  literalsOf,
  membersOf,
  memberTypes,
  nearestMembers,
  printType,
} from './type-shapes.ts';
import { categoryOf } from './types.ts';
import { listText } from '../../platform/text/list.ts';

export const MISSING_MEMBER_CODES = [2339, 2353, 2551, 2561];
const UNKNOWN_NAME_CODES = [2304, 2552];
const ARGUMENT_COUNT_CODE = 2554;
const ARGUMENT_TYPE_CODES = [2345, 2739, 2740, 2741];
const NOT_ASSIGNABLE_CODE = 2322;
const UNKNOWN_SHORTHAND_CODE = 18004;

export interface RootCause {
  readonly node: Syntax;
  readonly message: string;
}

/** A value and its types, such as `event.message`. */
interface Path {
  readonly text: string;
  readonly types: readonly unknown[];
}

/** `node` is the innermost one that contains the error. */
export function findRootCause(compiler: Compiler, node: Syntax, code: number): RootCause | undefined {
  if (code === UNKNOWN_SHORTHAND_CODE) {
    return {
      node,
      message: `there is no variable \`${node.text}\`, so this field needs a value: \`${node.text}: ...\``,
    };
  }
  // A wrong object is often noticed only where its array is returned.
  const isReturned = code === NOT_ASSIGNABLE_CODE && node.is('ReturnStatement');
  const property = node.parent.is('PropertyAssignment', 'ShorthandPropertyAssignment') ? node.parent : node;
  const parts = (isReturned ? node.closest(...FUNCTIONS) : property).descendants;
  return (
    continuedLine(node) ??
    (ARGUMENT_TYPE_CODES.includes(code) ? swappedArguments(node) : undefined) ??
    parts
      .map((each) => impossibleValue(compiler, each) ?? unknownField(compiler, each))
      .find((cause) => cause !== undefined) ??
    (MISSING_MEMBER_CODES.includes(code) ? unknownMember(compiler, node) : undefined) ??
    (UNKNOWN_NAME_CODES.includes(code) ? (undeclaredVariable(node) ?? unqualifiedName(compiler, node)) : undefined) ??
    (code === ARGUMENT_COUNT_CODE ? wrongArguments(node) : undefined)
  );
}

export function describeContinuation(bracket: string): string {
  return `a line that starts with \`${bracket}\` continues the one before; end that one with a semicolon`;
}

function continuedLine(node: Syntax): RootCause | undefined {
  for (const each of node.closest('VariableStatement', 'ExpressionStatement', 'ReturnStatement').descendants) {
    if (!each.is('ElementAccessExpression', 'CallExpression')) continue;
    const rest = each.text.slice(each.child(0).to - each.from);
    const bracket = /^(?:[ \t]*(?:\/\/.*)?\r?\n)+\s*([[(])/.exec(rest)?.[1];
    if (bracket !== undefined) return { node: each.children[1] ?? each, message: describeContinuation(bracket) };
  }
  return undefined;
}

function impossibleValue(compiler: Compiler, literal: Syntax): RootCause | undefined {
  if (!literal.is('StringLiteral')) return undefined;
  const { parent } = literal;
  const value = literal.text.slice(1, -1);
  const isField = parent.is('PropertyAssignment') && parent.get('initializer') === literal;
  const subject = isField ? parent.get('name') : comparedWith(literal);
  if (subject === undefined) return undefined;
  const types = isField
    ? memberTypes(compiler, expectedTypesOf(compiler, parent.parent), subject.text)
    : subject.declaredTypes;
  const allowed = literalsOf(compiler, types);
  if (!isField && allowed.length === 0 && literalsOf(compiler, memberTypes(compiler, types, 'type')).includes(value)) {
    return {
      node: literal,
      message: `\`${subject.code}\` is an object; '${value}' is a value of \`${subject.code}.type\``,
    };
  }
  if (allowed.length === 0 || allowed.includes(value)) return undefined;
  const inner = pathsTo(compiler, pathOf(subject.get('expression')), subject.get('name').text).find((path) =>
    literalsOf(compiler, path.types).includes(value),
  );
  const options = listText(
    allowed.map((each) => `'${each}'`),
    'or',
  );
  const ending = inner === undefined ? `, not '${value}'` : `; '${value}' is a value of \`${inner.text}\``;
  return { node: literal, message: `${isField ? 'here, ' : ''}\`${subject.code}\` is ${options}${ending}` };
}

function unknownField(compiler: Compiler, field: Syntax): RootCause | undefined {
  if (!field.is('PropertyAssignment', 'ShorthandPropertyAssignment')) return undefined;
  const name = field.get('name');
  const tag = field.parent.children
    .find((each) => each.get('name').text === 'type')
    ?.get('initializer')
    .text.slice(1, -1);
  const variants = expectedTypesOf(compiler, field.parent).flatMap((type) => compiler.variantsOf(type));
  const tagged = variants.filter((type) => literalsOf(compiler, memberTypes(compiler, [type], 'type')).join() === tag);
  const members = fieldsOf(compiler, tagged.length > 0 ? tagged : variants);
  if (!name.is('Identifier') || members.length === 0 || members.includes(name.text)) return undefined;
  return { node: name, message: `this object takes no \`${name.text}\`; it takes ${offered(name.text, members)}` };
}

/** The compiler infers the elements of `map` or of an untyped array from the literal, so this looks at their use. */
function expectedTypesOf(compiler: Compiler, literal: Syntax): unknown[] {
  const { parent } = literal;
  if (parent.is('PropertyAssignment')) {
    return memberTypes(compiler, expectedTypesOf(compiler, parent.parent), parent.get('name').text);
  }
  if (parent.method === 'push') {
    const returned = parent.receiver.declaration.references.find((each) => each.parent.is('ReturnStatement'));
    if (returned !== undefined) return elementTypes(compiler, returned.expectedTypes);
  }
  const call = literal.closest(...FUNCTIONS).parent;
  if (call.method !== 'map' || !parent.is('ArrowFunction', 'ReturnStatement')) return literal.expectedTypes;
  return elementTypes(compiler, call.expectedTypes);
}

function comparedWith(literal: Syntax): Syntax | undefined {
  const { parent } = literal;
  if (parent.is('CaseClause')) return parent.closest('SwitchStatement').get('expression');
  return /^[!=]==?$/.test(parent.operator) ? parent.get(parent.get('left') === literal ? 'right' : 'left') : undefined;
}

function unknownMember(compiler: Compiler, name: Syntax): RootCause | undefined {
  const isAccess = name.parent.is('PropertyAccessExpression');
  const owner = isAccess ? name.parent.get('expression') : name.parent.parent;
  const members = fieldsOf(compiler, owner.declaredTypes);
  // A field that the learner adds without declaring it works at run time.
  const isAdded = name
    .closest('SourceFile')
    .descendants.some(
      (each) => each.is('PropertyAccessExpression') && each.get('name').text === name.text && each.isTarget,
    );
  if (members.length === 0 || members.includes(name.text) || isAdded) return undefined;
  const problem = `${isAccess ? `\`${owner.code}\`` : 'this object'} has no \`${name.text}\``;
  const isFunction = (each: Syntax): boolean =>
    each.is('FunctionDeclaration', 'ImportSpecifier') && each.get('name').text === name.text;
  if (owner.is('ThisKeyword') && name.closest('SourceFile').descendants.some(isFunction)) {
    return { node: name, message: `\`${name.text}\` is not a method; call it without \`this.\`` };
  }
  const [inner] = isAccess ? pathsTo(compiler, pathOf(owner), name.text) : [];
  if (inner !== undefined) return { node: name, message: `${problem}; there is \`${inner.text}\`` };
  return { node: name, message: `${problem}; it has ${offered(name.text, members)}` };
}

/** A few of `members`, starting with those that most resemble `name`. */
function offered(name: string, members: readonly string[]): string {
  const shown = [...new Set([...nearestMembers(name, members), ...members])].slice(0, FEW_MEMBERS);
  const more = shown.length < members.length ? ['more'] : [];
  return listText([...shown.map((each) => `\`${each}\``), ...more]);
}

/** Every use of the variable is an error, but only its first assignment needs the fix. */
function undeclaredVariable(name: Syntax): RootCause | undefined {
  const { text } = name;
  const first = name.closest(...FUNCTIONS).descendants.find((each) => each.is('Identifier') && each.text === text);
  if (first?.isTarget !== true) return undefined;
  if (first.parent.is('ForInStatement', 'ForOfStatement')) {
    const fix = `for (const ${text} of ${first.parent.get('expression').code})`;
    return { node: first, message: `a loop must declare its variable; write \`${fix}\`` };
  }
  if (first.parent.operator !== '=') return undefined;
  return { node: first, message: `a variable must be declared; write \`let ${text} = ...\`` };
}

function unqualifiedName(compiler: Compiler, name: Syntax): RootCause | undefined {
  for (let scope = name.closest(...FUNCTIONS); scope.exists; scope = scope.closest(...FUNCTIONS)) {
    for (const owner of scope.list('parameters').map((each) => pathOf(each.get('name')))) {
      const isMember = fieldsOf(compiler, owner.types).includes(name.text);
      const path = isMember ? `${owner.text}.${name.text}` : pathsTo(compiler, owner, name.text)[0]?.text;
      if (path !== undefined)
        return { node: name, message: `\`${name.text}\` is not declared here; there is \`${path}\`` };
    }
  }
  return undefined;
}

/** The compiler marks the function's name if arguments are missing, and otherwise the extra ones. */
function wrongArguments(node: Syntax): RootCause | undefined {
  for (const call of [node.closest('CallExpression'), node].filter((each) => each.is('CallExpression'))) {
    const callee = call.get('expression');
    const { length } = call.list('arguments');
    // The compiler invents a name for a destructured parameter.
    const names = callee.parameterNames?.map((each) => each.replace(/^__\d+$/, '{ ... }'));
    const isMarked = call === node || node.from < callee.to === length < (names?.length ?? 0);
    if (names === undefined || names.length === length || !isMarked) continue;
    const given = `${length} ${length === 1 ? 'argument' : 'arguments'}`;
    return { node, message: `this call has ${given}, but the function is \`${callee.code}(${names.join(', ')})\`` };
  }
  return undefined;
}

/** The compiler marks only the first argument that does not fit. */
function swappedArguments(node: Syntax): RootCause | undefined {
  const call = node.parent;
  const args = call.list('arguments');
  const names = call.get('expression').parameterNames;
  if (!args.includes(node) || names?.length !== args.length) return undefined;
  const other = args.find((each) => each !== node && each.fitsInPlaceOf(node) && node.fitsInPlaceOf(each));
  if (other === undefined) return undefined;
  const signature = `${call.get('expression').code}(${names.join(', ')})`;
  return { node, message: `swap \`${node.code}\` and \`${other.code}\`: the function is \`${signature}\`` };
}

function pathOf({ code, declaredTypes }: Syntax): Path {
  return { text: code, types: declaredTypes };
}

/** Where a member called `name` is, one level below `owner`. */
function pathsTo(compiler: Compiler, owner: Path, name: string): Path[] {
  return fieldsOf(compiler, owner.types).flatMap((field) => {
    const types = memberTypes(compiler, owner.types, field);
    if (!fieldsOf(compiler, types).includes(name)) return [];
    return [{ text: `${owner.text}.${field}.${name}`, types: memberTypes(compiler, types, name) }];
  });
}

/** Arrays, strings and the other built-in types have advice of their own. */
function fieldsOf(compiler: Compiler, types: readonly unknown[]): string[] {
  const objects = types
    .flatMap((type) => compiler.variantsOf(type))
    .filter((type) => ['object', 'other'].includes(categoryOf(printType(compiler, type))))
    .filter((type) => !/^(?:Math$|\w+Constructor$|\w*Generator<|\(|true$|false$)/.test(printType(compiler, type)));
  return [...new Set(objects.flatMap((type) => membersOf(compiler, type)))];
}
