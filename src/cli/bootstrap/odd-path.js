// Plain JavaScript, with imports from Node alone.

/** In an address these begin something else, and Vite and tsx load files by addresses. */
const BREAKS = /[#?]/;

/** One sentence, if nothing can be run below a folder of this name. @param {string} root */
export function refusePath(root) {
  const sign = BREAKS.exec(root)?.[0];
  return sign === undefined ? undefined : `The build tools cannot load files from a path that contains "${sign}": ${root}. Move or rename the folder to remove the "${sign}".`;
}
