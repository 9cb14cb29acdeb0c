// @ts-check
/** What to type for npm. A new PowerShell refuses `npm`, which is a script there; every shell takes `npm.cmd`. */
export const NPM = process.platform === 'win32' ? 'npm.cmd' : 'npm';
