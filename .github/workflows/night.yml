# Runs all tests with all their runs and seeds, once a night. The pre-merge checks run only a part of some of them.
# It also runs Apache's earlier releases, and the upgrades from them.
name: Night
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    container: node:20-bookworm # .ci/install needs Debian; Apache ZooKeeper 3.8.0 is its package
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      # The checkout belongs to another user than the container's.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run --night
      - run: npm run coverage
