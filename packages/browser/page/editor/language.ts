/** Type errors, completions and types on hover, from TypeScript's language service in a worker. */
import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { linter, type Diagnostic } from '@codemirror/lint';
import type { Extension } from '@codemirror/state';
import { hoverTooltip, type Tooltip } from '@codemirror/view';
import { el } from '../../../canvas/dom.ts';
import type { LanguageApi, SymbolInfo } from '../../shared/protocol.ts';
import { withInlineCode } from '../dom.ts';
import { isPageWhole, textOfPart } from '../late-parts.ts';
import { LATE_WORKERS } from '../../shared/late-workers.ts';
import { currentFiles } from '../store.ts';
import { WorkerClient } from '../worker-client.ts';

export const language = new WorkerClient<LanguageApi>(() => textOfPart(LATE_WORKERS.language), 60_000);

export function languageSupport(path: string): Extension {
  return [
    typescriptLanguage,
    typescriptLanguage.data.of({ autocomplete: (context: CompletionContext) => complete(path, context) }),
    linter(() => diagnose(path)),
    hoverTooltip((_, offset) => hover(path, offset)),
  ];
}

async function diagnose(path: string): Promise<Diagnostic[]> {
  const problems = await language.call('problems', currentFiles(), path).catch(() => []);
  return problems.map((problem) => ({
    ...problem,
    severity: problem.kind === 'annotation' ? 'warning' : 'error',
    renderMessage: () => el('span', {}, ...withInlineCode(problem.message)),
  }));
}

async function complete(path: string, context: CompletionContext): Promise<CompletionResult | null> {
  // Requests would pile up while the worker is downloading.
  if (!isPageWhole()) return null;
  if (!context.explicit && !context.matchBefore(/[\w$.]/)) return null;
  const files = currentFiles();
  const entries = await language.call('completions', files, path, context.pos);
  const options = entries.map((entry) => ({
    ...entry,
    async info() {
      const info = await language.call('completionInfo', files, path, context.pos, entry.label);
      return info && entry.type !== 'keyword' ? renderInfo(info) : null;
    },
  }));
  return { from: context.matchBefore(/[\w$]*/)!.from, options, validFor: /^[\w$]*$/ };
}

async function hover(path: string, offset: number): Promise<Tooltip | null> {
  if (!isPageWhole()) return null;
  const info = await language.call('hover', currentFiles(), path, offset);
  return info ? { pos: info.from, end: info.to, above: true, create: () => ({ dom: renderInfo(info) }) } : null;
}

function renderInfo({ signature, documentation }: SymbolInfo): HTMLElement {
  return el('div', { class: 'symbol' }, el('code', {}, signature), documentation && el('p', {}, documentation));
}
