// Starts a copy of the workshop that lies where npm would put its package.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

// Inside a workshop, nothing would be moved.
const home = mkdtempSync(join(tmpdir(), 'rumor-'));
const putAway = join(home, 'node_modules', 'rumor-has-it');
for (const part of ['rumor.js', 'rumor.cmd', 'package.json', 'src', 'steps', 'generated', 'course-order.txt']) {
  cpSync(part, join(putAway, part), { recursive: true });
}
spawnSync(process.execPath, [join(putAway, 'rumor.js'), 'doctor', '--help'], { cwd: home, stdio: 'inherit' });
rmSync(home, { recursive: true });
