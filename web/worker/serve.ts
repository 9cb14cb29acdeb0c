import type { Reply, Request } from '../protocol.ts';

/** Answers calls from the page's WorkerClient. `onCancel` may end the current call early. */
export function serve<Api extends Record<keyof Api, (...args: never[]) => unknown>>(
  api: Api,
  onCancel?: () => void,
): void {
  addEventListener('message', async ({ data }: MessageEvent<Request>) => {
    if (data.kind === 'cancel') return onCancel?.();
    try {
      const value = await api[data.method as keyof Api](...(data.args as never[]));
      postMessage({ kind: 'result', value } satisfies Reply);
    } catch (error) {
      postMessage({ kind: 'error', message: error instanceof Error ? error.message : String(error) } satisfies Reply);
    }
  });
}

export function reportProgress(value: unknown): void {
  postMessage({ kind: 'progress', value } satisfies Reply);
}
