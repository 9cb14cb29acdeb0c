/**
 * Ends a test run that hangs, and says where. Vitest's own limits cannot interrupt a synchronous call, a top-level
 * await or a global setup, and they do not show which processes the test was waiting for.
 */
import { appendFileSync } from 'node:fs';
import type { Reporter, TestCase, TestModule, Vitest } from 'vitest/node';
import { descendantsOf, killDescendants } from './processes.ts';

/** Ticks are counted so that a suspended laptop adds only one. */
const TICK_MS = 1000;
/** Set RUMOR_HANG_SECONDS to try this reporter without the wait. */
const CHOSEN_LIMIT = Number(process.env.RUMOR_HANG_SECONDS) || undefined;
const SETUP_SECONDS = 300;
/** A test that Vitest can time out fails by itself first, and the run continues. */
const GRACE_SECONDS = 20;
/** A wait gives up after three minutes, so its processes are listed at least once before that. */
const WARNING_SECONDS = 170;

export default class HangReporter implements Reporter {
  /** The seconds since each running file last finished a test. */
  readonly #quietFiles = new Map<TestModule, number>();
  #secondsWithoutFile = 0;
  #timer: NodeJS.Timeout | undefined;
  #isDebugged = false;

  onInit({ config }: Vitest): void {
    this.#isDebugged = config.inspector.enabled === true;
  }

  onTestRunStart(): void {
    this.#secondsWithoutFile = 0;
    // The timer also keeps Node from exiting with code 0 in the middle of a run.
    if (!this.#isDebugged) this.#timer = setInterval(() => this.#tick(), TICK_MS);
  }

  onTestModuleQueued(file: TestModule): void {
    this.#noteProgress(file);
  }

  onTestModuleCollected(file: TestModule): void {
    this.#noteIfRunning(file);
  }

  onTestCaseResult({ module }: TestCase): void {
    this.#noteIfRunning(module);
  }

  onTestModuleEnd(file: TestModule): void {
    this.#forget(file);
  }

  onTestRunEnd(): void {
    clearInterval(this.#timer);
    this.#quietFiles.clear();
  }

  /** Vitest may deliver a file's last results after its end. */
  #noteIfRunning(file: TestModule): void {
    if ([...this.#quietFiles.keys()].some(({ id }) => id === file.id)) this.#noteProgress(file);
  }

  #noteProgress(file: TestModule): void {
    this.#forget(file);
    this.#quietFiles.set(file, 0);
    this.#secondsWithoutFile = 0;
  }

  /** Vitest replaces a file's object once it has collected the tests. */
  #forget({ id }: TestModule): void {
    for (const known of this.#quietFiles.keys()) if (known.id === id) this.#quietFiles.delete(known);
  }

  #tick(): void {
    if (this.#quietFiles.size === 0) this.#check(++this.#secondsWithoutFile, SETUP_SECONDS, () => 'the global setup');
    for (const [file, seconds] of this.#quietFiles) {
      this.#quietFiles.set(file, seconds + 1);
      this.#check(seconds + 1, file.project.config.testTimeout / 1000 + GRACE_SECONDS, () => placeIn(file));
    }
  }

  #check(seconds: number, limit: number, describePlace: () => string): void {
    const isHang = seconds >= (CHOSEN_LIMIT ?? limit);
    if (!isHang && seconds % WARNING_SECONDS !== 0) return;
    const heading = `${isHang ? 'Hang' : 'Still running'} after ${seconds} s: ${describePlace()}`;
    console.error([heading, ...descendantsOf(process.pid).map(({ row }) => `  ${row}`)].join('\n'));
    if (!isHang) return;
    // The run ends without a report, and CI may show only the last lines of its output.
    if (process.env.RUMOR_HANG_LOG !== undefined) appendFileSync(process.env.RUMOR_HANG_LOG, `${heading}\n`);
    killDescendants(process.pid);
    process.exit(1);
  }
}

/** A worker that blocks may not have sent its last results, so the culprit can be a later test. */
function placeIn(file: TestModule): string {
  const tests = [...file.children.allTests()];
  if (tests.length === 0) return `${file.relativeModuleId}, while it was loading`;
  const pending = tests.find((test) => test.result().state === 'pending');
  if (pending === undefined) return `${file.relativeModuleId}, after its last test`;
  return `${file.relativeModuleId}, in "${pending.fullName}" or just after it`;
}
