/** Lets test/web use the browser driver that is installed in this folder. */
export { chromium, type Browser, type Page } from 'playwright-core';
