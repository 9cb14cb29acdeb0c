// Prints the end of a CI run: the slowest test files, each failure, and the closing line that CI reads.
// Arguments: a folder with a file for each check that has not passed, and the folder with Vitest's reports.
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';

const SLOWEST_FILES = 15;

const [failedFolder = '', folder = ''] = process.argv.slice(2);
const failedChecks = readdirSync(failedFolder);
const reports = readdirSync(folder).flatMap(readReport);
const files = reports.flatMap((report) => report.testResults);

if (files.length > 0) console.log('\nSeconds  Slowest test files');
const durations = files.map(({ name, startTime, endTime }) => ({ name, seconds: (endTime - startTime) / 1000 }));
for (const { name, seconds } of durations.sort((a, b) => b.seconds - a.seconds).slice(0, SLOWEST_FILES)) {
  console.log(`${seconds.toFixed(0).padStart(7)}  ${relative('.', name)}`);
}

console.log();
for (const name of failedChecks) console.log(`failed: ${name}`);
for (const file of files) {
  const failures = file.assertionResults.filter((test) => test.status === 'failed');
  if (file.status === 'failed' && failures.length === 0) console.log(`failed: ${file.name}: ${firstLine(file.message)}`);
  for (const test of failures) console.log(`failed: ${file.name}: ${test.fullName}: ${firstLine(test.failureMessages[0])}`);
}

// A check that fails without a failing test must not end in "0 failed".
const failed = Math.max(total('numFailedTests'), failedChecks.length);
const skipped = total('numPendingTests') + total('numTodoTests');
console.log(`${total('numPassedTests')} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`);
process.exitCode = failed > 0 ? 1 : 0;

/** @param {string} name */
function readReport(name) {
  try {
    return [JSON.parse(readFileSync(join(folder, name), 'utf8'))];
  } catch {
    failedChecks.push(`${name} is unreadable`);
    return [];
  }
}

/** @param {string} field */
function total(field) {
  return reports.reduce((sum, report) => sum + report[field], 0);
}

/** @param {string | undefined} text */
function firstLine(text) {
  return (text ?? '').trim().split('\n')[0] ?? '';
}
