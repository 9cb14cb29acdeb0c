/** The part of node:util and node:crypto that shared modules call. */
export function stripVTControlCharacters(text: string): string {
  return text.replace(/\x1b\[[\d;?]*[a-z]/gi, '');
}

interface ArgsConfig {
  readonly args: readonly string[];
  readonly options: Readonly<Record<string, { type: string; multiple?: boolean }>>;
}

/** Supports long flags that take a value, which is all that the page's commands need. */
export function parseArgs({ args, options }: ArgsConfig): object {
  const values: Record<string, string | string[]> = {};
  const positionals: string[] = [];
  const tokens: { kind: 'option'; name: string; value: string }[] = [];
  const remaining = [...args];
  while (remaining.length > 0) {
    const word = remaining.shift()!;
    const [, name, inline] = /^--([^=]+)(?:=(.*))?$/.exec(word) ?? [];
    if (name === undefined) {
      positionals.push(word);
      continue;
    }
    if (!Object.hasOwn(options, name)) throw new Error(`unknown flag --${name}`);
    const value = inline ?? remaining.shift();
    if (value === undefined) throw new Error(`--${name} needs a value`);
    tokens.push({ kind: 'option', name, value });
    values[name] = options[name]!.multiple ? [values[name] ?? [], value].flat() : value;
  }
  return { values, positionals, tokens };
}

/** Only names replay files, so FNV-1a is enough. Web Crypto has no synchronous hash. */
export function createHash(): { update: (text: string) => { digest: () => string } } {
  return {
    update(text) {
      const hash = new TextEncoder().encode(text).reduce((sum, byte) => Math.imul(sum ^ byte, 0x01000193), 0x811c9dc5);
      return { digest: () => (hash >>> 0).toString(16).padStart(8, '0') };
    },
  };
}
