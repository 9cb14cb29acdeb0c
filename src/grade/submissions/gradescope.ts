import type { Entry } from '../archives/entry.ts';
import type { Who } from './person.ts';

const LONGEST = 16 << 20;

/**
 * Reads `submission_metadata.yml`, which says whose the folders `submission_123` are. Of YAML it knows what
 * stands there: a folder at the start of a line, what is said of it two spaces on, and its people in a list.
 */
export function submittersIn(metadata: Entry): ReadonlyMap<string, readonly Who[]> {
  const found = new Map<string, { people: Record<string, string>[]; time?: string }>();
  let folder: { people: Record<string, string>[]; time?: string } | undefined;
  let isOfPeople = false;
  for (const line of metadata.bytes(LONGEST).toString().split(/\r?\n/)) {
    const [, indent = '', dash, key, value = ''] = /^( *)(- )?:?([^\s:][^:]*):(?: (.*))?$/.exec(line) ?? [];
    if (key === undefined) continue;
    if (indent === '' && dash === undefined) found.set(unquoted(key), (folder = { people: [] }));
    else if (indent.length <= 2 && dash === undefined) {
      isOfPeople = key === 'submitters';
      if (key === 'created_at' && folder !== undefined) folder.time = unquoted(value).slice(0, 16);
    } else if (isOfPeople && folder !== undefined) {
      if (dash !== undefined) folder.people.push({});
      const person = folder.people.at(-1);
      if (person !== undefined) person[key] = unquoted(value);
    }
  }
  return new Map(
    [...found]
      .filter(([, { people }]) => people.length > 0)
      .map(([name, { people, time }]) => [name, people.map((each) => whoOf(each, time))]),
  );
}

function whoOf({ name, sid, email }: Record<string, string>, time: string | undefined): Who {
  return { system: 'gradescope', name: name || email || sid || 'somebody', id: sid || email, time };
}

function unquoted(text: string): string {
  const bare = text.trim();
  if (/^'.*'$/.test(bare)) return bare.slice(1, -1).replaceAll("''", "'");
  if (!/^".*"$/.test(bare)) return bare;
  try {
    return JSON.parse(bare.replaceAll(/\\x([0-9a-f]{2})/gi, '\\u00$1')) as string;
  } catch {
    return bare.slice(1, -1);
  }
}
