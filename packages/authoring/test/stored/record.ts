/** Keeps what a release stores, unless an earlier one stored the same kind of thing. See test/stored/README.md. */
import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { unzipSync, zipSync } from 'fflate';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { archivePath, commitsOf, storedFiles, type Files, type Kind } from '../../../../test/stored/archives.ts';
import { FIRST_STEP, SECOND_STEP, THIRD_STEP } from '../../../../test/stored/work.ts';
import { recordBrowser } from './browser-edition.ts';
import { recordBrowserFindings, recordFindings } from './findings.ts';
import { ReleaseCopy } from './release-copy.ts';
import { shapeOf } from './shape.ts';
import { recordCourse, recordFolder, recordReport, recordRoom, recordSubmission } from './terminal-edition.ts';

const copy = new ReleaseCopy(resolve(process.argv[2]!));
const commit = execFileSync('git', ['rev-parse', '--short=8', 'HEAD'], { cwd: copy.root, encoding: 'utf8' }).trim();

/** A zip that the release wrote is kept byte for byte. */
function keep(kind: Kind, result: Files | Uint8Array): void {
  const zip = result instanceof Uint8Array ? result : zipSync(result, { level: 9, mtime: '2000-01-01' });
  const files = unzipSync(zip);
  if (Object.keys(files).length === 0) return;
  const same = commitsOf(kind).find((each) => shapeOf(storedFiles(kind, each)) === shapeOf(files));
  if (same === undefined) replaceFile(archivePath(kind, commit), zip);
  console.log(`${commit} ${kind}: ${same === undefined ? 'kept' : `like ${same}`}`);
}

for (const step of [FIRST_STEP, SECOND_STEP, THIRD_STEP]) copy.answer(step, '');
const { files, download } = await recordBrowser(copy);
keep('browser', files);
keep('download', download);
keep('folder', await recordFolder(copy));
keep('submission', recordSubmission(copy));
keep('report', recordReport(copy));
keep('room', await recordRoom(copy));
keep('browser-findings', await recordBrowserFindings(copy));
keep('findings', await recordFindings(copy));
keep('course', recordCourse(copy));
