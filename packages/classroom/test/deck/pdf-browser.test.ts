import { expect, test } from 'vitest';
import { onlyHostsIn } from '../../deck/browser.ts';

test('the PDF browser resolves only the hosts that the slides mention', () => {
  expect(onlyHostsIn('# No links')).toEqual(['--host-resolver-rules=MAP * ~NOTFOUND', '--no-proxy-server']);
  expect(onlyHostsIn('![](http://localhost:8000/a.png)')[0]).toMatch(/~NOTFOUND, EXCLUDE localhost$/);
});
