import { withoutComments } from './without-comments.ts';

const IMPORT = /^import \{([^}]+)\} from ('[^']+');/gm;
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
  const free = wordsIn(mine, /(?<![\w$]|[^.]\.)[\w$]+/g);
  const imports = [...starter.matchAll(IMPORT)].flatMap(([, names = '', from]) => {
    const lost = names.split(',').map((name) => name.trim()).filter((name) => needed.has(name) && !free.has(name));
    return lost.length === 0 ? [] : [`import { ${lost.join(', ')} } from ${from};`];
  });
  const imported = wordsIn(starter.match(/(?<=^import .*)\{.*\}/gm)?.join('\n') ?? '');
  const places = [[starter, mine], ...open.map((name) => [starter, mine].map((code) => parametersOf(name, code)))];
  const isNameLost = places.some((pair) => {
    const [given, there] = pair.map((code) => wordsIn(code));
    return [...needed].some((name) => given!.has(name) && !there!.has(name) && !imported.has(name));
  });
  return { imports, isNameLost };
}

function parametersOf(name: string, code: string): string {
  return new RegExp(String.raw`(?:^\s*|private |function )${name}\b[^(\n]*\(([^)]*)`, 'm').exec(code)?.[1] ?? '';
}

function wordsIn(code: string, word = /[\w$]+/g): Set<string> {
  return new Set(withoutComments(code).replace(STRING, '').match(word));
}
