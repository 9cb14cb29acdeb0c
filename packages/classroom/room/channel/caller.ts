import { bytesToHex, utf8ToBytes } from '@noble/ciphers/utils.js';
import {
  decrypt,
  encrypt,
  keyFor,
  nonceOf,
  OTHER_PROTOCOL,
  pathOf,
  PROTOCOL,
  REFUSED,
  STALE,
  type Service,
} from './messages.ts';

const TIMEOUT_MS = 5_000;
/** The first attempt may only learn the epoch, which can change once more before the second arrives. */
const MAX_ATTEMPTS = 3;

/** A server that names no protocol counts as an older room. */
export type CallFailure = 'refused' | 'unreachable' | 'older room' | 'newer room';

/** The client's end of a service, in a browser or in Node. */
export class Caller {
  readonly #url: string;
  readonly #credentials: readonly { readonly text: string; readonly key: Uint8Array }[];
  #epoch = '';
  #accepted: string | undefined;

  /**
   * @param origin empty for the origin of the page
   * @param credentials several if it is unclear which is right, as with a typed code
   */
  constructor(origin: string, service: Service, ...credentials: string[]) {
    this.#url = origin + pathOf(service);
    this.#credentials = credentials.map((text) => ({ text, key: keyFor(service, text) }));
  }

  /** The credential that the room has last answered. */
  get accepted(): string | undefined {
    return this.#accepted;
  }

  /** Never rejects. */
  async call<T extends object>(
    request: object,
    signal: AbortSignal = AbortSignal.timeout(TIMEOUT_MS),
  ): Promise<T | CallFailure> {
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      const answer = await this.#send(request, signal).catch(() => 'unreachable' as const);
      if (answer !== 'new epoch') return answer as T | CallFailure;
    }
    return 'unreachable';
  }

  async #send(request: object, signal: AbortSignal): Promise<object | CallFailure | 'new epoch'> {
    const epoch = this.#epoch;
    const sent = this.#credentials.map((each) => ({ ...each, bytes: encrypt(each.key, utf8ToBytes(epoch), request) }));
    const body = [epoch, ...sent.map(({ bytes }) => bytesToHex(bytes))].join('\n');
    const response = await fetch(this.#url, { method: 'POST', body, signal });
    if (response.status === STALE) {
      this.#epoch = await response.text();
      // A browser may repeat a request whose reply was lost. The room has already carried that one out.
      return this.#epoch === epoch ? 'unreachable' : 'new epoch';
    }
    if (response.status === OTHER_PROTOCOL)
      return Number(await response.text()) > PROTOCOL ? 'newer room' : 'older room';
    const encrypted = new Uint8Array(await response.arrayBuffer());
    if (response.status === REFUSED) return 'refused';
    for (const { text, key, bytes } of sent) {
      const reply = decrypt(key, nonceOf(bytes), encrypted);
      if (reply === undefined) continue;
      this.#accepted = text;
      return reply;
    }
    return 'unreachable';
  }
}

/** Repeats a call, with a pause after each answer, until the returned function is called. */
export function poll<T>(call: () => Promise<T>, pauseMs: number, onAnswer: (answer: T) => void): () => void {
  let isStopped = false;
  async function repeat(): Promise<void> {
    if (isStopped) return;
    const answer = await call();
    if (isStopped) return;
    setTimeout(() => void repeat(), pauseMs);
    onAnswer(answer);
  }
  void repeat();
  return () => {
    isStopped = true;
  };
}
