/** Both of the page's scripts store an item as `{ version, value }`, under a key with this prefix. */
export const PREFIX = 'rumor-has-it:';
export const VERSION = 1;
