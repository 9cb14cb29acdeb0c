/** The files that an import may resolve to, most likely first. Editors omit the extension or write `.js`. */
export function importCandidates(path: string): [string, ...string[]] {
  return [`${path.replace(/\.[jt]s$/, '')}.ts`, path, `${path}/index.ts`];
}

/** Resolves `.` and `..` without `node:path`, which a browser lacks. The result has no leading slash. */
export function normalize(path: string): string {
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(part);
  }
  return parts.join('/');
}
