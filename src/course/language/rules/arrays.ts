import type { Syntax } from '../syntax.ts';
import { categoryOf, elementType, isA } from '../types.ts';
import type { Rule } from './rule.ts';

const COPIES = /^(filter|map|flatMap|flat|concat|slice|with|toSorted|toReversed|toSpliced)$/;
const MUTATES = /^(push|pop|shift|unshift|splice|sort|reverse)$/;

/** A callback that changes something may be the whole point of calling `map` or `filter`. */
function hasSideEffect(call: Syntax): boolean {
  const callback = call.argument(0);
  if (/map/i.test(call.method) && !callback.get('body').is('ObjectLiteralExpression')) return true;
  return callback.descendants.some(
    (each) => /^([-+]?=|\+\+|--)$/.test(each.operator) || /^(push|set|add|delete|write)$/.test(each.method),
  );
}

export const ARRAY_RULES: readonly Rule[] = [
  {
    wrong: 'ids.filter((id) => id !== n);',
    right: 'ids = ids.filter((id) => id !== n); ids.map((id) => seen.add(id));',
    advise(node) {
      if (!COPIES.test(node.method) || !node.parent.is('ExpressionStatement')) return;
      if (!isA(node.receiver, 'array') || hasSideEffect(node)) return;
      const list = node.receiver.code;
      if (node.method === 'slice' && node.argument(1).text === '1') {
        return ['`slice` only copies', `to remove an element, use \`${list}.splice(${node.argument(0).code}, 1)\``];
      }
      const isAssignable = node.receiver.is('Identifier', 'PropertyAccessExpression') && !/map/i.test(node.method);
      const fix = isAssignable ? `write \`${list} = ${list}.${node.method}(...)\`` : 'return it or assign it';
      return [`\`${node.method}\` returns a new array, which is discarded here`, fix];
    },
  },
  {
    wrong: 'delete ids[n];',
    right: 'delete record[key]; delete ids[n]; ids = ids.filter(() => true);',
    advise(node) {
      if (!node.is('DeleteExpression') || !isA(node.receiver, 'array')) return;
      if (node.parent.next.text.includes(`${node.receiver.text}.filter(`)) return;
      const index = node.get('expression').get('argumentExpression');
      return ['`delete` leaves a hole in an array', `use \`${node.receiver.code}.splice(${index.code}, 1)\``];
    },
  },
  {
    wrong: 'return ids[-1];',
    right: 'return ids[ids.length - 1];',
    advise(node) {
      const index = node.get('argumentExpression');
      if (!/^-\d+$/.test(index.text) || !isA(node.get('expression'), 'array', 'string')) return;
      return ['a negative index gives undefined', `use \`${node.get('expression').code}.at(${index.code})\``];
    },
  },
  {
    wrong: 'return ids + [n];',
    right: "return 'ids: ' + ids;",
    advise(node) {
      const [left, right] = [node.get('left'), node.get('right')];
      if (!/^[-+]=?$/.test(node.operator) || !isA(right, 'array', 'Set') || isA(left, 'string')) return;
      if (node.operator.startsWith('-'))
        return ['`-` works only on numbers', 'to leave out elements, use `filter` on an array'];
      const fix = node.operator === '+' ? `[...${left.code}, ...${right.code}]` : `${left.code}.push(...${right.code})`;
      return [`\`${node.operator}\` turns arrays into a string`, `use \`${fix}\``];
    },
  },
  {
    wrong: 'ids = ids.push(n);',
    right: 'n = ids.push(n); ids.forEach((id) => { return ids.push(id); });',
    advise(node) {
      if (node.method !== 'push' || !isA(node.receiver, 'array')) return;
      const { parent } = node;
      const isAssigned = parent.operator === '=' && parent.get('left').text === node.receiver.text;
      const declared = node.closest('ArrowFunction', 'MethodDeclaration', 'FunctionDeclaration').get('type');
      if (!isAssigned && !(parent.is('ReturnStatement') && declared.is('ArrayType'))) return;
      return [
        '`push` changes the array and returns its length',
        `call \`${node.receiver.code}.push(...)\` as a statement of its own`,
      ];
    },
  },
  {
    wrong: 'ids = ids.splice(n, 1);',
    right: 'ids.splice(n, 1); ids = ids.splice(0, n);',
    advise(node) {
      if (node.method !== 'splice' || node.argument(1).text !== '1' || node.parent.operator !== '=') return;
      if (node.parent.get('left').text !== node.receiver.text) return;
      return ['`splice` changes the array and returns what it removed', `delete \`${node.receiver.code} =\``];
    },
  },
  {
    wrong: 'ids.splice(ids.indexOf(n));',
    right: 'ids.splice(n);',
    advise(node) {
      if (node.method !== 'splice' || node.list('arguments').length !== 1) return;
      const index = node.argument(0);
      if (!/^(indexOf|findIndex|int)$/.test(index.origin.method) && node.parent.get('argumentExpression').text !== '0')
        return;
      return [
        `\`splice(${index.code})\` removes everything from there on`,
        `to remove one element, use \`splice(${index.code}, 1)\``,
      ];
    },
  },
  {
    wrong: 'return ids.pop(n);',
    right: 'return ids.pop();',
    advise(node) {
      if (node.method !== 'pop' || !node.argument(0).exists || !isA(node.receiver, 'array')) return;
      return [
        '`pop` takes no index, and removes the last element',
        `use \`${node.receiver.code}.splice(${node.argument(0).code}, 1)[0]\``,
      ];
    },
  },
  {
    wrong: 'ids.push(shared);',
    right: 'ids.push(...shared); const rows: number[][] = []; rows.push(ids);',
    advise(node) {
      if (node.method !== 'push' || !node.argument(0).type.endsWith('[]')) return;
      if (!/^(number|string|Update|Effect<.*>)$/.test(elementType(node.receiver))) return;
      return ['this adds a whole array as one element', `spread it: \`push(...${node.argument(0).code})\``];
    },
  },
  {
    wrong: 'items.sort((a, b) => a.size > b.size);',
    right: 'items.sort((a, b) => a.size - b.size); [key].sort();',
    advise(node) {
      if (!/^(sort|toSorted)$/.test(node.method)) return;
      const compare = node.argument(0);
      const element = categoryOf(elementType(node.receiver));
      const fix = `pass \`(a, b) => ${element === 'number' ? 'a - b' : 'a.field - b.field'}\``;
      if (!compare.exists && (element === 'number' || element === 'object'))
        return [`\`${node.method}()\` compares elements as strings`, fix];
      if (compare.returnType === 'boolean') return ['a comparator returns a number, not true or false', fix];
      if (compare.list('parameters').length === 1)
        return [`\`${node.method}\` takes a comparator, not a key function`, fix];
    },
  },
  {
    wrong: 'const list = new Array(n); list.push(1);',
    right: 'const list = new Array(n); list[0] = 1; list.push(1);',
    advise(node) {
      if (node.callee !== 'Array' || node.list('arguments').length !== 1 || node.argument(0).text === '0') return;
      if (!isA(node.argument(0), 'number')) return;
      if (/^(map|forEach)$/.test(node.parent.parent.method) && node.parent.parent.receiver === node) {
        return [
          `\`${node.code}\` has only holes, which callbacks skip`,
          `use \`Array.from({ length: ${node.argument(0).code} }, ...)\``,
        ];
      }
      const uses = node.parent.is('VariableDeclaration') ? node.parent.references : [];
      const isFilled = uses.some(({ parent }) => parent.parent.operator === '=' || parent.parent.method === 'fill');
      if (isFilled || !uses.some(({ parent }) => parent.parent.method === 'push')) return;
      return [
        `\`${node.code}\` sets the length, not a capacity, so \`push\` adds after empty slots`,
        'start with `[]`',
      ];
    },
  },
  {
    wrong: 'const list = shared as number[]; list.pop();',
    right: 'const list = [...shared]; list.pop(); let other = shared as number[]; other = [...other]; other.pop();',
    advise(node) {
      if (!node.is('VariableDeclaration')) return;
      const value = node.get('initializer');
      const source = value.is('AsExpression') ? value.get('expression') : value;
      if (!source.is('Identifier', 'PropertyAccessExpression') || !source.type.startsWith('readonly ')) return;
      const uses = node.references.map(({ parent }) => parent);
      if (uses.some((use) => use.operator === '=')) return;
      const isAssigned = (use: Syntax): boolean => use.parent.operator === '=' && use.parent.get('left') === use;
      const isChanged = (use: Syntax): boolean =>
        MUTATES.test(use.get('name').text) || isAssigned(use) || isAssigned(use.parent);
      if (!uses.some(isChanged)) return;
      return [
        `assignment does not copy an array, so changing \`${node.get('name').code}\` changes \`${source.code}\``,
        `use \`[...${source.code}]\``,
      ];
    },
  },
  {
    wrong: 'return { ...items };',
    right: 'return { ...items[0] };',
    advise(node) {
      const value = node.get('expression');
      if (!node.is('SpreadAssignment') || !isA(value, 'array', 'Map')) return;
      const fix = isA(value, 'Map') ? `new Map(${value.code})` : `[...${value.code}]`;
      return ['spreading into `{ }` makes a plain object', `use \`${fix}\``];
    },
  },
];
