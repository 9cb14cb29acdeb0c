/** The workers that editing and testing can do without, in the order of the page's file. */
export const LATE_WORKERS = { intake: 'intake-worker', language: 'language-worker' } as const;
