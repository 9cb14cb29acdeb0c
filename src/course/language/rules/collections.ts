/** Lookups and loops, in arrays, maps and sets. */
import type { Syntax } from '../syntax.ts';
import { categoryOf, elementType, isA } from '../types.ts';
import type { Rule } from './rule.ts';
import { buildsLiteral } from '../declarations.ts';

function loopVariable(loop: Syntax): Syntax {
  return loop.get('initializer').child(0);
}

/** A `for...in` variable that is used as an index, or converted to a number, is meant to be an index. */
function isUsedAsIndex(use: Syntax): boolean {
  const { parent } = use;
  const isConverted = /^(Number|parseInt)$/.test(parent.callee) || parent.is('PrefixUnaryExpression');
  return isConverted || parent.get('argumentExpression') === use;
}

/** What replaces an assignment to `map[key]`. Undefined if no single call does. */
function mapUpdate(entry: Syntax, map: Syntax, key: Syntax): string | undefined {
  const { parent } = entry;
  if (!parent.isAssignment || !parent.parent.is('ExpressionStatement', 'ArrowFunction')) return undefined;
  const value = parent.get('right');
  if (isA(map, 'Set')) {
    const method = { true: 'add', false: 'delete' }[value.text];
    return method && parent.operator === '=' ? `${map.operand}.${method}(${key.code})` : undefined;
  }
  const set = (result: string): string => `${map.operand}.set(${key.code}, ${result})`;
  if (parent.operator === '=') return set(value.code);
  if (key.hasCall || map.hasCall) return undefined;
  const get = `${map.operand}.get(${key.code})`;
  if (parent.operator === '??=') return set(`${get} ?? ${value.operand}`);
  if (!/^[-+]/.test(parent.operator) || !map.type.endsWith(', number>')) return undefined;
  return set(`(${get} ?? 0) ${parent.operator[0]} ${value.exists ? value.operand : 1}`);
}

/** What replaces reading `map[key]`, in a form that compiles where it is. */
function mapLookup(entry: Syntax, map: Syntax, key: Syntax): string {
  const { parent } = entry;
  const get = `${map.operand}.get(${key.code})`;
  if (/^([-+*/%]|[<>]=?)$/.test(parent.operator) && map.type.endsWith(', number>')) return `(${get} ?? 0)`;
  const isDereferenced = parent.get('expression') === entry && !entry.next.is('QuestionDotToken');
  const needsValue =
    (isDereferenced && parent.is('PropertyAccessExpression', 'ElementAccessExpression', 'ForOfStatement')) ||
    parent.get('name').is('ObjectBindingPattern');
  return needsValue ? `${get}!` : get;
}

