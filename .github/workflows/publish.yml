# Once `npm test` and the package's test pass, offers the site as a zip and publishes it to GitHub Pages, if Pages is on.
name: Publish

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages

jobs:
  # The slow and the exhaustive stages have their own workflows, so that a fork gets its site without waiting for them.
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      matrix:
        stages: [quick, package]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm test -- ${{ matrix.stages }}

  build:
    needs: test
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pages: read
    outputs:
      pages-url: ${{ steps.pages.outputs.url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # The address is empty if Pages is off or publishes a branch. actions/configure-pages would report an error.
      - name: Look up the Pages address
        id: pages
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          url=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq 'select(.build_type == "workflow") | .html_url' 2> error.txt) || url=
          # Only a 404 means that Pages is off.
          if [ -s error.txt ] && ! grep -q 'HTTP 404' error.txt; then cat error.txt; exit 1; fi
          echo "url=$url" >> "$GITHUB_OUTPUT"
          if [ -z "$url" ]; then
            echo "::notice title=Not published::To publish the site, set Settings > Pages > Source to GitHub Actions."
          fi
      - run: npm ci && npm run build
        env:
          FAULTLINE_SITE_URL: ${{ steps.pages.outputs.url }}
      - name: Offer the site as faultline-site.zip
        uses: actions/upload-artifact@v7
        with:
          path: faultline-site.zip
          # Uploads the file as it is, instead of inside another zip.
          archive: false
      - if: steps.pages.outputs.url != ''
        uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    needs: build
    if: needs.build.outputs.pages-url != ''
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
