import type { Reply } from '../protocol.ts';

const NO_RESPONSE = 'Your code did not return and was stopped. Look for an infinite loop or runaway recursion.';

/** Calls a worker, one request at a time, and replaces it if it stops responding. */
export class WorkerClient<Api extends Record<keyof Api, (...args: never[]) => unknown>> {
  readonly #url: Promise<string>;
  readonly #timeoutMs: number;
  #worker: Worker | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(packedScript: string, timeoutMs: number) {
    this.#url = unpack(packedScript);
    this.#timeoutMs = timeoutMs;
  }

  call<K extends keyof Api>(method: K, ...args: Parameters<Api[K]>): Promise<Awaited<ReturnType<Api[K]>>> {
    const result = this.#queue.then(() => this.#send({ method, args }));
    this.#queue = result.catch(() => {});
    return result as Promise<Awaited<ReturnType<Api[K]>>>;
  }

  async #send(request: object): Promise<unknown> {
    const worker = (this.#worker ??= new Worker(await this.#url));
    return new Promise((resolve, reject) => {
      const stop = (message: string): void => {
        clearTimeout(timer);
        worker.terminate();
        this.#worker = undefined;
        reject(new Error(message));
      };
      let timer = setTimeout(stop, this.#timeoutMs, NO_RESPONSE);
      worker.onerror = ({ message }) => stop(message || 'The browser could not start a Web Worker.');
      worker.onmessage = ({ data }: MessageEvent<Reply>) => {
        clearTimeout(timer);
        if (data.kind === 'result') resolve(data.value);
        else if (data.kind === 'error') reject(new Error(data.message));
        else timer = setTimeout(stop, this.#timeoutMs, NO_RESPONSE);
      };
      worker.postMessage(request);
    });
  }
}

async function unpack(base64: string): Promise<string> {
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length).map((_, i) => binary.charCodeAt(i));
  const script = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).blob();
  return URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
}
