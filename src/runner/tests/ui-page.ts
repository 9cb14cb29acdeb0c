import type { Plugin } from 'vite';
import { INDENT } from './explanation.ts';

const LINK_TO_THE_WEB = /<link\s[^>]*href="https:[^>]*>/g;
const WRAP_FAILURES = `<style>
  .task-error pre { white-space: pre-wrap; text-indent: ${INDENT.length}ch hanging each-line }
</style>`;

/**
 * Adjusts the Vitest UI's page. As shipped, it stays blank on a slow network until its Google Fonts load, and a long
 * reason runs off its right edge.
 */
export function uiPage(): Plugin {
  return {
    name: 'rumor:ui-page',
    configureServer: {
      order: 'pre',
      handler({ middlewares }) {
        middlewares.use((request, response, next) => {
          if (request.url?.split('?')[0] !== '/__vitest__/') return next();
          const write = response.write.bind(response);
          response.write = (page: unknown): boolean =>
            write(String(page).replace(LINK_TO_THE_WEB, '').replace('</head>', `${WRAP_FAILURES}</head>`));
          next();
        });
      },
    },
  };
}
