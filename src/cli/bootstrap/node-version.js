// @ts-check
// Which Node the packages run on. Plain JavaScript, with imports from Node alone.

/**
 * For each major version the first minor one; from the last on, all do. Vite wants these, and Vitest leaves out
 * 21 and 23.
 * @type {Record<number, number>}
 */
const FIRST_MINOR = { 20: 19, 22: 12, 24: 0 };
const FROM = Math.max(...Object.keys(FIRST_MINOR).map(Number));

/** What is needed instead of this version; undefined where it will do. @param {string} version such as `22.3.0` */
export function neededInsteadOf(version) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if (major > FROM || minor >= (FIRST_MINOR[major] ?? Infinity)) return undefined;
  const others = Object.entries(FIRST_MINOR)
    .filter(([each]) => Number(each) !== FROM)
    .map((each) => each.join('.'));
  return `${FROM} or newer (${others.join(' and ')} work too)`;
}

export const INSTALL_NODE = 'install the LTS version from https://nodejs.org, then open a new terminal';
