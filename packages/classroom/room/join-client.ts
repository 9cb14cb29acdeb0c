/** Reads the code that a learner types, and derives the ticket from it, in watch mode and in browsers. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

export const EDITION_PATH = '/workshop';
export const PROJECTOR_PATH = '/wall';
/** 64 bits, so that guessing a ticket is no easier than guessing a generated code. */
const TICKET_LENGTH = 16;
const LINK_WITH_TICKET = new RegExp(`#([\\da-f]{${TICKET_LENGTH}})\\b`);
const MAX_WORDS = 60;
/** A generated secret may be typed as three words. */
const MAX_WORDS_PER_SECRET = 3;
const ADDRESS = /(?:https?:\/\/)?\b\d{1,3}(?:\.\d{1,3}){3}(?::\d{1,5})?/gi;
const PUNCTUATION_AROUND = /^[^\p{L}\p{N}]+|[^\p{L}\p{N}]+$/gu;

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

/** The credential of phones and browsers. It does not reveal the secret, which the laptops' traffic needs. */
export function ticketFor(secret: string): string {
  return bytesToHex(sha256(utf8ToBytes(`rumor has it: ticket ${looseSpelling(secret)}`))).slice(0, TICKET_LENGTH);
}

/** The ticket of a link for phones and browsers. */
export function ticketIn(text: string): string | undefined {
  return LINK_WITH_TICKET.exec(text)?.[1];
}
