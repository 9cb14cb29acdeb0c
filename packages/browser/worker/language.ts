/** Language advice, type errors and completions. This worker reads learner code but never runs it. */
import { files as declarations } from 'generated:files';
import ts from 'typescript';
import type { LanguageApi, SymbolInfo } from '../shared/protocol.ts';
import { COMPILER_OPTIONS, problemsIn } from './problems.ts';
import { serve } from './serve.ts';

/** TypeScript ranks local declarations up to this value, ahead of globals and keywords. */
const LOCAL_SORT_TEXT = '11';

const sources = { ...declarations };
const readFile = (path: string): string | undefined => sources[path.slice(1)];
const service = ts.createLanguageService({
  readFile,
  fileExists: (path) => readFile(path) !== undefined,
  getCompilationSettings: () => COMPILER_OPTIONS,
  getCurrentDirectory: () => '/',
  getDefaultLibFileName: () => '/lib.es2025.d.ts',
  getScriptFileNames: () => Object.keys(sources).map((path) => `/${path}`),
  getScriptVersion: (path) => readFile(path) ?? '',
  getScriptSnapshot: (path) => ts.ScriptSnapshot.fromString(readFile(path) ?? ''),
});

serve<LanguageApi>({
  problems(files, path) {
    Object.assign(sources, files);
    return problemsIn(service.getProgram()!, path);
  },
  completions(files, path, offset) {
    Object.assign(sources, files);
    const { entries = [], isMemberCompletion } = service.getCompletionsAtPosition(`/${path}`, offset, {}) ?? {};
    return entries.map(({ name, kind, sortText }) => {
      // Looking up a type takes time, so the thousand globals get theirs only when they are selected.
      const isNearby = isMemberCompletion === true || sortText <= LOCAL_SORT_TEXT;
      const signature = isNearby ? completionInfo(path, offset, name)?.signature : undefined;
      return { label: name, type: kind, detail: signature && typeIn(signature, name) };
    });
  },
  completionInfo(files, path, offset, label) {
    Object.assign(sources, files);
    return completionInfo(path, offset, label);
  },
  hover(files, path, offset) {
    Object.assign(sources, files);
    const info = service.getQuickInfoAtPosition(`/${path}`, offset);
    return info && { ...symbolInfo(info), from: info.textSpan.start, to: ts.textSpanEnd(info.textSpan) };
  },
});

function completionInfo(path: string, offset: number, name: string): SymbolInfo | undefined {
  const details = service.getCompletionEntryDetails(`/${path}`, offset, name, {}, undefined, {}, undefined);
  return details && symbolInfo(details);
}

function symbolInfo(info: Pick<ts.QuickInfo, 'displayParts' | 'documentation'>): SymbolInfo {
  return {
    signature: ts.displayPartsToString(info.displayParts),
    documentation: ts.displayPartsToString(info.documentation),
  };
}

/** What follows the name in a signature: `(below: number): number` in `(method) Random.int(below: number): number`. */
function typeIn(signature: string, name: string): string | undefined {
  const match = new RegExp(`[ .]${name.replace(/\W/g, '\\$&')}\\??([:(<][^]*)`).exec(signature);
  return match?.[1]!.replace(/\nimport .*/, '').replace(/\s+/g, ' ');
}
