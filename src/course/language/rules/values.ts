/** Numbers, strings and bytes. */
import type { Syntax } from '../syntax.ts';
import { isA } from '../types.ts';
import type { Rule } from './rule.ts';

/** Whether the value is used as an index, a bound or an incarnation, without being rounded first. */
function mustBeInteger(node: Syntax): boolean {
  const { parent } = node;
  if (/^[-+*%]$/.test(parent.operator) || parent.is('AsExpression')) return mustBeInteger(parent);
  if (parent.is('VariableDeclaration')) {
    const later = parent.references.filter((use) => use.from > parent.to);
    return !later.some((use) => use.parent.operator === '=') && later.some(mustBeInteger);
  }
  return parent.get('argumentExpression') === node || parent.callee === 'statement';
}

export const VALUE_RULES: readonly Rule[] = [
  {
    wrong: 'const middle = n / 2; return ids[middle];',
    right: 'return ids[Math.floor(n / 2)] + ids[(n - (n % 2)) / 2] + ids[(n-2)/3];',
    advise(node) {
      // A subtraction may have removed the remainder.
      if (node.operator !== '/' || /%|-(?!\s*1\b)/.test(node.get('left').text) || !mustBeInteger(node)) return;
      return ['`/` does not round, even between integers', `use \`Math.floor(${node.code})\``];
    },
  },
  {
    wrong: 'return ids[world.random.next() * n];',
    right: 'return ids[(world.random.next() * n) | 0];',
    advise(node) {
      if (!node.callee.endsWith('random.next') || !mustBeInteger(node)) return;
      return [
        '`next()` returns a fraction, which is not rounded when used as an index',
        `use \`${node.receiver.code}.int(n)\``,
      ];
    },
  },
  {
    wrong: 'return JSON.parse(bytes.toString());',
    right: 'console.log(bytes.toString()); return JSON.parse(new TextDecoder().decode(bytes));',
    advise(node) {
      let bytes: Syntax;
      if (node.method === 'toString') bytes = node.receiver;
      else if (node.callee === 'String' || node.callee === 'JSON.parse') bytes = node.argument(0);
      else if (node.is('TemplateSpan')) bytes = node.get('expression');
      else return;
      while (bytes.is('AsExpression')) bytes = bytes.get('expression');
      if (!isA(bytes, 'bytes') || node.closest('CallExpression').callee.startsWith('console.')) return;
      return [
        `as a string, bytes become a list of numbers ("123,34")`,
        `use \`new TextDecoder().decode(${bytes.code})\``,
      ];
    },
  },
  {
    wrong: "return 'item/${n}';",
    right: "console.log('{n}'); return `item/${n}` + '{}';",
    advise(node) {
      if (!node.is('StringLiteral', 'NoSubstitutionTemplateLiteral') || node.parent.callee.startsWith('console.'))
        return;
      const [, value, name] = /\{((\w+)[\w.]*)\}/.exec(node.text) ?? [];
      if (name === undefined || (name !== 'this' && node.lookUp(name) === undefined)) return;
      return [`this string does not insert \`${value}\``, `put it in backticks, and write \`\${${value}}\``];
    },
  },
];
