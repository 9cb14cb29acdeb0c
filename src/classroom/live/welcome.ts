/** What a phone is told when it comes in. */
export interface Welcome {
  readonly id: number;
  readonly life: number;
  readonly knobs: object;
  /** So many bytes of a message fit into one datagram. */
  readonly room: number;
}
