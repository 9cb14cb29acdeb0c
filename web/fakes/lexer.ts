/** The lexer's JavaScript build. Its WebAssembly build starts faster, but a browser may refuse to compile it. */
export { parse } from 'es-module-lexer/js';

export function initSync(): void {}
