/**
 * Adds to a document that `document.open` has emptied. No other API parses a page piece by piece, and runs its scripts
 * as they arrive.
 */
export function appendToPage(html: string): void {
  // oxlint-disable-next-line typescript/no-deprecated
  document.write(html);
}
