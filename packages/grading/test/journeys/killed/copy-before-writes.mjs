// Preloaded with --import. Before each write, copies what a kill at that moment would leave to a folder in COPIES.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join, relative } from 'node:path';

const { COPIES, WATCHED } = process.env;
delete process.env.NODE_OPTIONS;
const root = process.cwd();
const watched = WATCHED.split(',');
let count = 0;
let isCopying = false;

function copyState() {
  isCopying = true;
  const copy = join(COPIES, String(count++).padStart(4, '0'));
  fs.mkdirSync(copy);
  for (const name of watched.filter((each) => fs.existsSync(each)))
    fs.cpSync(name, join(copy, name), { recursive: true });
  isCopying = false;
}

for (const method of ['writeFileSync', 'appendFileSync', 'renameSync', 'copyFileSync', 'unlinkSync', 'rmdirSync']) {
  const original = fs[method];
  fs[method] = (...args) => {
    const path = relative(root, String(args[0])).replaceAll('\\', '/');
    if (!isCopying && watched.some((name) => path.startsWith(name))) copyState();
    return original(...args);
  };
}
syncBuiltinESMExports();
