/**
 * Checks a typed code with the room, for watch mode and for browsers. Only hashes are sent, so the secret never travels
 * in plain HTTP.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

export const JOIN_PATH = '/join';
/** The path of a link that has a ticket, and so needs no code. */
export const BROWSER_LINK = /\/(workshop)?\?[\w-]+/;
const MAX_WORDS = 60;
/** A generated secret may be typed as three words. */
const MAX_WORDS_PER_SECRET = 3;
const ADDRESS = /(?:https?:\/\/)?\b\d{1,3}(?:\.\d{1,3}){3}(?::\d{1,5})?/gi;
const PUNCTUATION_AROUND = /^[^\p{L}\p{N}]+|[^\p{L}\p{N}]+$/gu;

/** The room's answer to a correct code. */
export interface Admission {
  /** What a browser sends instead of the secret. */
  readonly ticket: string;
  /** The exact secret, encrypted with its loose spelling. */
  readonly secret: string;
  /** Which of the hashes was right. */
  readonly index: number;
  readonly hasEdition: boolean;
}

/** Ignores what is lost in copying from a slide: letter case, hyphens, spaces and quotes. */
export function looseSpelling(secret: string): string {
  return secret
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s\p{Pd}\p{Cf}\p{Quotation_Mark}`]/gu, '');
}

/** The loose spellings of everything in the text that could be the secret. */
export function candidatesIn(text: string): string[] {
  const words = [text.replace(ADDRESS, ' '), text].map((each) => each.trim().split(/\s+/).slice(0, MAX_WORDS));
  const phrases = words.flatMap((all) =>
    all.flatMap((_, start) => [
      ...Array.from({ length: MAX_WORDS_PER_SECRET }, (_each, i) => all.slice(start, start + i + 1).join(' ')),
      all.slice(start).join(' '),
    ]),
  );
  const spellings = phrases.flatMap((phrase) => [phrase, phrase.replace(PUNCTUATION_AROUND, '')]).map(looseSpelling);
  return [...new Set(spellings)].filter((spelling) => spelling !== '');
}

export function proofOf(spelling: string): string {
  return bytesToHex(sha256(utf8ToBytes(`rumor has it: join ${spelling}`))).slice(0, 32);
}

export function joinRequest(candidates: readonly string[]): string {
  return JSON.stringify({ proofs: candidates.map(proofOf) });
}
