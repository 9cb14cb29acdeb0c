/** The workers that editing and testing can do without, in the order of the page's file. */
export const LATE_WORKERS = { intake: 'intake-worker', language: 'language-worker' } as const;

/** The part of the page's file that has the library's template. It comes before those workers. */
export const LIBRARY_PART = 'library-template';
