# Publishes the browser edition, and the deck at slides/. See "Publish a link" in docs/browser.md.
name: Pages

on: workflow_dispatch

permissions:
  contents: read

concurrency: pages

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - run: node rumor web build --out dist/site/index.html
      # A student edition has no deck.
      - name: Build the deck
        if: hashFiles('slides/content/*.md') != ''
        run: |
          node rumor slides build
          cp -r dist/slides dist/site/slides
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist/site

  deploy:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
