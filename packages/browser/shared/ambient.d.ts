/** Modules that build/build.ts generates. */
declare module 'generated:page' {
  export const lessons: readonly import('./protocol.ts').Lesson[];
  export const articles: readonly import('./protocol.ts').Article[];
  export const documents: import('./protocol.ts').Files;
  /** Worker scripts, gzipped and base64-encoded. */
  export const workers: Readonly<Record<'runner', string>>;
  /** The workshop's version. */
  export const release: string;
}

declare module 'generated:tour' {
  export const markdown: string;
  /** The decisions that the tour shows, by step number. */
  export const decisions: Readonly<Record<number, import('../../../src/course/claims/decision.ts').Decision>>;
  /** By step number. A withheld step has none. */
  export const solutions: Readonly<Record<number, import('../../../src/gossip/types.ts').CreateNode>>;
}

declare module 'generated:files' {
  export const files: import('./protocol.ts').Files;
}

declare module 'generated:tests' {
  /** For each step, the names that its tests import from it. */
  export const stepExports: readonly (readonly string[])[];
  /** For each step, its hints, and the known versions of its solution and its starter, the current ones first. */
  export const versions: readonly {
    readonly hints: readonly import('../../../src/course/content/hints.ts').Hint[];
    readonly solutions: readonly string[];
    readonly starters: readonly string[];
  }[];
  /** For each compiled line of a step's test file, its line in the source. */
  export const sourceLines: Readonly<Record<string, readonly number[]>>;
  /** Test files as CommonJS, evaluated again for every run. */
  export const scripts: import('./protocol.ts').Files;
  /** The modules they import from src, evaluated once. */
  export const shared: Readonly<Record<string, object>>;
}

/** Shared modules import types from Node-only files, and the DOM's `performance` hides the Node method those call. */
interface Performance {
  eventLoopUtilization: typeof import('node:perf_hooks').performance.eventLoopUtilization;
}

declare module '@pkgjs/parseargs' {
  export const parseArgs: typeof import('node:util').parseArgs;
}
