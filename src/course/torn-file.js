// Plain JavaScript: it is needed before TypeScript can be loaded, too.

/** One sentence if `text` has esbuild's error about git's marks in a file. @param {string} text */
export function tellTornFile(text) {
  const [, file, line] = /^(.+):(\d+):\d+: ERROR: .*"<<"/m.exec(text) ?? [];
  const advice = 'keep the lines that you want, and delete the others and the marks';
  return file && `${file} has marks that git left in line ${line} (<<<<<<<): ${advice}.`;
}
