/** The only use of TypeScript's compiler API. It blocks, so it runs in a child process. */
import { relative } from 'node:path';
import { SyntaxKind, type Node } from 'typescript/ast';
import { API, SymbolFlags, type Checker, type Diagnostic, type Type } from 'typescript/sync';
import { findProblems, type CompilerError, type LocatedProblem } from '../../course/language/find-problems.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import type { Compiler } from '../../course/language/compiler.ts';

/** The problems in those files of a project that `isWanted` accepts. It gets paths that are relative to `root`. */
export function inspectProject(root: string, tsconfig: string, isWanted: (file: string) => boolean): LocatedProblem[] {
  const api = new API({ cwd: root });
  try {
    const { program, checker } = api.createSnapshot({ openProjects: [tsconfig] }).getProjects()[0]!;
    return program.getSourceFileNames().flatMap((name) => {
      const file = slashed(relative(root, name));
      if (!isWanted(file)) return [];
      const syntaxErrors = program.getSyntacticDiagnostics(name).map(toError);
      const typeErrors = program.getSemanticDiagnostics(name).map(toError);
      return findProblems(compilerOf(checker), { file, tree: program.getSourceFile(name)!, syntaxErrors, typeErrors });
    });
  } finally {
    api.close();
  }
}

function compilerOf(checker: Checker): Compiler {
  return {
    kinds: SyntaxKind,
    checker,
    variantsOf: (type: Type) => (type.isUnionType() ? type.getTypes() : [type]),
    typeNamedBy(identifier: Node) {
      const symbol = checker.resolveName(identifier.getText(), SymbolFlags.Type, identifier);
      return symbol && checker.getDeclaredTypeOfSymbol(symbol);
    },
  };
}

function toError(diagnostic: Diagnostic): CompilerError {
  return { from: diagnostic.pos, to: diagnostic.end, code: diagnostic.code, text: flatten(diagnostic) };
}

function flatten({ text, messageChain = [] }: Diagnostic): string {
  return [text, ...messageChain.map(flatten)].join('\n');
}
