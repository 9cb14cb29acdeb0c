/** Ways to write some steps, right and wrong, to be searched one after the other. */
export interface Request {
  readonly root: string;
  readonly sources: readonly { readonly step: number; readonly source: string }[];
}

/** What the child says: before each of them, so that it is known which never ends; and what broke, if anything did. */
export type Report =
  | { readonly type: 'searching'; readonly round: number }
  | { readonly type: 'done'; readonly broken: readonly (string | undefined)[] };
