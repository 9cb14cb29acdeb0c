/** Keeps a learner who has joined a class in it, by running `room` in the background. */
import type { ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import * as v from 'valibot';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { removeFile } from '../../../src/platform/fs/remove.js';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { startInBackground } from '../../../src/platform/process/background-command.ts';
import { readRoomLink } from './help-request.ts';
import { readJson, type Shape } from '../../../src/platform/schema.ts';

const FILE = '.workshop/joined.json';
const VERSION = 1;
/** Consent is for one class, so it ends after this long. */
const LIFETIME_MS = 12 * 3_600_000;
const CHECK_INTERVAL_MS = 1_000;
const RESTART_AFTER_MS = 10_000;

const Joined = v.object({
  version: v.literal(VERSION),
  joinedAt: v.number(),
  /** The absolute path of the code that joined. */
  code: v.string(),
  address: v.string(),
  secret: v.string(),
  name: v.string(),
});
export type Membership = Pick<Shape<typeof Joined>, 'address' | 'secret' | 'name'>;

export class MembershipKeeper {
  readonly #root: string;
  readonly #code: string;
  readonly #startProcess: typeof startInBackground;
  #child: ChildProcess | undefined;
  #startedAt = -Infinity;

  constructor(root: string, code: string, startProcess = startInBackground) {
    this.#startProcess = startProcess;
    this.#root = root;
    this.#code = code;
  }

  /** Read afresh, because another watch mode may have joined or left. */
  get membership(): Membership | undefined {
    const saved = readJson(Joined, readIfThere(join(this.#root, FILE)));
    if (saved?.code !== this.#code || Date.now() - saved.joinedAt >= LIFETIME_MS) return undefined;
    return { address: saved.address, secret: saved.secret, name: saved.name };
  }

  start(): void {
    setInterval(() => this.#check(), CHECK_INTERVAL_MS).unref();
  }

  /** Throws if the folder cannot be written to. */
  join(membership: Membership): void {
    const saved = { ...membership, version: VERSION, code: this.#code, joinedAt: Date.now() };
    replaceFile(join(this.#root, FILE), JSON.stringify(saved));
    this.#stop();
    this.#startedAt = -Infinity;
  }

  leave(): void {
    removeFile(join(this.#root, FILE));
    this.#stop();
  }

  #check(): void {
    const { membership } = this;
    const link = readRoomLink(this.#root, this.#code);
    // Another terminal may already have this folder in the room.
    if (membership === undefined || (link !== undefined && link.pid !== this.#child?.pid)) return this.#stop();
    if (this.#child !== undefined || Date.now() - this.#startedAt < RESTART_AFTER_MS) return;
    const { address, secret, name } = membership;
    const child = this.#startProcess(['room', address, secret, `--name=${name}`, `--code=${this.#code}`], 'ignore');
    child.once('exit', () => {
      if (this.#child === child) this.#child = undefined;
    });
    this.#child = child;
    this.#startedAt = Date.now();
  }

  #stop(): void {
    if (this.#child?.connected === true) this.#child.disconnect();
    this.#child = undefined;
  }
}
