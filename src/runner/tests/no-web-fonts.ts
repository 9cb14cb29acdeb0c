import type { Plugin } from 'vite';

const LINK_TO_THE_WEB = /<link\s[^>]*href="https:[^>]*>/g;

/** Removes the Google Fonts links from the Vitest UI, which stays blank on a slow network until they load. */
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
