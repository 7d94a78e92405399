# SPDX-License-Identifier: Apache-2.0
# For .github/workflows/ of Apache ZooKeeper: a pull request fails if its server is worse than that of its base.

name: Conformance

on: pull_request

permissions:
  contents: read

env:
  ZOOSPEC: zoospec@0.1.0

jobs:
  conformance:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          path: change
      - uses: actions/checkout@v4
        with:
          path: base
          ref: ${{ github.event.pull_request.base.sha }}
      - uses: actions/setup-java@v4
        with:
          java-version: 17
          distribution: temurin
          cache: maven
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - name: Build both servers
        run: for tree in base change; do mvn -B -ntp -f $tree/pom.xml -pl zookeeper-server -am package -DskipTests; done
      - name: Write the command that tests one of them
        run: |
          cat > conform.sh <<'END'
          tree=$PWD/$1 && shift
          classes="$tree/conf:$tree/zookeeper-server/target/classes:$tree/zookeeper-server/target/lib/*"
          java="java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '$classes'"
          exec npx --yes "$ZOOSPEC" conform --all --patience 30 --launch "exec $java org.apache.zookeeper.server.quorum.QuorumPeerMain {config}" "$@"
          END
      - name: Take the baseline
        # The base has known failures, so its exit code is 1.
        run: sh conform.sh base --json > baseline.json || test $? = 1
      - name: Test the change
        run: sh conform.sh change --baseline baseline.json --waive docs/waivers/apache-3.8.0-timing.txt --html conformance.html
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: conformance
          path: |
            baseline.json
            conformance.html
