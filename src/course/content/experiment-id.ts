/** The ID of an experiment whose lesson gives none. Releases up to 0.6.0 stored titles, which convert in this way. */
export function experimentIdFor(title: string): string {
  return (title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).join('-');
}
