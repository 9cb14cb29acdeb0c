// @ts-check
/** The npm command to suggest. PowerShell's default policy blocks the `npm` script; `npm.cmd` works in every shell. */
export const NPM = process.platform === 'win32' ? 'npm.cmd' : 'npm';
