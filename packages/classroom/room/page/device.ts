import type { Badge } from '../badge.ts';
import { randomSeat } from '../hosted-client.ts';
import { currentTicket } from './ticket.ts';

export interface DeviceStorage {
  load<T>(key: string, fallback: T): T;
  save(key: string, value: unknown): void;
}

/** One device is one person. All its tabs read the same seat and badge from storage, before each request. */
export class Device {
  readonly #storage: DeviceStorage;

  constructor(storage: DeviceStorage) {
    this.#storage = storage;
    storage.save('room-seat', storage.load('room-seat', randomSeat()));
  }

  get seat(): string {
    return this.#storage.load('room-seat', '');
  }

  /** The name is empty until the learner has joined. */
  get badge(): Badge {
    const load = <T>(field: string, fallback: T): T => this.#storage.load(keyOf(field), fallback);
    return { name: load('name', ''), help: load('help', false), guess: load('guess', '') };
  }

  update(changes: Partial<Pick<Badge, 'name' | 'help' | 'guess'>>): void {
    for (const [field, value] of Object.entries(changes)) this.#storage.save(keyOf(field), value);
  }
}

/** Consent to join applies to one invitation. */
function keyOf(field: string): string {
  return `room-${field}:${currentTicket()}`;
}
