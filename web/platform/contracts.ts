/**
 * Checks that each adapter has the types of the module that it replaces (see `ADAPTERS` in web/build/bundle.ts). The
 * build checks the other half: that every name which the page imports exists in its adapter.
 */
import type * as LoadIsolated from '../../src/course/challenge/load-isolated.ts';
import type * as CodeFolder from '../../src/course/source/code-folder.ts';
import type * as LoadCode from '../../src/course/source/load-code.ts';
import type * as MisplacedFiles from '../../src/course/source/misplaced-files.ts';
import type * as ReadJson from '../../src/course/source/read-json.ts';
import type * as Folder from '../../src/grade/archives/folder.ts';
import type * as CpuLimit from '../../src/host/watchdog/cpu-limit.ts';
import type * as Watch from '../../src/host/watchdog/watch.ts';
import type * as ReplaceFile from '../../src/platform/fs/replace-file.ts';
import type * as Root from '../../src/platform/fs/root.ts';
import type * as Heartbeat from '../../src/runner/tests/heartbeat.ts';
import * as files from './files.ts';
import * as heartbeat from './heartbeat.ts';
import * as loadCode from './load-code.ts';
import * as loopLimit from './loop-limit.ts';
import * as uploads from './upload-fs-shim.ts';

files satisfies Partial<typeof Root & typeof ReplaceFile & typeof MisplacedFiles & typeof ReadJson>;
heartbeat satisfies Partial<typeof Heartbeat>;
loadCode satisfies Partial<typeof LoadCode & typeof LoadIsolated & typeof CodeFolder>;
loopLimit satisfies Partial<typeof CpuLimit & typeof Watch>;
uploads satisfies Partial<typeof Folder>;
