/** Type errors and completions. This worker reads learner code but never runs it. */
import { files as declarations } from 'generated:files';
import ts from 'typescript';
import type { LanguageApi } from '../protocol.ts';
import { serve } from './serve.ts';

const OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2023,
  module: ts.ModuleKind.Preserve,
  strict: true,
  noUncheckedIndexedAccess: true,
  noFallthroughCasesInSwitch: true,
  noImplicitOverride: true,
  erasableSyntaxOnly: true,
  allowImportingTsExtensions: true,
  noEmit: true,
  types: [],
};

// TypeScript reports some of JavaScript's syntax errors only with its semantic diagnostics.
const FIRST_TYPE_ERROR_CODE = 2000;
const REDECLARATION_CODES = [2300, 2451];

const sources = { ...declarations };
const readFile = (path: string): string | undefined => sources[path.slice(1)];
const service = ts.createLanguageService({
  readFile,
  fileExists: (path) => readFile(path) !== undefined,
  getCompilationSettings: () => OPTIONS,
  getCurrentDirectory: () => '/',
  getDefaultLibFileName: () => '/lib.es2023.d.ts',
  getScriptFileNames: () => Object.keys(sources).map((path) => `/${path}`),
  getScriptVersion: (path) => readFile(path) ?? '',
  getScriptSnapshot: (path) => ts.ScriptSnapshot.fromString(readFile(path) ?? ''),
});

serve<LanguageApi>({
  problems(files, path) {
    Object.assign(sources, files);
    const syntax = service.getSyntacticDiagnostics(`/${path}`);
    const found = syntax.length > 0 ? syntax : service.getSemanticDiagnostics(`/${path}`);
    return found.map(({ start = 0, length = 0, messageText, code }) => ({
      from: start,
      to: start + length,
      line: files[path]!.slice(0, start).split('\n').length,
      message: ts.flattenDiagnosticMessageText(messageText, '\n'),
      isSyntax: syntax.length > 0 || code < FIRST_TYPE_ERROR_CODE || REDECLARATION_CODES.includes(code),
    }));
  },
  completions(files, path, offset) {
    Object.assign(sources, files);
    const entries = service.getCompletionsAtPosition(`/${path}`, offset, {})?.entries ?? [];
    return entries.map(({ name, kind }) => ({ label: name, type: kind }));
  },
});
