/** What a phone tells the room, and what its page shows after each answer. */
import { NO_SEAT, type SeatAnswer, type SeatRequest } from '../hosted-client.ts';
import type { Badge } from '../badge.ts';

/** The part of a `Device` that needs no browser. */
interface StoredSeat {
  readonly seat: string;
  readonly badge: Badge;
  update(changes: { help: boolean }): void;
}

export class PhoneState {
  isAdmitted = false;
  /** The line about the connection. */
  status = '';
  #hasEdition = false;
  readonly #device: StoredSeat;

  constructor(device: StoredSeat) {
    this.#device = device;
  }

  /** The stored name says whether the learner has joined. Another tab may have changed it. */
  get hasJoined(): boolean {
    return this.isAdmitted && this.#device.badge.name !== '';
  }

  get asksForName(): boolean {
    return this.isAdmitted && !this.hasJoined;
  }

  get offersEdition(): boolean {
    return this.asksForName && this.#hasEdition;
  }

  request(): SeatRequest {
    const { seat, badge } = this.#device;
    return badge.name === '' ? NO_SEAT : { seat, badge, isPhone: true };
  }

  receive(answer: SeatAnswer): void {
    if (answer === 'unreachable') {
      this.status = 'The room is not responding. Reconnecting …';
      return;
    }
    this.isAdmitted = answer !== 'refused';
    if (answer === 'refused') return;
    this.#hasEdition ||= answer.hasEdition === true;
    if (!this.hasJoined) return;
    const { name, help } = this.#device.badge;
    this.status = answer.others < 1 ? 'Joining …' : `You are in the class as ${name}.`;
    if (help && answer.isHelpCleared) this.#device.update({ help: false });
  }
}
