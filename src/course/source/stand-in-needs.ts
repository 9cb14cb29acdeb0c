import { withoutComments } from '../content/without-comments.ts';

const IMPORT = /^import \{([^}]+)\} from ('[^']+');/gm;
/** A name with no dot before it: `push(…)` and `...push(…)`, but not `list.push(…)`. */
const NO_PROPERTY = /(?<![\w$]|[^.]\.)[\w$]+/g;
const STRING = /'[^'\n]*'|"[^"\n]*"/g;

/** The reference's lines for the open gaps use what was given around them, and the learner may have changed that. */
export interface StandInNeeds {
  /** The imports that are gone. "Organise imports" removes all that a half-written file does not use yet. */
  readonly imports: readonly string[];
  /** Something else was renamed or deleted, so those lines cannot run. */
  readonly isNameLost: boolean;
}

/** What the lines in `standIns`, for the functions `open`, miss in the file `mine`, which began as `starter`. */
export function standInNeeds(standIns: string, open: readonly string[], mine: string, starter: string): StandInNeeds {
  const needed = wordsIn(standIns);
  const free = wordsIn(mine, NO_PROPERTY);
  const imports = [...starter.matchAll(IMPORT)].flatMap(([, names = '', from]) => {
    const lost = names.split(',').map((name) => name.trim()).filter((name) => needed.has(name) && !free.has(name));
    return lost.length === 0 ? [] : [`import { ${lost.join(', ')} } from ${from};`];
  });
  const imported = wordsIn(starter.match(/(?<=^import .*)\{.*\}/gm)?.join('\n') ?? '');
  const losesName = (before: string, now: string): boolean => {
    const [given, there] = [wordsIn(before), wordsIn(now)];
    return [...needed].some((name) => given.has(name) && !there.has(name) && !imported.has(name));
  };
  const losesParameter = (name: string): boolean => losesName(parametersOf(name, starter), parametersOf(name, mine));
  return { imports, isNameLost: losesName(starter, mine) || open.some(losesParameter) };
}

function parametersOf(name: string, code: string): string {
  return new RegExp(String.raw`(?:^\s*|private |function )${name}\b[^(\n]*\(([^)]*)`, 'm').exec(code)?.[1] ?? '';
}

function wordsIn(code: string, word = /[\w$]+/g): Set<string> {
  return new Set(withoutComments(code).replace(STRING, '').match(word));
}
