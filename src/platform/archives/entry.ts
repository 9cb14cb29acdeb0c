/** Something in a folder or an archive. Its bytes are only read, or unpacked, on demand. */
export interface Entry {
  /** The path from the top. */
  readonly name: string;
  /** `special`: a pipe, a device or the like. */
  readonly kind: 'file' | 'folder' | 'link' | 'special';
  /** Its name is no UTF-8, and was read in code page 437. */
  readonly inCodePage: boolean;
  /** When it was changed last, `2026-01-31 23:59`, where that is known. Later is later in the alphabet. */
  readonly time?: () => string | undefined;
  /** Throws for more than `most` bytes, or answers with more of them, where that costs nothing. */
  readonly bytes: (most: number) => Uint8Array;
  /** Its first bytes, where `bytes` would unpack all of them. */
  readonly head?: () => Uint8Array;
  /** Of a checkout's package.json on disk: what else lies there, listed only when its owner is read. */
  readonly unlisted?: () => readonly Entry[];
}

/** A moment as people here read it. */
export function timeOf(moment: Date): string {
  const two = (part: number): string => String(part).padStart(2, '0');
  return `${moment.getFullYear()}-${two(moment.getMonth() + 1)}-${two(moment.getDate())} ${two(moment.getHours())}:${two(moment.getMinutes())}`;
}
