/** Runs the shared language rules on the browser's version of TypeScript. */
import ts from 'typescript';
import { findProblems, type CompilerError, type LocatedProblem } from '../../../src/course/language/find-problems.ts';
import type { Compiler } from '../../../src/course/language/compiler.ts';

export const COMPILER_OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2025,
  module: ts.ModuleKind.Preserve,
  strict: true,
  noImplicitOverride: true,
  allowImportingTsExtensions: true,
  noEmit: true,
  types: [],
};

export function problemsIn(program: ts.Program, file: string): LocatedProblem[] {
  const tree = program.getSourceFile(file)!;
  const syntaxErrors = program.getSyntacticDiagnostics(tree).map(toError);
  const typeErrors = syntaxErrors.length > 0 ? [] : program.getSemanticDiagnostics(tree).map(toError);
  return findProblems(compilerOf(program.getTypeChecker()), { file, tree, syntaxErrors, typeErrors });
}

function compilerOf(checker: ts.TypeChecker): Compiler {
  return {
    kinds: ts.SyntaxKind,
    checker,
    variantsOf: (type: ts.Type) => (type.isUnion() ? type.types : [type]),
    typeNamedBy(identifier: ts.Node) {
      const symbol = checker.resolveName(identifier.getText(), identifier, ts.SymbolFlags.Type, false);
      return symbol && checker.getDeclaredTypeOfSymbol(symbol);
    },
  };
}

function toError({ start = 0, length = 0, code, messageText }: ts.Diagnostic): CompilerError {
  return { from: start, to: start + length, code, text: ts.flattenDiagnosticMessageText(messageText, '\n') };
}
