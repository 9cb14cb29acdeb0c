import type { Reply, Request } from '../shared/protocol.ts';

/** The page asks the language service for the line, so the reply names the file. */
export class CompileError extends Error {
  readonly path: string;

  constructor(path: string, cause: unknown) {
    super(`${path} does not compile. ${String(cause)}`);
    this.path = path;
  }
}

interface ServeOptions<Api> {
  /** May end the current call early. */
  readonly onCancel?: () => void;
  /** Whether this worker must leave the call to a new one. */
  readonly isSpent?: (method: keyof Api) => boolean;
}

/** Answers calls from the page's WorkerClient. */
export function serve<Api extends Record<keyof Api, (...args: never[]) => unknown>>(
  api: Api,
  { onCancel, isSpent }: ServeOptions<Api> = {},
): void {
  addEventListener('message', async ({ data }: MessageEvent<Request>) => {
    if (data.kind === 'cancel') return onCancel?.();
    if (isSpent?.(data.method as keyof Api) === true) return postMessage({ kind: 'spent' } satisfies Reply);
    // The page's time limit starts now, so that a slow start of the worker does not count.
    reportHeartbeat();
    try {
      const value = await api[data.method as keyof Api](...(data.args as never[]));
      postMessage({ kind: 'result', value } satisfies Reply);
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      const uncompiled = error instanceof CompileError ? error.path : undefined;
      postMessage({ kind: 'error', message, uncompiled } satisfies Reply);
    }
  });
}

export function reportHeartbeat(): void {
  postMessage({ kind: 'heartbeat' } satisfies Reply);
}

export function reportTrusted(): void {
  postMessage({ kind: 'trusted' } satisfies Reply);
}

export function reportProgress(value: unknown): void {
  postMessage({ kind: 'progress', value } satisfies Reply);
}
