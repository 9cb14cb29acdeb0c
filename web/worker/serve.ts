import type { Reply } from '../protocol.ts';

/** Answers calls from the page's WorkerClient. */
export function serve<Api extends Record<keyof Api, (...args: never[]) => unknown>>(api: Api): void {
  addEventListener('message', async ({ data }: MessageEvent<{ method: keyof Api; args: never[] }>) => {
    try {
      postMessage({ kind: 'result', value: await api[data.method](...data.args) } satisfies Reply);
    } catch (error) {
      postMessage({ kind: 'error', message: error instanceof Error ? error.message : String(error) } satisfies Reply);
    }
  });
}
