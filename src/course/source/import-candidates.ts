/** The files that an import may resolve to, most likely first. Editors omit the extension or write `.js`. */
export function importCandidates(path: string): [string, ...string[]] {
  return [`${path.replace(/\.[jt]s$/, '')}.ts`, path, `${path}/index.ts`];
}
