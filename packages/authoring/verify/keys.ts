/** Checks that the course names only keys and menu entries that exist. */
import { CLUSTER_KEYS } from '../../../src/cluster/live.ts';
import { ENTRIES } from '../../../src/course/content/menu-entries.ts';
import { EVENT_KEYS } from '../../../src/terminal-viewer/events/page.ts';
import { VIEWER_KEYS } from '../../../src/terminal-viewer/playing/viewer-keys.ts';
import { WATCH_KEYS } from '../../../src/watch/actions/shortcuts.ts';
import type { Finding } from './finding.ts';

/** Capitals are the deck's keys. Without backticks, "press a" begins a phrase. */
const KEY = /\b[Pp]ress(?:es|ing)? (?:`([a-z])`|([b-z])\b)|`([a-z])` in watch mode/g;
const ENTRY = /\?`? and choose (?:"|\*\*)([^"*]+)/g;
/** A sentence is about watch mode, unless its paragraph names another screen. */
const OTHER_SCREEN = /viewer|select a node|rumor (play|cluster)|event view/i;

export function checkKeys(where: string, text: string): Finding[] {
  return text.split('\n').flatMap((paragraph, index) => {
    const screens = OTHER_SCREEN.test(paragraph) ? [VIEWER_KEYS, EVENT_KEYS, CLUSTER_KEYS] : [];
    const known = [WATCH_KEYS, ...screens].flat().flatMap(({ keys }) => keys);
    const keys = [...paragraph.matchAll(KEY)].map(([, ...groups]) => groups.join(''));
    const entries = [...paragraph.matchAll(ENTRY)].map(([, name]) => name!);
    const problems = [
      ...keys
        .filter((key) => !known.includes(key))
        .map((key) => `names the key ${key}, which watch mode does not have`),
      ...entries.filter((name) => !isEntry(name)).map((name) => `names "${name}", which is not in watch mode's menu`),
    ];
    return problems.map((problem) => ({ where: `${where}:${index + 1}`, problem }));
  });
}

/** Each experiment has an entry that starts with "Break it". */
function isEntry(name: string): boolean {
  return name.startsWith('Break it') || Object.values<string>(ENTRIES).includes(name);
}
