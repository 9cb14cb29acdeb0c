// @ts-check
// The supported Node versions. Plain JavaScript that imports only Node built-ins.

/**
 * The minimum minor version of each supported major version; all later majors work too. Vite sets these minimums, and
 * Vitest excludes 21 and 23.
 * @type {Record<number, number>}
 */
const FIRST_MINOR = { 20: 19, 22: 12, 24: 0 };
const OPEN_ENDED_MAJOR = Math.max(...Object.keys(FIRST_MINOR).map(Number));

/**
 * Describes the required Node versions, or returns undefined if `version` is supported.
 * @param {string} version such as `22.3.0`
 */
export function neededInsteadOf(version) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if (major > OPEN_ENDED_MAJOR || minor >= (FIRST_MINOR[major] ?? Infinity)) return undefined;
  const others = Object.entries(FIRST_MINOR)
    .filter(([each]) => Number(each) !== OPEN_ENDED_MAJOR)
    .map((each) => each.join('.'));
  return `${OPEN_ENDED_MAJOR} or newer (${others.join(' and ')} work too)`;
}

export const INSTALL_NODE = 'install the LTS version from https://nodejs.org, then open a new terminal';
