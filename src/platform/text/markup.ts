/** Safe in the text and the quoted attributes of HTML and XML. */
export function escapeMarkup(text: string): string {
  return text.replace(/[<>&"']/g, (symbol) => `&#${symbol.charCodeAt(0)};`);
}
