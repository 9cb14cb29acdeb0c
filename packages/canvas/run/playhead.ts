/** Where a film is being shown. Position 3 is the end of round 3; 3.5 is half-way through round 4. */
export interface Playhead {
  readonly position: number;
  readonly playing: boolean;
}

/** The next settled moment after `position`, or before it. */
export function stepFrom(position: number, direction: 1 | -1): number {
  return direction === 1 ? Math.floor(position + 1e-9) + 1 : Math.max(0, Math.ceil(position - 1e-9) - 1);
}
