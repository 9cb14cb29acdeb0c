/** Looks up a gradebook's rows by what an upload says about its owner. */
import type { Cell } from './csv-editor.ts';
import { isAccountOrId, type Columns } from './detect-columns.ts';
import { buildLookup, nameIn, type Lookup } from './match-keys.ts';
import { formOf, formsOfName, hasAccents, normalize, withoutAccents, wordsOf } from './name-forms.ts';

export type Row = readonly Cell[];

export class Roster {
  readonly #columns: Columns;
  readonly #idColumns: readonly number[];
  readonly #byId: Lookup<string, Row>;
  readonly #byName: Lookup<string, Row>;
  readonly #byPlainName: Lookup<string, Row>;
  readonly #byWord: Lookup<string, Row>;

  constructor(rows: readonly Row[], columns: Columns) {
    this.#columns = columns;
    this.#idColumns = idColumnsOf(rows, columns);
    const idsOf = (row: Row): string[] => this.#idsOf(row).map(formOf);
    this.#byId = buildLookup(rows, idsOf);
    this.#byName = buildLookup(rows, (row) => this.nameFormsOf(row));
    this.#byPlainName = buildLookup(rows, (row) => this.nameFormsOf(row).flatMap(withoutAccents));
    this.#byWord = buildLookup(rows, (row) => plainWords([this.#nameOf(row), ...idsOf(row)].join(' ')));
  }

  /** Empty if the gradebook has only IDs. */
  nameFormsOf(row: Row): string[] {
    const { name, surname } = this.#columns;
    if (this.#nameOf(row) === '') return [];
    const text = row[name]?.text ?? '';
    return formsOfName(surname === undefined ? text.split(',') : [text, row[surname]?.text ?? '']);
  }

  /** The rows that all of `text` fits: as an ID, as a whole name, or as both in either order. */
  rowsFitting(text: string): Row[] {
    const words = wordsOf(text);
    // Unlike a name, an ID keeps its punctuation: `rosa.marin` is a login, and Rosa Marin may be somebody else.
    const withId = (form: string): Row[] =>
      this.#byId([form]).filter((row) =>
        this.#idsOf(row).some((id) => formOf(id) === form && normalize(text).includes(id)),
      );
    const found = new Set([...withId(words.join(' ')), ...this.#named(words.join(' '))]);
    for (let split = 1; split < words.length; split++) {
      const [start, end] = [words.slice(0, split).join(' '), words.slice(split).join(' ')];
      for (const [id, name] of [
        [start, end],
        [end, start],
      ] as const) {
        const named = this.#named(name);
        for (const row of withId(id).filter((each) => named.includes(each))) found.add(row);
      }
    }
    return [...found];
  }

  /** Whether the row has an ID of the same kind: an email address, a student number or a login. */
  hasIdLike(row: Row, id: string): boolean {
    const own = this.#idColumns.filter((column) => column !== this.#columns.internal?.column);
    return own.some((column) => kindOfId(row[column]?.text ?? '') === kindOfId(id));
  }

  sharesWordOfName(row: Row, name: string): boolean {
    return plainWords(this.#nameOf(row)).some((word) => word.length > 1 && plainWords(name).includes(word));
  }

  /** If `text` is one word, the rows with that word among several in their names, such as Will Turner for `will`. */
  rowsWithPartOfName(text: string): Row[] {
    const [word, ...more] = plainWords(text);
    if (word === undefined || more.length > 0) return [];
    return this.#byWord([word]).filter((row) => {
      const words = plainWords(this.#nameOf(row));
      return words.length > 1 && words.includes(word);
    });
  }

  /** The rows that have the most words in common with `text`. They are only suggested, never filled. */
  closestRows(text: string): Row[] {
    const hits = Map.groupBy(
      [...new Set(plainWords(text))].flatMap((word) => this.#byWord([word])),
      (row) => row,
    );
    const most = Math.max(...hits.values().map(({ length }) => length));
    return [...hits].flatMap(([row, { length }]) => (length === most ? [row] : []));
  }

  /** Accents must agree, unless one of the two names was typed without any. */
  #named(form: string): Row[] {
    if (!hasAccents(form)) return this.#byPlainName([form]);
    const exact = this.#byName([form]);
    return exact.length > 0 ? exact : this.#byName(withoutAccents(form));
  }

  #idsOf(row: Row): string[] {
    const ids = this.#idColumns.map((column) => row[column]?.text ?? '');
    const cell = (title: string): string => row[this.#columns.titles.indexOf(title)]?.text ?? '';
    // GitHub Classroom names a repository after the assignment and the student.
    const [assignment, username] = [wordsOf(cell('assignment_name')).join('-'), cell('github_username')];
    const repositories = assignment && username ? [`${assignment}-${username}`, cell('student_repository_name')] : [];
    const all = [...ids, ...ids.map((id) => id.split('@', 1)[0]!), ...repositories];
    // Brightspace puts # before each ID.
    return all.map((id) => normalize(id).replace(/^#/, '')).filter((id) => formOf(id) !== '');
  }

  #nameOf(row: Row): string {
    const { titles, name, internal } = this.#columns;
    return isAccountOrId(titles[name] ?? '') || name === internal?.column ? '' : nameIn(row, this.#columns);
  }
}

function plainWords(text: string): string[] {
  return wordsOf(text).map((word) => withoutAccents(word)[0]);
}

function kindOfId(id: string): 'email' | 'number' | 'login' | undefined {
  if (id.includes('@')) return 'email';
  if (/^\S*\d{4}\S*$|^#?\d+$/.test(id.trim())) return 'number';
  return id.trim() === '' ? undefined : 'login';
}

/** A column with an unknown title may hold seats or partners, so it counts only for addresses or long numbers. */
function idColumnsOf(rows: readonly Row[], { identityColumns, titles, internal }: Columns): number[] {
  return identityColumns.filter((column) => {
    if (isAccountOrId(titles[column]!) || column === internal?.column) return true;
    const values = rows.map((row) => row[column]?.text.trim() ?? '').filter(Boolean);
    return new Set(values).size === values.length && values.every((value) => /^\S*(@|\d{5})\S*$/.test(value));
  });
}
