import { parser } from '@lezer/javascript';
import { transform } from 'sucrase';
import type { ModuleCompiler } from '../../../src/course/source/module-problems.ts';

export const SUCRASE: ModuleCompiler = {
  toJavaScript(source) {
    try {
      return transform(source, { transforms: ['typescript'], disableESTransforms: true }).code;
    } catch {
      return undefined;
    }
  },
  usesGlobal(code, variable) {
    const roles = new Set<string>();
    parser.parse(code).iterate({
      enter({ name, from, to, node }) {
        if (to - from !== variable.length || code.slice(from, to) !== variable) return;
        roles.add(node.parent?.name === 'PatternProperty' ? 'VariableDefinition' : name);
      },
    });
    return roles.has('VariableName') && !roles.has('VariableDefinition');
  },
};
