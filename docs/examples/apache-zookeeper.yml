# SPDX-License-Identifier: Apache-2.0
# For .github/workflows/ of Apache ZooKeeper: a pull request fails if its server is worse than that of its base.

name: Conformance

on:
  pull_request:
  # A pull request can read the caches of its base branch, so a push leaves its baseline there.
  push:
    branches: [master, 'branch-3.*']

permissions:
  contents: read

env:
  # zoospec is not on npm. Name the repository that you cloned it from, and pin one of its commits or tags.
  ZOOSPEC_REPOSITORY: OWNER/zoospec
  ZOOSPEC_REF: main
  BASE: ${{ github.event.pull_request.base.sha || github.sha }}

jobs:
  conformance:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        id: zoospec
        with:
          path: zoospec
          repository: ${{ env.ZOOSPEC_REPOSITORY }}
          ref: ${{ env.ZOOSPEC_REF }}
      - uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        id: baseline
        with:
          path: baseline.txt
          key: baseline-${{ steps.zoospec.outputs.commit }}-${{ env.BASE }}
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          path: change
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        if: steps.baseline.outputs.cache-hit != 'true'
        with:
          path: base
          ref: ${{ env.BASE }}
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          java-version: 17
          distribution: temurin
          cache: maven
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
      - name: Build zoospec
        run: npm ci
        working-directory: zoospec
      - name: Write the command that builds and tests a server
        run: |
          cat > conform.sh <<'END'
          tree=$PWD/$1 && shift
          mvn -B -ntp -f "$tree/pom.xml" -pl zookeeper-server -am package -DskipTests >&2 || exit 2
          classes="$tree/conf:$tree/zookeeper-server/target/classes:$tree/zookeeper-server/target/lib/*"
          java="java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '$classes'"
          exec node zoospec/dist/src/cli/main.js conform --all --reply-timeout 30 --launch "exec $java org.apache.zookeeper.server.quorum.QuorumPeerMain {config}" "$@"
          END
      - name: Take the baseline
        if: steps.baseline.outputs.cache-hit != 'true'
        run: sh conform.sh base --baseline baseline.txt --update
      - uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        if: steps.baseline.outputs.cache-hit != 'true'
        with:
          path: baseline.txt
          key: ${{ steps.baseline.outputs.cache-primary-key }}
      - name: Test the change
        if: github.event_name == 'pull_request'
        run: sh conform.sh change --baseline baseline.txt --waive docs/waivers/apache-3.9.6-timing.txt --html conformance.html
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: failure()
        with:
          name: conformance
          path: |
            baseline.txt
            conformance.html
