import { NO_RESPONSE, type Reply, type Request } from '../shared/protocol.ts';

/** How long a cancelled call gets to end by itself. A worker that survives keeps its compiled code. */
const CANCEL_GRACE_MS = 300;
/** A time limit is counted in ticks, so that a tab's sleep uses up only one of them, however long it lasts. */
const TICK_MS = 1000;

export class CancelledError extends Error {}

export class TimeoutError extends Error {}

class SpentError extends Error {}

export class WorkerError extends Error {
  /** The file with a syntax error, if that was the cause. */
  readonly uncompiled: string | undefined;

  constructor(message: string, uncompiled: string | undefined) {
    super(message);
    this.uncompiled = uncompiled;
  }
}

/** A function supplies a script that may still be downloading. */
type PackedScript = string | (() => Promise<string>);

const scriptUrls = new Map<PackedScript, Promise<string>>();

/** Calls a worker, one request at a time, and replaces it if it stops responding or code has changed it. */
export class WorkerClient<Api extends Record<keyof Api, (...args: never[]) => unknown>> {
  /** Receives what the current call reports before its result. */
  onProgress: ((value: unknown) => void) | undefined;
  readonly #packedScript: PackedScript;
  readonly #timeoutMs: number;
  #worker: Worker | undefined;
  #queue: Promise<unknown> = Promise.resolve();
  #calls = new AbortController();

  constructor(packedScript: PackedScript, timeoutMs: number) {
    this.#packedScript = packedScript;
    this.#timeoutMs = timeoutMs;
  }

  /** Aborted by the next `cancel`. */
  get signal(): AbortSignal {
    return this.#calls.signal;
  }

  call<K extends keyof Api>(method: K, ...args: Parameters<Api[K]>): Promise<Awaited<ReturnType<Api[K]>>> {
    const { signal } = this.#calls;
    const request = { kind: 'call', method: String(method), args } as const;
    const send = (): Promise<unknown> =>
      this.#send(request, signal).catch((error: unknown) => {
        if (error instanceof SpentError) return this.#send(request, signal);
        throw error;
      });
    const result = this.#queue
      .then(send)
      .catch((error: unknown) => {
        // A browser can suspend a worker while the page keeps running, so one timeout proves nothing.
        if (error instanceof TimeoutError && !signal.aborted) return send();
        throw error;
      })
      .finally(() => signal.throwIfAborted());
    this.#queue = result.catch(() => {});
    return result as Promise<Awaited<ReturnType<Api[K]>>>;
  }

  /** Rejects the running call and all waiting calls with a `CancelledError`. */
  cancel(): void {
    this.#calls.abort(new CancelledError());
    this.#calls = new AbortController();
  }

  async #send(request: Request, signal: AbortSignal): Promise<unknown> {
    const worker = (this.#worker ??= new Worker(await scriptUrl(this.#packedScript)));
    signal.throwIfAborted();
    let timer: number | undefined;
    let isTrusted = false;
    const reply = new Promise((resolve, reject) => {
      const stop = (error: Error): void => {
        worker.terminate();
        worker.onmessage = null;
        this.#worker = undefined;
        reject(error);
      };
      const stopAfter = (milliseconds: number): void => {
        clearTimeout(timer);
        if (milliseconds <= 0) return stop(new TimeoutError(NO_RESPONSE));
        timer = window.setTimeout(stopAfter, Math.min(milliseconds, TICK_MS), milliseconds - TICK_MS);
      };
      signal.onabort = () => {
        worker.postMessage({ kind: 'cancel' } satisfies Request);
        stopAfter(CANCEL_GRACE_MS);
      };
      worker.onerror = ({ message }) => stop(new Error(message || 'The browser could not start a Web Worker.'));
      worker.onmessage = ({ data }: MessageEvent<Reply>) => {
        if (data.kind === 'result') return resolve(data.value);
        if (data.kind === 'error') return reject(new WorkerError(data.message, data.uncompiled));
        if (data.kind === 'spent') return stop(new SpentError());
        if (signal.aborted) return;
        isTrusted ||= data.kind === 'trusted';
        if (isTrusted) clearTimeout(timer);
        else stopAfter(this.#timeoutMs);
        if (data.kind === 'progress') this.onProgress?.(data.value);
      };
      worker.postMessage(request);
    });
    return reply.finally(() => {
      clearTimeout(timer);
      signal.onabort = null;
    });
  }
}

function scriptUrl(packedScript: PackedScript): Promise<string> {
  if (!scriptUrls.has(packedScript)) {
    const script = typeof packedScript === 'string' ? unpack(packedScript) : packedScript().then(unpack);
    scriptUrls.set(packedScript, script.then(urlOfScript));
  }
  return scriptUrls.get(packedScript)!;
}

/** Decodes what the build has gzipped and encoded. */
export async function unpack(base64: string): Promise<Blob> {
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length).map((_, i) => binary.charCodeAt(i));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).blob();
}

function urlOfScript(script: Blob): string {
  return URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
}
