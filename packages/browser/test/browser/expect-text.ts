import { expect } from 'vitest';
import type { Page } from '../../../classroom/test/browser/driver.ts';

export async function expectText(page: Page, selector: string, text: string): Promise<void> {
  await expect.poll(() => page.textContent(selector)).toContain(text);
}
