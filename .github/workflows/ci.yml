name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: swift:6.3-bookworm
      # Tests trace system calls, mount small disks and create network namespaces.
      options: --init --privileged --shm-size=1g
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: apt-get update && apt-get install --yes make
      # The built dependencies. A new month starts without them, and so tests their newest versions.
      - id: month
        run: date +month=%Y-%m >> "$GITHUB_OUTPUT"
      - uses: actions/cache@v5
        with:
          path: ~/.cache/stonepot/build
          key: build-${{ steps.month.outputs.month }}-${{ hashFiles('Package.swift', '.ci/build') }}
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs-and-screenshots
          path: data/test

  # The optimizer can crash on valid code, and .ci/run has no time for it.
  package:
    uses: ./.github/workflows/package.yml
