import { charsetIn } from './charset.js';

/** As chalk counts: none, 16, 256, or 16 million colours. */
export type ColourLevel = 0 | 1 | 2 | 3;

export type Env = Readonly<Record<string, string | undefined>>;

interface Output {
  readonly isTTY?: boolean | undefined;
  getColorDepth?(env?: object): number;
}

/**
 * How many colours to use. FORCE_COLOR (0 to 3, or anything for 1) decides; then NO_COLOR, if it is
 * not empty; then what the terminal says it can do. Pipes get none.
 */
export function colourLevel(env: Env, output: Output): ColourLevel {
  const forced = env['FORCE_COLOR'];
  if (forced !== undefined) return forcedLevel(forced);
  if (env['NO_COLOR'] !== undefined && env['NO_COLOR'] !== '') return 0;
  if (output.isTTY !== true || output.getColorDepth === undefined) return 0;
  // GNU screen hands on what the terminal around it can do, and takes 16 million colours for other signs.
  const { COLORTERM: _around, ...own } = env;
  // Over ssh, only TERM is left to tell. tmux uses that name too.
  const isScreen = env['STY'] !== undefined || (env['TERM']?.startsWith('screen') === true && !env['TMUX']);
  const depth = output.getColorDepth(isScreen ? own : env);
  return depth >= 24 && !isScreen ? 3 : depth >= 8 ? 2 : depth >= 4 ? 1 : 0;
}

function forcedLevel(value: string): ColourLevel {
  if (value === '0' || value === 'false') return 0;
  return value === '2' ? 2 : value === '3' ? 3 : 1;
}

export const CHARSET_HELP = 'If the picture has boxes or gaps, set RUMOR_CHARSET=ascii. RUMOR_CHARSET=unicode forces Unicode.';

/** Are block characters known to be drawn one column wide here? When in doubt, no. */
export function knowsUnicode(env: Env, platform: string): boolean {
  const forced = charsetIn(env);
  if (forced !== undefined) return forced === 'unicode';
  if (env['TERM'] === 'linux' || env['TERM'] === 'dumb') return false;
  if (platform === 'win32') return env['WT_SESSION'] !== undefined || env['TERM_PROGRAM'] === 'vscode';
  const locale = env['LC_ALL'] || env['LC_CTYPE'] || env['LANG'] || '';
  return /utf-?8/i.test(locale);
}

/** Only the encoding matters here: a dumb terminal can print letters, even if it cannot draw charts. */
export function printsUtf8(env: Env, platform: string): boolean {
  return knowsUnicode({ ...env, TERM: undefined }, platform);
}

/** With RUMOR_MOTION=off, a run advances by whole rounds, and no message moves. */
export function wantsMotion(env: Env): boolean {
  return !/^(off|0|false|no)$/i.test(env['RUMOR_MOTION']?.trim() ?? '');
}

/** Does the reader want text that is only ever appended to? */
export function wantsPlain(env: Env): boolean {
  return wantsAccessible(env) || env['TERM'] === 'dumb';
}

export function wantsAccessible({ ACCESSIBLE: accessible }: Env): boolean {
  return accessible !== undefined && accessible !== '' && accessible !== '0';
}
