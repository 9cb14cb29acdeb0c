/** Made by src/classroom/deck/course-plugin.ts when the deck is built or served. */
declare module 'virtual:course' {
  /** What each lesson lets people guess, by the number of its step. */
  export const questions: Readonly<Record<number, import('./question.ts').Question>>;
  /** What people clone, and the folder that they then have. */
  export const repository: import('./slides.ts').Course['repository'];
  /** Steps with a known mistake in them, by the title of the mistake. */
  export const mistakes: Readonly<Record<string, () => Promise<unknown>>>;
}
