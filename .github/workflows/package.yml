# Builds the optimized program and its packages, and drills them.
name: Package

on:
  workflow_call:

permissions:
  contents: read

jobs:
  package:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container:
      image: swift:6.3-bookworm
      options: --init
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Check that the tag is the program's version
        if: github.ref_type == 'tag'
        run: test "$GITHUB_REF_NAME" = "$(.ci/version)"
      - run: apt-get update && apt-get install --yes make
      # The checkout belongs to another user than the container's.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: make package
      - run: Tests/Packages/drill
      - uses: actions/upload-artifact@v6
        with:
          name: packages
          path: bin/packages
          if-no-files-found: error
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: drill-report
          path: data/package-drill.html
