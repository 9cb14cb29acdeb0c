/** Truthiness and equality. */
import { FUNCTIONS, type Syntax } from '../syntax.ts';
import { canBe, elementType, isA } from '../types.ts';
import type { Rule } from './rule.ts';
import { buildsLiteral, isNodeId } from '../declarations.ts';

const EQUALITY = /^[!=]==?$/;
const ORDER = /^[<>]=?$/;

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
      // In `list || other`, a comparison would change the result's type.
      const whole = wholeCondition(node);
      if (!isCondition(whole) && whole.operator !== '!') return;
      const size = isA(node, 'array') ? 'length' : 'size';
      // These are redundant checks for undefined, and do no harm.
      const { text, parent } = whole;
      if (text.includes(`${node.text}.`) || node.parent.get('right').text === '[]') return;
      if (parent.next.get('expression').text.includes(`${node.text}.${size}`) && parent.next.is('IfStatement')) return;
      if (
        text === node.text &&
        /^\{?\s*for\b/.test(parent.get('thenStatement').text) &&
        parent.text.includes(`of ${text})`)
      )
        return;
      const fix = `${node.operand}.${size} ${node.parent.operator === '!' ? '===' : '>'} 0`;
      return [`even an empty ${size === 'length' ? 'array' : 'collection'} counts as true`, `use \`${fix}\``];
    },
  },
  {
    wrong: 'const peer = peers.pop(); if (!peer) return;',
    right: `const peer = peers.pop(), target = Math.min(n, peers.length), id = ids.pop();
      if (!target || !id || !sizes.get(key) || (!peer && peer !== 0)) return;`,
    advise(node) {
      if (!isCondition(node) || node.operator !== '' || !canBe(node, 'number')) return;
      if (!isNodeId(node) || (!canBe(node, 'undefined') && !mayBeMissing(node))) return;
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
    wrong: 'return [ids.pop()].filter(Boolean);',
    right: 'return [items.filter(Boolean), ids.filter(Boolean)];',
    advise(node) {
      if (node.method !== 'filter' || !/^(Boolean|\(?(\w+)\)? => (!!)?\2)$/.test(node.argument(0).text)) return;
      if (elementType(node.receiver) !== '(number | undefined)') return;
      return ['0 counts as false, so this filter also drops 0', 'use `(x) => x !== undefined`'];
    },
  },
  {
    wrong: 'if (ids.indexOf(n)) return;',
    right: "const ranks = ['low', 'high'] as const; if (ids.indexOf(n) !== -1 || ranks.indexOf('low')) return;",
    advise(node) {
      if (!isCondition(node) || !/^(indexOf|findIndex)$/.test(node.origin.method)) return;
      if (
        node.declaration.references.some(({ parent }) => EQUALITY.test(parent.operator) || ORDER.test(parent.operator))
      )
        return;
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
      return [
        `\`${node.code}\` is a function, which always counts as true`,
        `call it: \`${node.code}(${node.type.startsWith('()') ? '' : '...'})\``,
      ];
    },
  },
  {
    wrong: 'if (n = 1) return;',
    right: 'let item; while ((item = items.pop())) n++;',
    advise(node) {
      if (node.operator !== '=' || !isCondition(node) || node.isParenthesized) return;
      const value = node.get('right');
      if (value.is('CallExpression', 'ElementAccessExpression') || /\| (undefined|null)/.test(value.type)) return;
      if (node.get('left').is('ArrayLiteralExpression', 'ObjectLiteralExpression')) return;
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
          (side.is('NewExpression') || /^(map|filter|slice|toSorted)$/.test(side.origin.method)) &&
          isA(side, 'array', 'Set'),
      );
      if (!isLiteral && !isNewArray && ![left, right].some(buildsLiteral)) return;
      const fix =
        right.text === '[]' && isA(left, 'array')
          ? `use \`${left.operand}.length ${node.operator} 0\``
          : 'compare their fields or elements';
      return [`\`${node.operator}\` compares arrays and objects by identity, not by content`, fix];
    },
  },
  {
    wrong: 'return [n, 1] > [n, 2];',
    right: "return key > 'a';",
    advise(node) {
      if (!ORDER.test(node.operator)) return;
      const left = node.get('left');
      if (ORDER.test(left.operator) && !left.isParenthesized) {
        const middle = left.get('right');
        const fix = `use \`${left.code} && ${middle.operand} ${node.operator} ${node.get('right').operand}\``;
        return ['comparisons do not chain', middle.hasCall ? 'join two comparisons with `&&`' : fix];
      }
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
      const effect = `\`${right.code}\` alone always counts as true`;
      const value = left.get('left');
      if (node.parent.get('right').is('StringLiteral') || value.hasCall)
        return [effect, 'compare with each string separately'];
      const joiner = left.operator.startsWith('!') ? '&&' : '||';
      return [effect, `use \`${left.code} ${joiner} ${value.operand} ${left.operator} ${right.code}\``];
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
        `use \`typeof ${node.get('left').operand} === '${wrapper.toLowerCase()}'\``,
      ];
    },
  },
];
