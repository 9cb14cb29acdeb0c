/** Copied before any module changes the document. Fetching the page again would fail once the room has closed. */
export const original = document.documentElement.cloneNode(true) as HTMLElement;
