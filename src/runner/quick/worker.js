// @ts-check
// Vite first, and only then tsx, which would take a second to read it.
await import('vite');
const { register } = await import('tsx/esm/api');
register();
await import(new URL('worker.ts', import.meta.url).href);
