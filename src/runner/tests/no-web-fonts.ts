import type { Plugin } from 'vite';

const LINK_TO_THE_WEB = /<link\s[^>]*href="https:[^>]*>/g;

/** The page of @vitest/ui asks Google for a font, and on a bad network it stays blank until the answer comes. */
export function noWebFonts(): Plugin {
  return {
    name: 'rumor:no-web-fonts',
    configureServer: {
      order: 'pre',
      handler({ middlewares }) {
        middlewares.use((request, response, next) => {
          if (request.url?.split('?')[0] !== '/__vitest__/') return next();
          const write = response.write.bind(response);
          response.write = (page: unknown): boolean => write(String(page).replace(LINK_TO_THE_WEB, ''));
          next();
        });
      },
    },
  };
}
