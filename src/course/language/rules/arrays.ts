import type { Syntax } from '../syntax.ts';
import { categoryOf, elementType, isA } from '../types.ts';
import type { Rule } from './rule.ts';
import { canAssignTo } from '../declarations.ts';

const COPIES = /^(filter|map|flatMap|flat|concat|slice|with|toSorted|toReversed|toSpliced)$/;
const MUTATES = /^(push|pop|shift|unshift|splice|sort|reverse)$/;

/** A callback that changes something may be the whole point of calling `map` or `filter`. */
function hasSideEffect(call: Syntax): boolean {
  const callback = call.argument(0);
  if (/map/i.test(call.method) && !callback.get('body').is('ObjectLiteralExpression')) return true;
  return callback.descendants.some((each) => each.isAssignment || /^(push|set|add|delete|write)$/.test(each.method));
}

export const ARRAY_RULES: readonly Rule[] = [
  {
    wrong: 'ids.filter((id) => id !== n);',
    right: 'ids = ids.filter((id) => id !== n); ids.map((id) => seen.add(id));',
    advise(node) {
      if (!COPIES.test(node.method) || !node.parent.is('ExpressionStatement')) return;
      if (!isA(node.receiver, 'array') || hasSideEffect(node)) return;
      const list = node.receiver.operand;
      if (node.method === 'slice' && node.argument(1).text === '1' && !node.receiver.type.startsWith('readonly ')) {
        return ['`slice` only copies', `to remove an element, use \`${list}.splice(${node.argument(0).code}, 1)\``];
      }
      const isAssignable = canAssignTo(node.receiver) && !/map|flat/i.test(node.method);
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
      // In an array that is filled by index, removing an element would move the others to the wrong index.
      const entries = node.closest('SourceFile').descendants.filter((each) => each.is('ElementAccessExpression'));
      if (!index.exists || entries.some((each) => each.isTarget && each.get('expression').text === node.receiver.text))
        return;
      return ['`delete` leaves a hole in an array', `use \`${node.receiver.operand}.splice(${index.code}, 1)\``];
    },
  },
  {
    wrong: 'return ids[-1];',
    right: 'return ids[ids.length - 1];',
    advise(node) {
      const index = node.get('argumentExpression');
      const list = node.get('expression');
      if (!/^-[1-9]\d*$/.test(index.text) || !isA(list, 'array', 'string')) return;
      const effect = 'a negative index does not count from the end';
      if (!list.hasCall) return [effect, `use \`${list.operand}[${list.operand}.length - ${index.text.slice(1)}]\``];
      return [effect, node.isTarget ? 'subtract from the `length`' : `use \`${list.operand}.at(${index.code})!\``];
    },
  },
  {
    wrong: 'return ids + [n];',
    right: "return 'ids: ' + ids;",
    advise(node) {
      const [left, right] = [node.get('left'), node.get('right')];
      if (!/^[-+]=?$/.test(node.operator) || !isA(right, 'array', 'Set') || !isA(left, 'array', 'Set')) return;
      if (node.operator.startsWith('-'))
        return ['`-` works only on numbers', 'to leave out elements, use `filter` on an array'];
      if (!isA(left, 'array')) return;
      let fix = `[...${left.code}, ...${right.code}]`;
      if (node.operator === '+=') {
        fix = left.type.startsWith('readonly ') ? `${left.code} = ${fix}` : `${left.code}.push(...${right.code})`;
      }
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
        `use \`${node.receiver.operand}.splice(${node.argument(0).code}, 1)[0]\``,
      ];
    },
  },
  {
    wrong: 'ids.push(shared);',
    right: 'ids.push(...shared); const rows: number[][] = []; rows.push(ids);',
    advise(node) {
      if (node.method !== 'push' || node.list('arguments').length !== 1 || node.argument(0).is('SpreadElement')) return;
      if (!node.argument(0).type.endsWith('[]')) return;
      if (!/^(number|string|Update|Effect<.*>)$/.test(elementType(node.receiver))) return;
      return ['this adds a whole array as one element', `spread it: \`push(...${node.argument(0).code})\``];
    },
  },
  {
    wrong: 'items.sort((a, b) => a.size > b.size);',
    right: 'items.sort((a, b) => a.size - b.size); [key].sort();',
    advise(node) {
      if (!/^(sort|toSorted)$/.test(node.method) || !isA(node.receiver, 'array')) return;
      const compare = node.argument(0);
      const element = categoryOf(elementType(node.receiver));
      const difference = { number: 'a - b', string: 'a.localeCompare(b)' }[element as string] ?? 'a.field - b.field';
      const fix = `for ascending order, pass \`(a, b) => ${difference}\``;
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
      const isFilled = uses.some(({ parent }) => parent.isTarget || parent.parent.method === 'fill');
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
      if (node.references.some((use) => use.isTarget)) return;
      const isChanged = (use: Syntax): boolean => MUTATES.test(use.get('name').text) || use.isTarget;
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
      if (!node.is('SpreadAssignment') || node.parent.children.length > 1 || node.parent.isTarget) return;
      if (!isA(value, 'array', 'Map')) return;
      const fix = isA(value, 'Map') ? `new Map(${value.code})` : `[...${value.code}]`;
      return ['spreading into `{ }` makes a plain object', `use \`${fix}\``];
    },
  },
];
