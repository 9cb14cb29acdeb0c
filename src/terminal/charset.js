// @ts-check
// The setting that overrides the choice between Unicode and ASCII. `doctor` reads it too, so this is plain JavaScript.

/**
 * @param {Readonly<Record<string, string | undefined>>} env
 * @returns {string | undefined}
 */
export function charsetIn(env) {
  // In cmd.exe, `set NAME=value && command` leaves a space after the value.
  return env['RUMOR_CHARSET']?.trim().toLowerCase() || undefined;
}

/**
 * @param {Readonly<Record<string, string | undefined>>} env
 * @returns {string | undefined}
 */
export function charsetProblem(env) {
  const charset = charsetIn(env);
  if (charset === undefined || charset === 'ascii' || charset === 'unicode') return undefined;
  return `RUMOR_CHARSET is ${JSON.stringify(charset)}; expected ascii or unicode`;
}
