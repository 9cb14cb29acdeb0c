/** Finds a row's name or ID as whole words within an upload's name, as in `Lee, Ann(alee)`. */
import { COUNTER, GENERIC_WORDS } from '../submissions/group-by-name.ts';
import type { Cell } from './csv-editor.ts';
import type { Columns } from './detect-columns.ts';
import { isWeakPhrase, phrasesIn, phrasesOfRow, wordsOf } from './match-keys.ts';

type Row = readonly Cell[];

export interface PhraseMatch {
  readonly matches: readonly Row[];
  /** A row that was not matched, because the rest of the name may be somebody else's. */
  readonly doubtful?: Row | undefined;
}

/** `uploads` has the names of all uploads. A word that most of them share, such as the assignment's, is nobody's. */
export function phraseMatcher(
  rows: readonly Row[],
  columns: Columns,
  uploads: readonly string[],
): (name: string) => PhraseMatch {
  const rowsByPhrase = Map.groupBy(
    rows.flatMap((row) => [...new Set(phrasesOfRow(row, columns))].map((phrase) => ({ row, phrase }))),
    ({ phrase }) => phrase,
  );
  const uses = Map.groupBy(
    uploads.flatMap((name) => [...new Set(wordsOf(name))]),
    (word) => word,
  );
  const isNeutral = (word: string): boolean =>
    GENERIC_WORDS.has(word) || COUNTER.test(word) || (uses.get(word)?.length ?? 0) > Math.max(1, uploads.length / 2);

  return (name) => {
    const found = [...new Set(phrasesIn(name))].flatMap((phrase) => {
      const having = rowsByPhrase.get(phrase) ?? [];
      // A phrase that every row has identifies nobody.
      return rows.length === 1 || having.length < rows.length ? having : [];
    });
    const candidates = [...Map.groupBy(found, ({ row }) => row)].map(([row, hits]) => ({
      row,
      words: new Set(hits.flatMap(({ phrase }) => phrase.split(' '))),
      isWeak: hits.every(({ phrase }) => isWeakPhrase(phrase, row, columns)),
    }));
    // A namesake explains less of `Lee, Ann(alee2)` than the row with that name and that login.
    const best = candidates.filter(
      ({ words }) => !candidates.some((other) => other.words.size > words.size && words.isSubsetOf(other.words)),
    );
    const [only] = best;
    const isDoubtful =
      best.length === 1 && only!.isWeak && wordsOf(name).some((word) => !only!.words.has(word) && !isNeutral(word));
    return isDoubtful ? { matches: [], doubtful: only!.row } : { matches: best.map(({ row }) => row) };
  };
}
