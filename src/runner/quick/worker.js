// @ts-check
// Import Vite before registering tsx, which would spend a second processing it.
await import('vite');
const { register } = await import('tsx/esm/api');
register();
await import(new URL('worker.ts', import.meta.url).href);
