/** Truthiness and equality. */
import { FUNCTIONS, type Syntax } from '../syntax.ts';
import { canBe, elementType, isA } from '../types.ts';
import type { Rule } from './rule.ts';

const EQUALITY = /^[!=]==?$/;
/** The steps' functions that return a new object on every call. */
const BUILDS_OBJECT = /^(statement|verdictOn)$/;
const ORDER = /^[<>]=?$/;
/** `NodeId` is only an alias of `number`, so a name has to tell a node from a count or a version. */
const NODE_NAME = /(peer|target|member|partner|proxy|origin|writer|candidate|\bid|\bto|\bfrom)$/i;
const NODE_SOURCE = /\b(nextTarget|selectPeers|memberIn|turns\.(pop|shift))\(/;

/** Whether the node's value is converted to true or false. */
function isCondition(node: Syntax): boolean {
  const { parent } = node;
  if (parent.is('IfStatement', 'WhileStatement', 'DoStatement')) return parent.get('expression') === node;
  if (parent.operator === '&&' || parent.operator === '||') {
    return parent.get('left') === node || (parent.get('right') === node && isCondition(parent));
  }
  return parent.operator === '!' || parent.get('condition') === node;
}

/** The outermost chain of `&&`, `||` and `!` around the node. */
function wholeCondition(node: Syntax): Syntax {
  return /^(&&|\|\||!)$/.test(node.parent.operator) ? wholeCondition(node.parent) : node;
}

/** Indexing, casts and parsed input can all be undefined, although their type says otherwise. */
function mayBeMissing(node: Syntax): boolean {
  const { origin, declaration } = node;
  if (origin.is('PropertyAccessExpression')) return mayBeMissing(origin.get('expression'));
  if (declaration.parent.is('ArrayBindingPattern') || origin.type === 'any') return true;
  return origin.is('ElementAccessExpression', 'AsExpression', 'NonNullExpression');
}

function isCheckedForUndefined(node: Syntax): boolean {
  const { parent } = node;
  if (isCondition(node) || parent.is('TypeOfExpression')) return true;
  return EQUALITY.test(parent.operator) && parent.children.some(({ text }) => text === 'undefined');
}

export const CONDITION_RULES: readonly Rule[] = [
  {
    wrong: 'if (!ids) return;',
    right: 'const row = [ids][n]; if (!row || !ids || ids.length === 0) return shared || [];',
    advise(node) {
      if (!isCondition(node) || node.operator !== '' || !isA(node, 'array', 'Map', 'Set') || mayBeMissing(node)) return;
      const size = isA(node, 'array') ? 'length' : 'size';
      // These are redundant checks for undefined, and do no harm.
      const { text, parent } = wholeCondition(node);
      if (text.includes(`${node.text}.`) || node.parent.get('right').text === '[]') return;
      if (parent.next.get('expression').text.includes(`${node.text}.${size}`) && parent.next.is('IfStatement')) return;
      if (
        text === node.text &&
        /^\{?\s*for\b/.test(parent.get('thenStatement').text) &&
        parent.text.includes(`of ${text})`)
      )
        return;
      const fix = `${node.code}.${size} ${node.parent.operator === '!' ? '===' : '>'} 0`;
      return [`even an empty ${size === 'length' ? 'array' : 'collection'} counts as true`, `use \`${fix}\``];
    },
  },
  {
    wrong: 'const peer = ids.pop(); if (!peer) return;',
    right: 'const peer = ids.pop(); if (!sizes.get(key) || (!peer && peer !== 0)) return;',
    advise(node) {
      if (!isCondition(node) || node.operator !== '' || !canBe(node, 'number')) return;
      const { origin } = node;
      const isElement = origin.method === 'find' || (NODE_SOURCE.test(origin.text) && !origin.text.includes('.length'));
      if (!isElement && !NODE_NAME.test(node.text)) return;
      if (
        node.parent.get('right').text === '0' ||
        wholeCondition(node)
          .text.replace(/[!=]==?/g, '=')
          .includes(`${node.text} = 0`)
      )
        return;
      const isDefault = node.parent.operator === '||' && !isCondition(node.parent);
      const comparison = `${node.code} ${node.parent.operator === '!' ? '===' : '!=='} undefined`;
      const fix = isDefault ? '`??` instead of `||`' : `\`${comparison}\``;
      return ['0 counts as false, so this treats node 0 as missing', `use ${fix}`];
    },
  },
  {
    wrong: 'return ids.filter(Boolean);',
    right: 'return items.filter(Boolean);',
    advise(node) {
      if (node.method !== 'filter' || !/^(Boolean|\(?(\w+)\)? => (!!)?\2)$/.test(node.argument(0).text)) return;
      if (!/^\(?number\b/.test(elementType(node.receiver))) return;
      return ['0 counts as false, so this filter also drops 0', 'use `(x) => x !== undefined`'];
    },
  },
  {
    wrong: 'if (ids.indexOf(n)) return;',
    right: "const ranks = ['low', 'high'] as const; if (ids.indexOf(n) !== -1 || ranks.indexOf('low')) return;",
    advise(node) {
      if (!isCondition(node) || !/^(indexOf|findIndex)$/.test(node.origin.method)) return;
      // A constant tuple accepts only its own elements, so there is always a match.
      if (node.origin.method === 'indexOf' && node.origin.receiver.type.startsWith('readonly [')) return;
      return [
        `\`${node.origin.method}\` returns -1 for no match, which counts as true, and 0 counts as false`,
        'compare it with -1',
      ];
    },
  },
  {
    wrong: 'if (!this.isFull) return;',
    right: 'const check = [this.isFull][n]; if (!check || !this.isFull()) return;',
    advise(node) {
      if (!isCondition(node) || node.returnType === '' || mayBeMissing(node)) return;
      return [`\`${node.code}\` is a function, which always counts as true`, `call it: \`${node.code}(...)\``];
    },
  },
  {
    wrong: 'if (n = 1) return;',
    right: 'let item; while ((item = items.pop())) n++;',
    advise(node) {
      if (
        node.operator !== '=' ||
        !isCondition(node) ||
        node.get('right').is('CallExpression', 'ElementAccessExpression')
      )
        return;
      return ['`=` assigns', 'to compare, use `===`'];
    },
  },
  {
    wrong: 'return sizes.get(key) === null;',
    right: `const a = items.pop(), b = items.pop(), c = items.pop();
      return [a === null || a==undefined, b === null || !b, c === null || typeof c !== 'object', ids.pop() == null];`,
    advise(node) {
      const value = node.get('left');
      if (!/^[!=]==$/.test(node.operator) || node.get('right').text !== 'null') return;
      if (!canBe(value, 'undefined') || canBe(value, 'null')) return;
      const uses = node.closest(...FUNCTIONS).descendants.filter(({ text }) => text === value.text);
      if (uses.some(isCheckedForUndefined)) return;
      return ['a missing value is undefined, not null', `use \`${value.code} ${node.operator} undefined\``];
    },
  },
  {
    wrong: 'return ids === [];',
    right: 'return items[0] === items[1];',
    advise(node) {
      if (!EQUALITY.test(node.operator)) return;
      const [left, right] = [node.get('left'), node.get('right')];
      const isLiteral = [left, right].some((side) => side.is('ArrayLiteralExpression', 'ObjectLiteralExpression'));
      const isNewArray = [left, right].every(
        (side) =>
          side.origin.is('CallExpression', 'NewExpression', 'ArrayLiteralExpression') && isA(side, 'array', 'Set'),
      );
      const isOtherType = isA(left, 'object') && isA(right, 'object') && left.type !== right.type;
      const isNewObject = [left, right].some(({ callee }) => BUILDS_OBJECT.test(callee));
      if (!isLiteral && !isNewObject && !isNewArray && !isOtherType) return;
      const fix =
        right.text === '[]' ? `use \`${left.code}.length ${node.operator} 0\`` : 'compare their fields or elements';
      return [`\`${node.operator}\` compares arrays and objects by identity, not by content`, fix];
    },
  },
  {
    wrong: 'return [n, 1] > [n, 2];',
    right: "return key > 'a';",
    advise(node) {
      if (!ORDER.test(node.operator)) return;
      const left = node.get('left');
      if (ORDER.test(left.operator))
        return [
          'comparisons do not chain',
          `use \`${left.code} && ${left.get('right').code} ${node.operator} ${node.get('right').code}\``,
        ];
      if (isA(left, 'array', 'object'))
        return [`\`${node.operator}\` compares arrays and objects as strings`, 'compare one number at a time'];
    },
  },
  {
    wrong: "if (key === 'a' || 'b') return;",
    right: "return key || 'b';",
    advise(node) {
      const [left, right] = [node.get('left'), node.get('right')];
      if (
        !/^(&&|\|\|)$/.test(node.operator) ||
        !EQUALITY.test(left.operator) ||
        !right.is('StringLiteral') ||
        !isCondition(node)
      )
        return;
      return [
        `\`${right.code}\` alone always counts as true`,
        `use \`${left.get('left').code} ${left.operator} ${right.code}\``,
      ];
    },
  },
  {
    wrong: 'return !n === 1;',
    right: 'return !n === !key;',
    advise(node) {
      if (!EQUALITY.test(node.operator) && !ORDER.test(node.operator) && node.operator !== 'in') return;
      if (node.get('left').operator !== '!' || /^(boolean|true|false|any)\b/.test(node.get('right').type)) return;
      return [
        `\`!\` applies only to \`${node.get('left').get('operand').code}\``,
        'put the comparison in parentheses: `!(...)`',
      ];
    },
  },
  {
    wrong: 'return JSON.parse(key) instanceof String;',
    right: 'return JSON.parse(key) instanceof Object;',
    advise(node) {
      const wrapper = node.get('right').text;
      if (node.operator !== 'instanceof' || !/^(String|Number|Boolean)$/.test(wrapper)) return;
      return [
        '`instanceof` is false for primitive values',
        `use \`typeof ${node.get('left').code} === '${wrapper.toLowerCase()}'\``,
      ];
    },
  },
];
