import { isAlias, isMap, isScalar, isSeq, parseDocument, visit, type Node } from 'yaml';
import type { Entry } from '../../../src/platform/archives/entry.ts';
import type { Submitter } from './person.ts';
import { decode } from '../../../src/platform/text/encoding.ts';

const MAX_FILE_BYTES = 16 << 20;
/** The parser needs about 100 times the size of its input, so it gets one submission at a time, up to this size. */
const MAX_RECORD_LENGTH = 1 << 20;
const RECORD_START = /^(?=["']?\w)/m;
const FIELD_START = /^(?= {2}:?\w)/m;
const BULKY_FIELD = /^ {2}:?(results|history):/;

/** Reads Gradescope's `submission_metadata.yml`, which maps folders such as `submission_123` to their submitters. */
export function submittersIn(metadata: Entry): ReadonlyMap<string, readonly Submitter[]> {
  const reader = new RecordReader();
  const submitters = new Map<string, readonly Submitter[]>();
  for (const record of decode(metadata.bytes(MAX_FILE_BYTES)).split(RECORD_START)) {
    for (const [folder, people] of reader.read(withinLimit(record))) {
      if (people.length > 0) submitters.set(folder, people);
    }
  }
  return submitters;
}

function withinLimit(record: string): string {
  if (record.length <= MAX_RECORD_LENGTH) return record;
  const fields = record.split(FIELD_START).filter((field) => !BULKY_FIELD.test(field));
  return fields.join('').slice(0, MAX_RECORD_LENGTH);
}

class RecordReader {
  /** An alias can refer to an anchor in an earlier record. */
  readonly #anchors = new Map<string, Node>();

  read(record: string): [folder: string, people: Submitter[]][] {
    // The failsafe schema keeps every scalar a string, so that the student ID 007 does not become 7.
    const { contents } = parseDocument(record, { schema: 'failsafe', uniqueKeys: false, prettyErrors: false });
    if (!isMap(contents)) return [];
    visit(contents, {
      Value: (_key, node) => {
        if (node.anchor !== undefined) this.#anchors.set(node.anchor, node);
      },
    });
    return contents.items.map(({ key, value }) => [textOf(key) ?? '', this.#submitters(value)]);
  }

  #submitters(submission: unknown): Submitter[] {
    const people = this.#field(submission, 'submitters');
    if (!isSeq(people)) return [];
    const time = textOf(this.#field(submission, 'created_at'))?.slice(0, 'YYYY-MM-DD hh:mm'.length);
    return people.items.map((person) => {
      const [name, sid, email] = ['name', 'sid', 'email'].map((key) => textOf(this.#field(person, key)));
      return { system: 'gradescope', name: name || email || sid || 'unknown', id: sid || email, time };
    });
  }

  /** Keys are usually Ruby symbols, which start with a colon. */
  #field(node: unknown, key: string): unknown {
    const map = this.#resolve(node);
    return isMap(map) ? this.#resolve(map.get(`:${key}`, true) ?? map.get(key, true)) : undefined;
  }

  #resolve(node: unknown): unknown {
    return isAlias(node) ? this.#anchors.get(node.source) : node;
  }
}

function textOf(node: unknown): string | undefined {
  return isScalar(node) && typeof node.value === 'string' ? node.value.trim() : undefined;
}