export const COLLECTION_RULES: readonly Rule[] = [
  {
    wrong: 'return n in ids;',
    right: 'const marked: boolean[] = []; return key in record || n in marked || 0 in items;',
    advise(node) {
      if (node.operator !== 'in') return;
      const [left, collection] = [node.get('left'), node.get('right')];
      const [not, item] = left.operator === '!' ? ['!', left.get('operand')] : ['', left];
      if (item.is('StringLiteral') && !isA(collection, 'string') && collection.members.includes(item.text.slice(1, -1)))
        return;
      const owner = collection.method === 'keys' ? collection.receiver : collection;
      const effect = '`in` tests property names, not entries';
      if (isA(owner, 'Map', 'Set')) return [effect, `use \`${not}${owner.operand}.has(${item.code})\``];
      if (isA(collection, 'iterator')) return [effect, `use \`${not}[...${collection.code}].includes(${item.code})\``];
      const fix = `use \`${not}${collection.operand}.includes(${item.code})\``;
      if (isA(collection, 'string')) return ['`in` does not search a string', fix];
      if (!isA(collection, 'array') || categoryOf(elementType(collection)) !== categoryOf(item.type)) return;
      // In a sparse array, this is how to ask whether an index is in use.
      if (node.closest('SourceFile').text.includes(`${collection.text}[${item.text}]`)) return;
      return ["`in` tests an array's indexes", fix];
    },
  },
  {
    wrong: 'for (const id in ids) console.log(id);',
    right: 'for (const i in ids) console.log(ids[i]); for (const _ in ids) n++;',
    advise(node) {
      const collection = node.get('expression');
      if (!node.is('ForInStatement') || !isA(collection, 'array', 'Map', 'Set', 'iterator')) return;
      const variable = loopVariable(node);
      const isPair = variable.get('name').is('ArrayBindingPattern');
      const isFields = variable.get('name').is('ObjectBindingPattern');
      let items = collection.code;
      if (isA(collection, 'Map') && !isPair) items = `${collection.operand}.${isFields ? 'values' : 'keys'}()`;
      if (isPair && ['number', 'string', 'object'].includes(categoryOf(elementType(collection)))) {
        items = `${collection.operand}.entries()`;
      }
      const fix = `use \`for (${node.get('initializer').code} of ${items})\``;
      if (!isA(collection, 'array')) return ['`for...in` visits property names, so this loop never runs', fix];
      const { references } = variable;
      if (!isPair && !isFields && (references.length === 0 || references.some(isUsedAsIndex))) return;
      if (node.get('statement').text.includes(`${collection.text}[`)) return;
      return ["`for...in` gives an array's indexes, as strings", fix];
    },
  },
  {
    wrong: 'return sizes[key];',
    right: 'return [record[key], sizes[Symbol.iterator]];',
    advise(node) {
      const key = node.get('argumentExpression');
      const owner = node.get('expression');
      const map = owner.is('AsExpression') ? owner.get('expression') : owner;
      if (!key.exists || key.text.startsWith('Symbol.') || !isA(map, 'Map', 'Set')) return;
      // `map['size']` is a member, and has a type.
      if (node.type !== 'any') return;
      const effect = `\`[ ]\` does not reach a ${categoryOf(map.type)}'s entries`;
      if (node.parent.is('DeleteExpression')) return [effect, `use \`${map.operand}.delete(${key.code})\``];
      if (node.isTarget) {
        const update = mapUpdate(node, map, key);
        const method = isA(map, 'Map') ? '`.set(key, value)`' : '`.add(item)` or `.delete(item)`';
        return [effect, update === undefined ? `change it with ${method}` : `use \`${update}\``];
      }
      if (isA(map, 'Set')) return [effect, 'test membership with `.has(item)`, or index a copy: `[...set]`'];
      if (node.parent.get('name').is('ArrayBindingPattern'))
        return [effect, '`.get(key)` returns the value or undefined'];
      return [effect, `use \`${mapLookup(node, map, key)}\``];
    },
  },
  {
    wrong: 'return Object.values(sizes);',
    right: 'return Object.values(record);',
    advise(node) {
      const map = node.argument(0);
      if (!/^Object\.(keys|values|entries)$/.test(node.callee) || !isA(map, 'Map', 'Set')) return;
      return [
        `\`${node.callee}\` finds nothing in a ${categoryOf(map.type)}`,
        `use \`[...${map.operand}.${node.method}()]\``,
      ];
    },
  },
  {
    wrong: 'return sizes.get(key, 0);',
    right: 'return sizes.get(key) ?? 0;',
    advise(node) {
      if (node.method !== 'get' || !node.argument(1).exists || !isA(node.receiver, 'Map')) return;
      const fix = `${node.receiver.operand}.get(${node.argument(0).code}) ?? ${node.argument(1).operand}`;
      const { parent } = node;
      const isOperand =
        (parent.operator !== '' && !parent.isAssignment) ||
        parent.is('PropertyAccessExpression', 'ElementAccessExpression');
      return ['`get` takes no default', `use \`${isOperand && !node.isParenthesized ? `(${fix})` : fix}\``];
    },
  },
  {
    wrong: 'const [size, ok] = sizes.get(key);',
    right: 'const [a, b] = new Map([[key, ids]]).get(key)!;',
    advise(node) {
      const value = node.get('initializer');
      if (!node.get('name').is('ArrayBindingPattern') || value.method !== 'get' || !isA(value.receiver, 'Map')) return;
      if (!['number', 'object'].includes(categoryOf(value.type.replace(' | undefined', '')))) return;
      return ['`get` returns one value, which is undefined for a missing key', 'assign it without `[ ]`'];
    },
  },
  {
    wrong: 'for (const [i, id] of ids) console.log(i, id);',
    right: 'for (const [i, id] of ids.entries()) console.log(i, id);',
    advise(node) {
      if (!node.is('ForOfStatement') || !loopVariable(node).get('name').is('ArrayBindingPattern')) return;
      const list = node.get('expression');
      if (!['number', 'object'].includes(categoryOf(elementType(list)))) return;
      if (loopVariable(node).get('name').children.length !== 2) return;
      const pairs = `for [index, element] pairs, loop over \`${list.operand}.entries()\``;
      const isObject = categoryOf(elementType(list)) === 'object';
      return ['`for...of` gives only the elements', isObject ? `take fields out with \`{ }\`, or ${pairs}` : pairs];
    },
  },
  {
    wrong: 'return seen.size();',
    right: 'return seen.size;',
    advise(node) {
      if (!/^(length|size|len)$/.test(node.method) || !isA(node.receiver, 'array', 'string', 'Map', 'Set')) return;
      const name = isA(node.receiver, 'Map', 'Set') ? 'size' : 'length';
      return [`\`${node.method}\` is not a method`, `use \`${node.receiver.operand}.${name}\`, without parentheses`];
    },
  },
  {
    wrong: 'return items.includes({ size: 1 });',
    right: 'return items.includes(items[0]);',
    advise(node) {
      if (!/^(includes|indexOf|has|get)$/.test(node.method) || !isA(node.receiver, 'array', 'Map', 'Set')) return;
      if (!node.argument(0).is('ObjectLiteralExpression', 'ArrayLiteralExpression') && !buildsLiteral(node.argument(0)))
        return;
      const fix = isA(node.receiver, 'array')
        ? 'compare their fields in `some(...)`'
        : 'use a string or a number as the key';
      return [`\`${node.method}\` compares objects by identity, not by content`, fix];
    },
  },
];
