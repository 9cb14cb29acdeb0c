/** The files that an import may mean, the likeliest first. Editors write imports without an ending, or with `.js`. */
export function filesMeantBy(path: string): [string, ...string[]] {
  return [`${path.replace(/\.[jt]s$/, '')}.ts`, path, `${path}/index.ts`];
}
