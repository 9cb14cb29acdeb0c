export const NPM: string;
