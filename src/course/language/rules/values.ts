/** Numbers, strings and bytes. */
import type { Syntax } from '../syntax.ts';
import { isA } from '../types.ts';
import type { Rule } from './rule.ts';

/** Whether the value is used as an index without being rounded first. */
function mustBeInteger(node: Syntax): boolean {
  const { parent } = node;
  if (/^[-+*%]$/.test(parent.operator) || parent.is('AsExpression')) return mustBeInteger(parent);
  if (parent.is('VariableDeclaration')) {
    const later = parent.references.filter((use) => use.from > parent.to);
    return !later.some((use) => use.parent.operator === '=') && later.some(mustBeInteger);
  }
  return parent.get('argumentExpression') === node;
}

/** Whether the value goes into `JSON.parse`, directly or through a variable. */
function isParsed(node: Syntax): boolean {
  const { parent } = node;
  if (node.callee === 'JSON.parse' || parent.callee === 'JSON.parse') return true;
  if (parent.is('TemplateExpression')) return isParsed(parent);
  return parent.is('VariableDeclaration') && parent.references.some((use) => use.parent.callee === 'JSON.parse');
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
      if (node.method !== 'next' || node.receiver.type !== 'Random' || !mustBeInteger(node)) return;
      const { parent } = node;
      const bound = parent.get(parent.get('left') === node ? 'right' : 'left');
      const isProduct = parent.operator === '*' && parent.parent.operator !== '*';
      const fix = isProduct ? `use \`${node.receiver.operand}.int(${bound.code})\`` : 'round it with `Math.floor`';
      return ['`next()` returns a fraction, which is not rounded when used as an index', fix];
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
      // A list of numbers is fine for a log or a key.
      if (!isA(bytes, 'bytes') || !isParsed(node)) return;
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
      if (/\.replace(All)?\(/.test(node.closest('SourceFile').text)) return;
      const [, value, name] = /\{((\w+)[\w.]*)\}/.exec(node.text) ?? [];
      if (name === undefined || (name !== 'this' && node.lookUp(name) === undefined)) return;
      return [`this string does not insert \`${value}\``, `put it in backticks, and write \`\${${value}}\``];
    },
  },
];
