import { EventEmitter } from 'node:events';
import { PassThrough } from 'node:stream';
import type { Host, Input, Io, Output } from '../../../src/terminal/io.ts';
import { BURST_MS } from '../../../src/terminal/keys.ts';

/** A terminal of 80 by 24 that keeps what is written. */
export class FakeOutput extends EventEmitter implements Output {
  isTTY = true;
  columns = 80;
  rows = 24;
  writableNeedDrain = false;
  text = '';

  getColorDepth(): number {
    return 24;
  }

  write(text: string): boolean {
    this.text += text;
    return true;
  }
}

/** A process that notes how it was killed. */
export class FakeHost extends EventEmitter implements Host {
  readonly pid = 1;
  readonly killed: string[] = [];

  kill(_pid: number, signal: string): void {
    this.killed.push(signal);
  }

  exit(code: number): void {
    this.killed.push(`exit ${code}`);
  }
}

/** Windows, which has no such signal. */
export class FakeWindows extends FakeHost {
  override kill(_pid: number, signal: string): void {
    throw Object.assign(new Error(`kill ENOSYS ${signal}`), { code: 'ENOSYS' });
  }
}

/** A keyboard: `write` the characters that a terminal sends. */
export class FakeInput extends PassThrough {
  readonly isTTY = true;
  isRaw = false;

  setRawMode(raw: boolean): void {
    this.isRaw = raw;
  }
}

/** A world without clocks: what is put off waits in `waiting`, the soonest first. */
export class FakeWorld {
  readonly stdin = new FakeInput();
  readonly stdout = new FakeOutput();
  readonly host = new FakeHost();
  readonly said: string[] = [];
  readonly waiting: { readonly callback: () => void; readonly milliseconds: number }[] = [];
  time = 0;
  env: Record<string, string> = { LANG: 'C.UTF-8' };

  get io(): Io {
    return {
      stdin: this.stdin as Input,
      stdout: this.stdout,
      env: this.env,
      platform: 'linux',
      host: this.host,
      later: (callback, milliseconds) => {
        const entry = { callback, milliseconds };
        this.waiting.push(entry);
        return () => {
          const at = this.waiting.indexOf(entry);
          if (at !== -1) this.waiting.splice(at, 1);
        };
      },
      now: () => this.time,
      writeNow: (text) => this.said.push(text),
    };
  }

  /** Sends a key, and fires only the timer that ends its burst, so that the key acts while the clock stands still. */
  async press(key: string): Promise<void> {
    const earlier = new Set(this.waiting);
    this.stdin.write(key);
    await new Promise(setImmediate);
    for (const entry of this.waiting.filter((each) => !earlier.has(each) && each.milliseconds === BURST_MS)) {
      this.waiting.splice(this.waiting.indexOf(entry), 1);
      entry.callback();
    }
  }

  /** Lets the time pass until the next thing that was put off, and says how long that was. */
  pass(): number {
    const next = this.waiting.shift();
    this.time += next?.milliseconds ?? 0;
    next?.callback();
    return next?.milliseconds ?? 0;
  }
}
