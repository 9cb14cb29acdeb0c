/** The URL fragment: `home`, a step number or an article's folder, optionally followed by simulation parameters. */
import type { PlayCommand } from '../../src/canvas/model/play-command.ts';

export const WELCOME = 'home';

export interface LinkedRun extends PlayCommand {
  readonly view?: string | undefined;
}

export function currentRoute(): { page: string; run: LinkedRun | undefined } {
  const [page = '', ...query] = location.hash.slice(1).split('?');
  const parameters = new URLSearchParams(query.join('?'));
  const args = parameters.get('play');
  if (args === null) return { page, run: undefined };
  return { page, run: { args, file: parameters.get('file') ?? undefined, view: parameters.get('view') ?? undefined } };
}

/** The address of the current page with this run in its simulation. */
export function linkTo({ args, file, view }: LinkedRun): string {
  const parameters = new URLSearchParams({ play: args });
  if (file !== undefined) parameters.set('file', file);
  if (view !== undefined) parameters.set('view', view);
  return new URL(`#${currentRoute().page}?${parameters.toString().replaceAll('%40', '@')}`, location.href).href;
}
