/** Reads the structure of the course's Markdown with marked's lexer. */
import { Lexer, Marked, type MarkedToken, type Token } from 'marked';

export interface Fence {
  readonly language: string;
  /** The line of the opening fence; the first line of a file is 1. */
  readonly line: number;
  readonly lines: readonly string[];
}

export interface Heading {
  readonly level: number;
  readonly text: string;
  readonly line: number;
}

/** A Markdown file, split into fenced code blocks, headings and lines of prose. */
export interface Document {
  /** Relative to the root, with slashes. */
  readonly where: string;
  readonly fences: readonly Fence[];
  readonly headings: readonly Heading[];
  readonly prose: readonly { readonly line: number; readonly text: string }[];
}

/** A heading, and the Markdown between it and the next one. */
export interface Section {
  readonly level: number;
  readonly title: string;
  readonly body: string;
}

/** Lessons put Markdown directly below HTML tags, and indent prose. Neither may hide a heading or a fence. */
const LEXER_OPTIONS = new Marked({
  tokenizer: { html: () => undefined, lheading: () => undefined, code: () => undefined, def: () => undefined },
}).defaults;

/** The top-level blocks. Their inline markup is not parsed, which would take most of the time. */
export function blocksOf(markdown: string): MarkedToken[] {
  return new Lexer(LEXER_OPTIONS).blockTokens(markdown.replace(/\r\n?/g, '\n'), []) as MarkedToken[];
}

export function parseDocument(where: string, markdown: string): Document {
  const lines = markdown.split('\n');
  const fences: Fence[] = [];
  const headings: Heading[] = [];
  const inFences = new Set<number>();
  let next = 0;
  for (const block of nestedBlocks(blocksOf(markdown))) {
    if (block.type !== 'code' && block.type !== 'heading') continue;
    // A nested block has lost its indentation, so its position is found by its first line.
    const [first = '', ...rest] = block.raw.trimEnd().split('\n');
    const index = lines.findIndex(
      (text, i) => i >= next && text.replace(/^\s*(([-*+]|\d+[.)]) +)*/, '').trim() === first.trim(),
    );
    if (index === -1) continue;
    next = index + 1 + rest.length;
    if (block.type === 'heading') {
      headings.push({ level: block.depth, text: block.text, line: index + 1 });
      continue;
    }
    const isClosed = /^\s*(`{3,}|~{3,})$/.test(rest.at(-1) ?? '');
    const language = block.lang?.split(' ')[0] ?? '';
    fences.push({ language, line: index + 1, lines: lines.slice(index + 1, isClosed ? next - 1 : next) });
    for (let i = index; i < next; i++) inFences.add(i);
  }
  const prose = lines.flatMap((text, index) => (inFences.has(index) ? [] : [{ line: index + 1, text }]));
  return { where, fences, headings, prose };
}

function nestedBlocks(blocks: readonly Token[]): MarkedToken[] {
  return (blocks as MarkedToken[]).flatMap((block) =>
    block.type === 'list' ? block.items.flatMap(({ tokens }) => nestedBlocks(tokens)) : [block],
  );
}

/** Only a heading for which `splits` holds begins a section. Text above the first one is left out. */
export function sectionsOf(markdown: string, splits: (level: number) => boolean = () => true): Section[] {
  const sections: { level: number; title: string; body: string }[] = [];
  for (const block of blocksOf(markdown)) {
    if (block.type === 'heading' && splits(block.depth))
      sections.push({ level: block.depth, title: block.text, body: '' });
    else if (sections.length > 0) sections.at(-1)!.body += block.raw;
  }
  return sections;
}

/** The text of a paragraph on one line, without links, emphasis and backticks. */
export function plain(markdown: string): string {
  return textOf(Lexer.lexInline(markdown.replace(/\s+/g, ' ').trim(), { gfm: false }));
}

function textOf(tokens: readonly Token[]): string {
  const texts = (tokens as MarkedToken[]).map((token) => {
    if ('tokens' in token && token.tokens !== undefined) return textOf(token.tokens);
    return token.type === 'codespan' || token.type === 'escape' ? token.text : token.raw;
  });
  return texts.join('');
}

/** What follows `#` in a link to this heading, the way GitHub forms it. */
export function anchorOf({ text }: Heading): string {
  return text
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
}
