# Builds the site, opens it once in a browser, and publishes it on GitHub Pages. A teacher starts it by hand (docs/hosting.md), and
# ci.yml calls it after the tests of the main branch.
name: publish
on:
  workflow_dispatch:
  workflow_call:
    inputs:
      after-tests:
        description: Skips publishing, without a failure, if Pages is off or the branch has a newer commit.
        type: boolean
        required: true

permissions:
  contents: read

defaults:
  run:
    shell: bash

# The same as in ci.yml: a called workflow does not inherit them.
env:
  RUSTUP_TOOLCHAIN: 1.100.1
  CARGO_INCREMENTAL: 0

jobs:
  address:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
      pages: read
    outputs:
      url: ${{ steps.pages.outputs.url }}
    steps:
      - uses: actions/checkout@v7
      - name: Check that GitHub Pages is on
        id: pages
        run: node scripts/site/pages-address.mjs
        env:
          GITHUB_TOKEN: ${{ github.token }}
          IS_AFTER_TESTS: ${{ inputs.after-tests }}

  site:
    needs: address
    if: needs.address.outputs.url != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    # Runs take turns, so that an older one cannot overtake a newer one. A run that publishes nothing must not queue: GitHub keeps only
    # the latest of those that wait.
    concurrency: publish-site
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/set-up
      - name: Build the site
        run: make dist
        env:
          # The preview of a pasted link needs the full address of its picture.
          SITE_URL: ${{ needs.address.outputs.url }}
      - name: Open it in a browser
        run: make e2e E2E="publishing:"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
          # If only the next job fails, it can be run again for as long as the artifact is kept.
          retention-days: 7

  deploy:
    needs: site
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    concurrency: publish-deploy
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      # Once more, because this job can be repeated alone, days later.
      - uses: actions/checkout@v7
      - name: Check that this commit is still the one to publish
        id: pages
        run: node scripts/site/pages-address.mjs
        env:
          GITHUB_TOKEN: ${{ github.token }}
          IS_AFTER_TESTS: ${{ inputs.after-tests }}
      - id: deployment
        if: steps.pages.outputs.url != ''
        uses: actions/deploy-pages@v5
