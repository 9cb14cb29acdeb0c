import { transformSync, type Message, type TransformFailure, type TransformOptions } from 'esbuild';

/** What esbuild makes of a text. If it does not parse, there is no code, and the complaints say why. */
export interface Transformed {
  readonly code?: string;
  readonly complaints: readonly Message[];
}

/** Throws if esbuild itself does not run, as when security software blocks it: that says nothing about the text. */
export function tryTransform(text: string, options: TransformOptions = {}): Transformed {
  try {
    const { code, warnings } = transformSync(text, { loader: 'ts', logLevel: 'silent', tsconfigRaw: {}, ...options });
    return { code, complaints: warnings };
  } catch (error) {
    const { errors } = error as Partial<TransformFailure>;
    if (errors === undefined) throw error;
    return { complaints: errors };
  }
}
