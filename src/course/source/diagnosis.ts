import { basename } from 'node:path';
import { CONFLICT } from '../../platform/fs/merge-conflicts.js';

type Problem =
  | { readonly kind: 'not-a-file' | 'corrupted' | 'rich-text' | 'merge-conflict' | 'utf-16' }
  | { readonly kind: 'mixed-encoding' | 'invalid-utf-8' | 'invisible-character'; readonly line: number }
  | { readonly kind: 'syntax-error' | 'unsupported-syntax'; readonly line: number; readonly detail: string }
  /** `resetStep` is set if resetting that step restores the file. */
  | { readonly kind: 'missing'; readonly resetStep?: number }
  | { readonly kind: 'renamed' | 'moved'; readonly found: string }
  | { readonly kind: 'missing-export'; readonly name: string }
  | { readonly kind: 'broken-import'; readonly cause: Diagnosis }
  | { readonly kind: 'misnamed-import'; readonly imported: string; readonly found: string }
  | { readonly kind: 'outside-import'; readonly imported: string; readonly folder: string }
  | { readonly kind: 'invalid-json-import'; readonly detail: string };

/** Why a file cannot be loaded. */
export type Diagnosis = Problem & {
  readonly file: string;
  readonly line?: number;
  /** Set for files that are not step code, because the advice differs. */
  readonly role?: 'test' | 'slides';
};

/** Follows a broken import to the file that needs fixing. */
export function rootCause(diagnosis: Diagnosis): Diagnosis {
  return diagnosis.kind === 'broken-import' ? rootCause(diagnosis.cause) : diagnosis;
}

export const DAMAGED =
  "is corrupted, possibly by a power failure: restore it from your editor's history, or run node rumor reset";

const UTF16 = {
  step: 'is encoded as UTF-16 and cannot be run: save it as UTF-8 (node rumor update converts files in steps/)',
  test: 'is encoded as UTF-16 and cannot be run: save it as UTF-8',
  slides: 'is encoded as UTF-16: save it as UTF-8',
};

/** One sentence without a final period. `name` is how the user knows the file. */
export function describeDiagnosis(diagnosis: Diagnosis, name: string): string {
  const { line, role } = diagnosis;
  switch (diagnosis.kind) {
    case 'not-a-file':
      return `${name} is not a regular file`;
    case 'utf-16':
      return `${name} ${UTF16[role ?? 'step']}`;
    case 'corrupted':
      return `${name} ${DAMAGED}`;
    case 'rich-text':
      return `${name} is saved as rich text (RTF): save it as plain text`;
    case 'merge-conflict':
      return `${name} ${CONFLICT}${line === undefined ? '' : `, starting at line ${line}`}`;
    case 'mixed-encoding':
      return `${name} has UTF-16 text on line ${line}, probably from >> in PowerShell: delete and retype it`;
    case 'invalid-utf-8':
      if (role === 'slides') return `${name}, line ${line}: invalid UTF-8; retype the line and save as UTF-8`;
      return `${name} has invalid UTF-8 on line ${line}: save the file as UTF-8`;
    case 'invisible-character':
      return `${name} has an invisible character on line ${line}, probably pasted from a chat: retype the line`;
    case 'syntax-error':
      if (role === 'slides') return `${name}, line ${line}: ${diagnosis.detail}`;
      return `${name}:${line} has a syntax error: ${diagnosis.detail}`;
    case 'unsupported-syntax':
      return `${name} uses ${diagnosis.detail} on line ${line}, which Node does not support`;
    case 'missing':
      if (diagnosis.resetStep === undefined) return `${name} is missing`;
      return `${name} is missing: run node rumor reset ${diagnosis.resetStep} to restore it`;
    case 'renamed':
      return `${name} is missing, but ${diagnosis.found} exists: rename it`;
    case 'moved':
      return `${name} is missing, but ${diagnosis.found} exists: move it back`;
    case 'missing-export':
      return (
        `${name} does not export ${diagnosis.name} at runtime: ` +
        `if it is a type, import it as "type ${diagnosis.name}"`
      );
    case 'broken-import':
      return `${name} imports ${basename(diagnosis.cause.file)}, ${describeDiagnosis(diagnosis.cause, 'which')}`;
    case 'misnamed-import':
      return `${name} imports ${diagnosis.imported}, but the file is named ${diagnosis.found}`;
    case 'outside-import':
      return `${name} imports ${diagnosis.imported}, which is outside ${diagnosis.folder}/: move it inside`;
    case 'invalid-json-import':
      return `${name} imports ${diagnosis.detail}`;
  }
}
