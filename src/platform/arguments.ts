import type { parseArgs as ParseArgs, ParseArgsConfig } from 'node:util';
import { UsageError } from './refusal.ts';
import { COUNT, describeRefusal, readNumber, type Quantity } from './text/read-number.ts';

/** A flag, in the form `node:util` parses, with what the help says about it. */
export interface Flag {
  readonly type: 'string' | 'boolean';
  readonly short?: string;
  readonly multiple?: boolean;
  /** What stands for the value in the help: `--seed N`. */
  readonly value?: string;
  readonly help: string;
}

export type Flags = Readonly<Record<string, Flag>>;

/** What must be known of a command to read its command line. */
export interface Grammar {
  readonly name: string;
  readonly flags: Flags;
  /** Its arguments can be named by a number, such as a student's ID. */
  readonly hasNumberedArguments?: true;
}

/** What stood on the command line. */
export interface Arguments {
  readonly positionals: readonly string[];
  /** Flags whose value was replaced by a later one, such as `--seed 1` in `--seed 1 --seed 2`. */
  readonly overridden?: readonly string[];
  text(flag: string): string | undefined;
  texts(flag: string): readonly string[];
  on(flag: string): boolean;
  /** Undefined where the flag is not given. Throws a {@link UsageError} at anything else than a whole number in the range. */
  wholeNumber(flag: string, least: number, most: number, quantity?: Quantity): number | undefined;
  /** The same for a flag that may be given several times. */
  wholeNumbers(flag: string, least: number, most: number): readonly number[];
  /** A finite number that may have decimals. Throws a {@link UsageError} unless it is allowed. */
  decimal(flag: string, quantity: Quantity, isAllowed: (value: number) => boolean): number | undefined;
  /** Reports an argument that is accepted, but may not be what was meant. Each message is reported once. */
  warn(message: string): void;
}

/** Reads the command line of `command`. Throws a {@link UsageError} at an unknown or incomplete flag. */
export function parseWith(parseArgs: typeof ParseArgs, command: Grammar, argv: readonly string[], onWarning?: (warning: string) => void): Arguments {
  const options: NonNullable<ParseArgsConfig['options']> = {};
  for (const [name, { type, short, multiple }] of Object.entries(command.flags)) {
    options[name] = { type, ...(short === undefined ? {} : { short }), ...(multiple === undefined ? {} : { multiple }) };
  }
  const { values, positionals, tokens } = parseStrictly(parseArgs, command, argv, options);
  if (!command.hasNumberedArguments) refuseSplitNumbers(tokens);
  const given = tokens.filter((token) => token.kind === 'option');
  const overridden = given.filter(({ name, value }) => typeof values[name] === 'string' && values[name] !== value);
  const warned = new Set<string>();
  const warn = (message: string): void => {
    if (!warned.has(message)) onWarning?.(`Warning: ${message}`);
    warned.add(message);
  };
  return {
    positionals,
    overridden: overridden.map(({ name, value }) => `--${name} ${value}`),
    text: (flag) => values[flag] as string | undefined,
    texts: (flag) => (values[flag] as string[] | undefined) ?? [],
    on: (flag) => values[flag] === true,
    wholeNumber(flag, least, most, quantity) {
      const text = values[flag] as string | undefined;
      return text === undefined ? undefined : wholeNumberOf(flag, text, least, most, quantity);
    },
    wholeNumbers(flag, least, most) {
      const texts = (values[flag] as string[] | undefined) ?? [];
      return texts.map((text) => {
        refuseCommas(flag, text);
        return wholeNumberOf(flag, text, least, most);
      });
    },
    decimal(flag, quantity, isAllowed) {
      const text = values[flag] as string | undefined;
      if (text === undefined) return undefined;
      const value = readNumber(text, quantity);
      if (!Number.isFinite(value) || !isAllowed(value)) {
        throw new UsageError(`--${flag} ${text}: ${describeRefusal(text, quantity)}`);
      }
      return value;
    },
    warn,
  };
}

/** A shell splits an unquoted 1 500 in two, and the second part would be taken for another argument. */
function refuseSplitNumbers(tokens: readonly { readonly kind: string; readonly rawName?: string; readonly value?: string | undefined }[]): void {
  for (const [index, { kind, rawName, value = '' }] of tokens.entries()) {
    if (kind !== 'option' || !/^[1-9]\d{0,2}$/.test(value)) continue;
    const following = tokens.slice(index + 1);
    const end = following.findIndex((next) => next.kind !== 'positional' || !/^\d{3}([.,]\d+)?$/.test(next.value!));
    const groups = [value, ...following.slice(0, end === -1 ? undefined : end).map((next) => next.value)];
    if (groups.length > 1) throw new UsageError(`${rawName} ${groups.join(' ')}: write the number without spaces, as in ${rawName} ${groups.join('')}`);
  }
}

/** For a flag that can be repeated, 100,200 may be two values or one. */
function refuseCommas(flag: string, text: string): void {
  if (text.includes(',')) {
    throw new UsageError(`--${flag} ${text}: write one number without commas, and repeat --${flag} for more`);
  }
}

function wholeNumberOf(flag: string, text: string, least: number, most: number, quantity?: Quantity): number {
  const range = `an integer from ${least} to ${most}`;
  const expected = quantity === undefined ? range : `${quantity.expected}, as ${range}`;
  const value = readNumber(text, quantity ?? COUNT);
  if (Number.isInteger(value) && value >= least && value <= most) return value;
  throw new UsageError(`--${flag} ${text}: ${describeRefusal(text, { ...(quantity ?? COUNT), expected })}`);
}

function parseStrictly(parseArgs: typeof ParseArgs, command: Grammar, argv: readonly string[], options: NonNullable<ParseArgsConfig['options']>) {
  try {
    return parseArgs({ args: [...argv], options, allowPositionals: true, strict: true, tokens: true });
  } catch (error) {
    const code = (error as { code?: string }).code ?? '';
    if (!code.startsWith('ERR_PARSE_ARGS')) throw error;
    const name = /'(?:-\w, )?(--?[\w-]+)/.exec((error as Error).message)?.[1] ?? 'a flag';
    if (code === 'ERR_PARSE_ARGS_UNKNOWN_OPTION') {
      throw new UsageError(`${command.name} has no flag ${name}; valid flags: ${flagList(command)}`);
    }
    const flag = command.flags[name.replace(/^-+/, '')];
    if (flag?.type === 'boolean') throw new UsageError(`${name} takes no value`);
    throw new UsageError(`${name} needs a value: ${name} ${flag?.value ?? '…'} (if the value starts with a dash, use ${name}=…)`);
  }
}

function flagList(command: Grammar): string {
  const names = Object.keys(command.flags).map((name) => `--${name}`);
  return names.length === 0 ? 'none' : names.join(', ');
}
