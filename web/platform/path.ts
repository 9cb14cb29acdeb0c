/** The part of node:path that shared modules call, for POSIX paths. */
export const sep = '/';

export function join(...paths: string[]): string {
  const parts: string[] = [];
  for (const part of paths.join('/').split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(part);
  }
  return (paths[0]?.startsWith('/') ? '/' : '') + parts.join('/');
}

export function resolve(...paths: string[]): string {
  return paths.reduce((base, path) => (path.startsWith('/') ? join(path) : join(base, path)), '/');
}

/** `path` must be inside `folder`. */
export function relative(folder: string, path: string): string {
  return resolve(path).slice(resolve(folder).length).replace(/^\//, '');
}

export function dirname(path: string): string {
  return join(path, '..');
}

export function basename(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

export function fileURLToPath(url: string): string {
  return new URL(url).pathname;
}
