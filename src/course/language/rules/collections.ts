/** Lookups and loops, in arrays, maps and sets. */
import type { Syntax } from '../syntax.ts';
import { categoryOf, elementType, isA } from '../types.ts';
import type { Rule } from './rule.ts';

const INDEX_NAME = /^(i|j|idx|index)$/;

function loopVariable(loop: Syntax): Syntax {
  return loop.get('initializer').child(0);
}

export const COLLECTION_RULES: readonly Rule[] = [
  {
    wrong: 'return n in ids;',
    right: 'const marked: boolean[] = []; return key in record || n in marked || 0 in items;',
    advise(node) {
      if (node.operator !== 'in') return;
      const [item, collection] = [node.get('left').code, node.get('right')];
      if (isA(collection, 'Map', 'Set', 'iterator')) {
        const owner = collection.method === 'keys' ? collection.receiver : collection;
        return ['`in` tests property names, not entries', `use \`${owner.code}.has(${item})\``];
      }
      if (!isA(collection, 'array', 'string') || elementType(collection) === 'boolean') return;
      if (node.get('left').is('NumericLiteral') && categoryOf(elementType(collection)) === 'object') return;
      const effect = isA(collection, 'array') ? "tests an array's indexes" : 'does not search a string';
      return [`\`in\` ${effect}`, `use \`${collection.code}.includes(${item})\``];
    },
  },
  {
    wrong: 'for (const id in ids) console.log(id);',
    right: 'for (const i in ids) console.log(ids[i]); for (const _ in ids) n++;',
    advise(node) {
      const collection = node.get('expression');
      if (!node.is('ForInStatement') || !isA(collection, 'array', 'Map', 'Set', 'iterator')) return;
      const { code, references } = loopVariable(node);
      const items = isA(collection, 'Map') ? `${collection.code}.keys()` : collection.code;
      const fix = `use \`for (const ${code || 'item'} of ${items})\``;
      if (!isA(collection, 'array')) return ['`for...in` visits property names, so this loop never runs', fix];
      const body = node.get('statement').text;
      if (references.length === 0 || body.includes(`${collection.text}[`) || body.includes(`${collection.text}.at(`))
        return;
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
      const isMap = isA(map, 'Map');
      let call = `${isMap ? 'get' : 'has'}(${key.code})`;
      if (node.parent.is('DeleteExpression')) call = `delete(${key.code})`;
      if (node.parent.operator === '=' && node.parent.get('left') === node) {
        call = isMap ? `set(${key.code}, ${node.parent.get('right').code})` : `add(${key.code})`;
      }
      return [`\`[ ]\` does not reach a ${categoryOf(map.type)}'s entries`, `use \`${map.code}.${call}\``];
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
        `use \`[...${map.code}.${node.method}()]\``,
      ];
    },
  },
  {
    wrong: 'return sizes.get(key, 0);',
    right: 'return sizes.get(key) ?? 0;',
    advise(node) {
      if (node.method !== 'get' || !node.argument(1).exists || !isA(node.receiver, 'Map')) return;
      return [
        '`get` takes no default',
        `use \`${node.receiver.code}.get(${node.argument(0).code}) ?? ${node.argument(1).code}\``,
      ];
    },
  },
  {
    wrong: 'const [size, ok] = sizes.get(key);',
    right: 'const [a, b] = new Map([[key, ids]]).get(key)!;',
    advise(node) {
      const value = node.get('initializer');
      if (!node.get('name').is('ArrayBindingPattern') || value.method !== 'get' || value.type.includes('[')) return;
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
      return ['`for...of` gives only the elements', `for [index, element] pairs, loop over \`${list.code}.entries()\``];
    },
  },
  {
    wrong: 'sizes.forEach((key, size) => console.log(key, size));',
    right: 'sizes.forEach((size, key) => console.log(key, size)); ids.map((_, i) => i); ids.map((i, j) => i + j);',
    advise(node) {
      if (!/^(forEach|map|filter)$/.test(node.method)) return;
      const [first = '', second] = node
        .argument(0)
        .list('parameters')
        .map((each) => each.get('name').text);
      if (second === undefined) return;
      const fix = `write \`(${second}, ${first}) =>\``;
      if (/^_?(k|key)$/.test(first) && isA(node.receiver, 'Map'))
        return ["a Map's `forEach` passes the value first, then the key", fix];
      const isSwapped =
        (INDEX_NAME.test(first) || first === '_') && /^(peer|member|update|rumor|effect|to)$/.test(second);
      if (isSwapped && isA(node.receiver, 'array'))
        return [`\`${node.method}\` passes the element first, then its index`, fix];
    },
  },
  {
    wrong: 'return seen.size();',
    right: 'return seen.size;',
    advise(node) {
      if (!/^(length|size|len)$/.test(node.method) || !isA(node.receiver, 'array', 'string', 'Map', 'Set')) return;
      const name = isA(node.receiver, 'Map', 'Set') ? 'size' : 'length';
      return [`\`${node.method}\` is not a method`, `use \`${node.receiver.code}.${name}\`, without parentheses`];
    },
  },
  {
    wrong: 'return items.includes({ size: 1 });',
    right: 'return items.includes(items[0]);',
    advise(node) {
      if (!/^(includes|indexOf|has|get)$/.test(node.method) || !isA(node.receiver, 'array', 'Map', 'Set')) return;
      const wanted = node.argument(0);
      const element = elementType(node.receiver);
      const isOtherType = isA(wanted, 'object') && categoryOf(element) === 'object' && element !== wanted.type;
      if (!isOtherType && !wanted.is('ObjectLiteralExpression', 'ArrayLiteralExpression')) return;
      const fix = isA(node.receiver, 'array')
        ? 'compare their fields in `some(...)`'
        : 'use a string or a number as the key';
      return [`\`${node.method}\` compares objects by identity, not by content`, fix];
    },
  },
];
